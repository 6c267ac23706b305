import {
  Duration,
  MarathonApplicationOptions,
  MarathonConstraint,
  MarathonContainerType,
  MarathonInnerGroup,
  MarathonNetwork,
  MarathonPortProtocol,
  MarathonUnreachableStrategy,
  Size,
} from "../../../lib";
import { ref, Token } from "../../../lib/core/terraform";
import { ADDRESS, checkApplicationMaps, resolveApplication } from "../../../lib/marathon/applications/application-model";
import { checkGroupMaps, resolveGroup } from "../../../lib/marathon/applications/groups/group-model";
import { checkValue } from "../../../lib/settings/check-value";
import { casesOf, testValues } from "../../support/inputs/edge-cases";

const LATEST = "1.11.24";
const REFERENCE = Token.asString(ref("var.name"));
const BRIDGE = { networks: [MarathonNetwork.bridge()] };
const SINGLE = { labels: { MARATHON_SINGLE_INSTANCE_APP: "true" } };
const PERSISTENT = { container: { volumes: [{ containerPath: "data", persistent: { size: Size.mebibytes(10) } }] } };
const HOST_VOLUME = { containerPath: "/logs", hostPath: "/var/log" };
const docker = { image: "nginx" };

describe("an application", () => {
  const definition = (options: Partial<MarathonApplicationOptions>, version = LATEST, features?: string[]) =>
    resolveApplication("Stack/Web", { id: "/web", cmd: "serve", ...options }, { version, features }).definition;
  const mapping = (hostPort: number, protocol?: MarathonPortProtocol) => ({ containerPort: 80, hostPort, protocol });
  const replace = (inactive: number, expunge: number) => ({
    unreachableStrategy: MarathonUnreachableStrategy.replace({
      inactiveAfter: Duration.seconds(inactive),
      expungeAfter: Duration.seconds(expunge),
    }),
  });
  const { accepts, rejects } = casesOf(definition);

  testValues("id", (id) => definition({ id }), {
    valid: ["/a", "/a.b/c-d", "/tasks-api", REFERENCE],
    invalid: ["web", "/Web", "/a/", "/a/restart", undefined],
  });
  testValues("its address", (id) => checkValue("Stack/Web", { id }, ADDRESS), {
    valid: ["/tasks/a"],
    invalid: ["/shop/tasks/a", "/shop/versions/a"],
  });
  testValues("the limit of CPUs", (cpus) => definition({ cpus: 2, resourceLimits: { cpus } }), { valid: [2], invalid: [1.9] });
  testValues("the limit of memory", (mem) => definition({ resourceLimits: { mem: Size.mebibytes(mem) } }), {
    valid: [128],
    invalid: [127],
  });
  testValues("the value of is()", (value) => definition({ constraints: [MarathonConstraint.is("rack", value)] }), {
    valid: ["a.b/c-1"],
    invalid: ["a b"],
  });
  testValues("minimumHealthCapacity", (share) => definition({ upgradeStrategy: { minimumHealthCapacity: share } }), {
    valid: [0, 1],
    invalid: [1.1],
  });
  testValues("maximumOverCapacity", (share) => definition({ upgradeStrategy: { maximumOverCapacity: share } }), {
    valid: [0, 1],
    invalid: [1.1],
  });
  testValues("inactiveAfter", (seconds) => definition(replace(seconds, 60)), { valid: [0], invalid: [0.5] });
  testValues("expungeAfter", (seconds) => definition(replace(60, seconds)), { valid: [60], invalid: [59] });
  testValues<Partial<MarathonApplicationOptions>>("a single instance", (options) => definition({ ...SINGLE, ...options }), {
    valid: [{ instances: 1 }, { upgradeStrategy: { minimumHealthCapacity: 0 } }],
    invalid: [
      { instances: 2 },
      { upgradeStrategy: { minimumHealthCapacity: 1 } },
      { upgradeStrategy: { maximumOverCapacity: 1 } },
    ],
  });
  testValues<Partial<MarathonApplicationOptions>>(
    "the ports of a bridge",
    (options) => definition({ ...BRIDGE, container: { docker }, ...options }),
    {
      valid: [{ requirePorts: false }],
      invalid: [{ portDefinitions: [] }, { requirePorts: true }],
    },
  );

  rejects("cmd with args", { args: ["serve"] });
  rejects("a missing command", { cmd: undefined });
  rejects("empty args", { cmd: undefined, args: [] });
  rejects("GPUs in the Docker engine", { gpus: 1, container: { docker } });
  rejects("a repeated name of a port", { portDefinitions: [{ name: "http" }, { name: "http" }] });
  rejects("a repeated port", { portDefinitions: [{ port: 10_010 }, { port: 10_010 }] });
  rejects("a repeated host port", { ...BRIDGE, container: { docker, portMappings: [mapping(31_000), mapping(31_000)] } });
  rejects("two readiness checks", { readinessChecks: [{ portName: "default" }, { portName: "default" }] });
  rejects("a readiness check of an unknown port", { readinessChecks: [{ portName: "admin" }] });
  rejects("secrets without their feature", { secrets: { db: "/db" } }, LATEST, []);
  rejects("GPUs without their feature", { gpus: 1 }, LATEST, ["secrets"]);
  rejects(
    "external volumes without their feature",
    { container: { volumes: [HOST_VOLUME, { containerPath: "data", external: { name: "data" } }] } },
    LATEST,
    [],
  );
  rejects("is() on an old Marathon", { constraints: [MarathonConstraint.is("rack", "a")] }, "1.5.0");
  rejects("fault domains on an old Marathon", { constraints: [MarathonConstraint.unique("@zone")] }, "1.5.0");
  rejects("disabled() on an old Marathon", { unreachableStrategy: MarathonUnreachableStrategy.disabled() }, "1.4.1");
  rejects("the replacement of instances with data", { ...PERSISTENT, ...replace(1, 1) });
  rejects("spare instances with data", { ...PERSISTENT, upgradeStrategy: { maximumOverCapacity: 0.5 } });
  casesOf(checkApplicationMaps).rejects("a wrong label without an ID", "Stack/Web", { labels: { a: {} as never } });

  accepts("args alone", { cmd: undefined, args: ["serve"] });
  accepts("an image alone", { cmd: undefined, container: { docker } });
  accepts("GPUs in a container of Mesos", { gpus: 1, container: { docker, type: MarathonContainerType.MESOS } });
  accepts("GPUs if a feature is a reference", { gpus: 1 }, LATEST, ["secrets", REFERENCE]);
  accepts("a host volume without features", { container: { volumes: [HOST_VOLUME] } }, LATEST, []);
  accepts("several assigned ports without names", { portDefinitions: [{}, {}] });
  accepts("assigned host ports, and one host port for two protocols", {
    ...BRIDGE,
    container: { docker, portMappings: [mapping(0), mapping(0), mapping(31_000), mapping(31_000, MarathonPortProtocol.UDP)] },
  });

  test("an empty list of networks means the host's network", () => {
    expect(definition({ networks: [] })).toEqual(definition({}));
  });

  test("leaves the upgrade strategy to Marathon, unless the application has data", () => {
    expect(definition({}).upgradeStrategy).toBeUndefined();
    expect(definition(PERSISTENT).upgradeStrategy).toEqual({ minimumHealthCapacity: 0.5, maximumOverCapacity: 0 });
  });

  test("each limit can be unlimited", () => {
    expect(definition({ resourceLimits: { unlimitedCpus: true } }).resourceLimits).toEqual({ cpus: "unlimited" });
    expect(definition({ resourceLimits: { unlimitedMem: true } }).resourceLimits).toEqual({ mem: "unlimited" });
  });

  test("instances with data are never replaced, if Marathon has that setting", () => {
    expect(definition(PERSISTENT, "1.4.2").unreachableStrategy).toBe("disabled");
    expect(definition(PERSISTENT, "1.4.1").unreachableStrategy).toBeUndefined();
  });
});

describe("a group", () => {
  const app = (id: string) => ({ id, cmd: "serve" });
  const group = ({ id = "/shop", ...options }: Partial<MarathonInnerGroup>) =>
    resolveGroup("Stack/Shop", { id, applications: [app(`${id}/web`)], ...options }, { version: LATEST });
  const { rejects } = casesOf(group);

  testValues("its address", (id) => group({ id }), {
    valid: ["/apps/shop"],
    invalid: ["/apps", "/shop/apps", "/shop/versions/a"],
  });
  testValues("its members", (ids) => group({ applications: ids.map(app) }), {
    valid: [["/shop/a", "/shop/b"]],
    invalid: [["/shop/a/b"], ["/other/a"], ["/shop/a", "/shop/a"]],
  });

  rejects("a relative ID", { id: "shop" });
  rejects("a relative dependency", { dependencies: ["db"] });
  rejects("an empty group", { applications: undefined });
  casesOf(checkGroupMaps).rejects("a wrong label in an inner group", "Stack/Shop", {
    groups: [{ id: "/shop/a", applications: [{ ...app("/shop/a/web"), labels: { a: {} as never } }] }],
  });

  test("has the applications and the dependencies of its inner groups", () => {
    const { applications, dependencies } = group({
      groups: [{ id: "/shop/a", dependencies: ["/db"], applications: [app("/shop/a/api")] }],
    });

    expect(applications.map(({ id }) => id)).toEqual(["/shop/web", "/shop/a/api"]);
    expect(dependencies).toEqual({ "/shop/a": ["/db"] });
  });
});
