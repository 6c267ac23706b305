import { Lazy } from "cdktf";
import { AclEntity, DefaultSetting, MarathonService, MesosAcls, MesosAgentPool, MesosResources, Secret } from "../../lib";
import { archive, LIBRARY } from "../marathon/marathons";
import { Synthesized } from "../support/cluster";
import { withMasters } from "./clusters";

const credential = (principal: string) => ({ principal, secret: Secret.fromParameter(`/mesos/${principal}`) });
const AUTHENTICATION = { agents: credential("agents"), credentials: [credential("admin")] };

/** Marathon may register in the role services, and nobody else there. */
const SERVICES_ONLY = [
  { principals: AclEntity.some("marathon"), roles: AclEntity.some("services") },
  { principals: AclEntity.NONE, roles: AclEntity.some("services") },
];
const NOTHING_ELSE = [...SERVICES_ONLY, { principals: AclEntity.NONE, roles: AclEntity.ANY }];
const ACLS: MesosAcls = { registerFrameworks: SERVICES_ONLY };

interface Given {
  readonly acls?: MesosAcls;
  readonly authentication?: object;
  readonly framework?: { readonly principal?: string; readonly role?: string };
  readonly resources?: string;
}

function synthesize({ acls = ACLS, authentication = AUTHENTICATION, framework, resources }: Given): void {
  const { stack, masters } = withMasters({ acls, authentication, ignoreDefaults: [DefaultSetting.ACCESS] });
  new MesosAgentPool(stack, "Agents", {
    masters,
    resources: resources === undefined ? undefined : MesosResources.parse(resources),
  });
  if (framework !== undefined) {
    const { principal, role } = framework;
    new MarathonService(stack, "Marathon", {
      masters,
      size: 1,
      packages: archive(),
      nativeJavaLibrary: LIBRARY,
      authentication: principal === undefined ? undefined : credential(principal),
      options: role === undefined ? undefined : { mesosRole: role },
    });
  }
  Synthesized.of(stack);
}

const MARATHON = { principal: "marathon", role: "services" };

test.each<[string, Given]>([
  ["a framework that the ACLs allow", { framework: MARATHON }],
  ["resources for the role of a framework", { framework: MARATHON, resources: "cpus(services):2" }],
  [
    "a Terraform reference as role",
    {
      framework: { principal: "marathon", role: Lazy.stringValue({ produce: () => "x" }) },
      acls: { registerFrameworks: NOTHING_ELSE },
    },
  ],
  [
    "unreserved resources without a role for other frameworks",
    {
      framework: MARATHON,
      resources: "cpus:2",
      acls: { registerFrameworks: NOTHING_ELSE },
    },
  ],
  ["any principal without authentication", { authentication: { frameworks: false, http: false }, resources: "cpus(services):2" }],
])("accepts %s", (_, given) => {
  expect(() => synthesize(given)).not.toThrow();
});

test.each<[string, Given, RegExp]>([
  [
    "a principal without credentials in ACLs",
    {},
    /\[test\/Masters\] acls must name principals with credentials, got "marathon"; add them to authentication.credentials, or use one of admin, agents/,
  ],
  [
    "a framework in a role that the ACLs do not allow",
    { framework: { principal: "other", role: "services" } },
    /^\[test\/Marathon\] acls.registerFrameworks of the masters must allow this framework in the role services, got "principal other"; allow/,
  ],
  [
    "a framework without a principal",
    { authentication: { frameworks: false, http: false }, framework: { role: "services" } },
    /got "no principal"; set `authentication`/,
  ],
  [
    "resources for a role without frameworks",
    {
      framework: MARATHON,
      resources: "cpus(batch):2",
      acls: { registerFrameworks: NOTHING_ELSE },
    },
    /\[test\/Agents\] resources must not be reserved for a role that no framework can register with, got "batch"; allow a principal/,
  ],
])("rejects %s", (_, given, message) => {
  expect(() => synthesize(given)).toThrow(message);
});
