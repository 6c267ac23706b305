import { TerraformVariable } from "cdktf";
import {
  ClusterSecurity,
  ExistingHosts,
  MachineAccess,
  MesosAgentPool,
  MesosMasters,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../lib";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { scriptParts } from "../support/steps/run-step";
import { steps } from "../support/steps/steps";
import { evaluate } from "../support/terraform/evaluate";

/** Without escaping, it would end the JSON and the here-document, and run a command. */
const TEXT = 'a"\\b\nINPUT\ntouch /tmp/x #';

test("values that are known after apply stay text in the input of every step", () => {
  const stack = emptyStack();
  const value = new TerraformVariable(stack, "value", { type: "string" }).stringValue;
  const nodes = new ExistingHosts(stack, "Hosts", {
    operatingSystem: OperatingSystem.DEBIAN_12,
    domainName: "example.internal",
    hosts: [{ hostname: "master", address: value }],
    access: MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA" }),
  });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, [2], {}, "AgentHosts"), attributes: { rack: value } });
  void masters.ready;

  const paths = ["AgentHosts/host-2/rollout/drain", "Masters/ready", "Masters/membership/asked"];
  const all = steps(stack);
  const scripts = evaluate<string[]>(
    paths.map((path) => all[path].provisioner[0]["remote-exec"].inline[0]),
    { value: TEXT },
  );
  const [drain, ready, quorum] = scripts.map((script) => JSON.parse(scriptParts(script).input));
  expect(drain.identity.attributes).toEqual({ rack: TEXT });
  expect([ready.checks[0].url, quorum.checks[0].url]).toEqual([`http://${TEXT}:5050`, `http://${TEXT}:5050`]);
});

test("plans show the settings of drained agents as text", () => {
  const stack = emptyStack();
  const nodes = newHosts(stack, [1]);
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", {
    masters,
    nodes: newHosts(stack, [2], {}, "AgentHosts"),
    flags: { defaultRole: "a${b}" },
  });
  expect(evaluate(steps(stack)["AgentHosts/host-2/rollout/drain"].triggers)).toMatchObject({ default_role: "a${b}" });
});
