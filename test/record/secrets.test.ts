import { ClusterSecurity, MachineCertificates, MesosMasters, MesosTls, Secret, ZooKeeperEnsemble } from "../../lib";
import { isOfRecord } from "../../lib/contracts/stack/record-name";
import { newStack, Synthesized } from "../support/cluster";
import { newHosts } from "../support/stacks/hosts";

test("existing hosts pin the locations of their secrets, and never a plain text", () => {
  const stack = newStack();
  const nodes = newHosts(stack, [1]);
  const authority = { certificate: Secret.fromFile("/etc/ca.pem"), privateKey: Secret.fromFile("/etc/ca.key") };
  new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    tls: MesosTls.server(MachineCertificates.fromAuthority(authority)),
    zkAuthentication: { username: "mesos", password: Secret.unsafePlainText("hidden") },
    security: ClusterSecurity.open(),
  });
  const pins = Object.entries(Synthesized.of(stack).json.resource.terraform_data).filter(([name]) => isOfRecord(name));
  expect(pins.map(([, { input }]) => input)).toEqual(expect.arrayContaining(["the file /etc/ca.pem", "a plain text for mesos"]));
  expect(JSON.stringify(pins)).not.toContain("hidden");
});
