import { ClusterSecurity, JenkinsMesos, MesosMasters, Secret, ZooKeeperEnsemble } from "../../lib";
import { newNetwork, newStack } from "../support/cluster";
import { LEAST, machineOf } from "./jenkinses";

function relaySettings(frameworks: boolean, hasCredential: boolean): object {
  const stack = newStack();
  const secret = Secret.fromParameter("/secret");
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const authentication = { frameworks, operator: { principal: "operator", secret } };
  new JenkinsMesos(stack, "Jenkins", {
    masters: new MesosMasters(stack, "Masters", { zooKeeper, authentication, security: ClusterSecurity.open() }),
    ...LEAST,
    authentication: hasCredential ? { principal: "ci", secret } : undefined,
  });
  return JSON.parse(machineOf({ stack }).file("/etc/jenkins/relay.json").content);
}

test("the default plugin logs in with `authentication`, which it needs only if the masters require it", () => {
  expect(relaySettings(true, true)).toMatchObject({ principal: "ci", secretFile: "/etc/jenkins/mesos-secret" });
  expect(relaySettings(false, false)).not.toHaveProperty("principal");
  expect(() => relaySettings(true, false)).toThrow("authentication is required by the masters");
});
