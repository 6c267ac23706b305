import { JenkinsMesos, MesosMasters, Secret, ZooKeeperEnsemble } from "../../lib";
import { newNetwork, newStack } from "../support/cluster";

function jenkins(frameworks: boolean, hasCredential: boolean): void {
  const stack = newStack();
  const secret = Secret.fromParameter("/secret");
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const authentication = { frameworks, operator: { principal: "operator", secret } };
  new JenkinsMesos(stack, "Jenkins", {
    masters: new MesosMasters(stack, "Masters", { zooKeeper, authentication }),
    administrator: { password: secret },
    agentTemplates: [{ label: "mesos" }],
    authentication: hasCredential ? { principal: "jenkins", secret } : undefined,
  });
}

test("gives advice that works if the masters require authentication of the default plugin", () => {
  const advice = "omit `authentication` here and set authentication.frameworks of the masters to false";
  expect(() => jenkins(true, false)).toThrow(advice);
  expect(() => jenkins(true, true)).toThrow(advice);
  expect(() => jenkins(false, false)).not.toThrow();
});
