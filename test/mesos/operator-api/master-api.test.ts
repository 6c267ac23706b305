import {
  AclEntity,
  DefaultSetting,
  MachineCertificates,
  MesosMasters,
  MesosRoleWeight,
  MesosTls,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { partsOf } from "../../support/steps/setting-scripts";
import { withMasters } from "../clusters";
import { mastersWithAccess, weightScripts } from "./masters-with-access";

const OPERATOR = { principal: "operator", secret: Secret.fromParameter("/mesos/operator") };

test("passes the masters' certificates to programs", () => {
  const secret = (name: string) => Secret.fromParameter(`/mesos/${name}`);
  const authority = { certificate: secret("authority"), privateKey: secret("authority-key") };
  const { input } = partsOf(weightScripts({ size: 3, tls: MesosTls.mutual(MachineCertificates.fromAuthority(authority)) }).set);
  const directory = "/etc/mesos/tls/mesos-master";
  expect(input.masters).toEqual({
    hosts: ["masters-1", "masters-2", "masters-3"].map((name) => `${name}.mesos.example.internal`),
    port: 5050,
    scheme: "https",
    tls: { authority: `${directory}/authority.pem`, certificate: `${directory}/certificate.pem`, key: `${directory}/key.pem` },
  });
});

test("gives removals less time, so that a broken cluster does not delay them", () => {
  const { set, remove } = weightScripts();
  expect([partsOf(set).input.seconds, partsOf(remove).input.seconds]).toEqual([300, 60]);
});

describe("rejects", () => {
  const weight = (props: object) => () => weightScripts(props);
  const onto = (make: () => { stack: ReturnType<typeof newStack>; masters: unknown }) => () => {
    const { stack, masters } = make();
    new MesosRoleWeight(stack, "Weight", { masters: masters as MesosMasters, role: "services", weight: 2 });
  };
  const login = { authentication: { operator: OPERATOR } };
  const elsewhere = (entry: object) => [entry, { principals: AclEntity.NONE, roles: AclEntity.ANY }];

  test.each<[string, () => unknown, RegExp]>([
    [
      "masters without access",
      onto(() => withMasters({ ignoreDefaults: [DefaultSetting.ACCESS] })),
      /^\[test\/Weight\] cannot configure test\/Masters without `access` to its machines; set it to/,
    ],
    [
      "imported masters",
      onto(() => {
        const stack = newStack();
        const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
        return {
          stack,
          masters: MesosMasters.fromMesosMastersAttributes(stack, "Masters", { zooKeeper, securityGroupId: "sg-1" }),
        };
      }),
      /cannot configure the imported masters test\/Masters/,
    ],
    [
      "masters in a different stack",
      onto(() => {
        const { stack, masters } = mastersWithAccess();
        return { stack: newStack("other", stack.node.root as never), masters };
      }),
      /^\[other\/Weight\] cannot configure test\/Masters from a different stack/,
    ],
    [
      "authentication without an operator",
      weight({ authentication: { credentials: [OPERATOR] } }),
      /authentication\.operator is required, because the HTTP endpoints of test\/Masters require authentication/,
    ],
    [
      "authentication in flags without an operator",
      weight({ flags: { authenticateHttpReadwrite: true, credentials: "/etc/own" } }),
      /authentication\.operator is required/,
    ],
    [
      "custom certificates without an authority",
      weight({ libprocess: { sslEnabled: true, sslCertFile: "/c.pem", sslKeyFile: "/k.pem" } }),
      /cannot verify the certificates of test\/Masters/,
    ],
    [
      "an operator whom the ACLs deny the action",
      weight({
        ...login,
        acls: { updateWeights: elsewhere({ principals: AclEntity.some("operator"), roles: AclEntity.some("dev") }) },
      }),
      /acls\.updateWeights of test\/Masters must allow services for the operator operator; add an entry/,
    ],
    [
      "ACLs that require a principal without authentication",
      weight({ acls: { updateWeights: elsewhere({ principals: AclEntity.some("operator"), roles: AclEntity.ANY }) } }),
      /acls\.updateWeights .* must allow services for clients without authentication/,
    ],
    [
      "an operator who cannot read the setting",
      weight({ ...login, acls: { viewRoles: [{ principals: AclEntity.some("operator"), roles: AclEntity.NONE }] } }),
      /acls\.viewRoles .* must allow services/,
    ],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test("nothing if ACLs allow the action", () => {
    const acls = { updateWeights: elsewhere({ principals: AclEntity.some("operator"), roles: AclEntity.some("services") }) };
    expect(weight({ ...login, acls })).not.toThrow();
  });
});
