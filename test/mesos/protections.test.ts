import { TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { newCluster } from "../cluster/clusters";
import { newNetwork, newStack, warningsWithId } from "../support/cluster";

function sevenConstructs(choices: { readonly isTurnedOff?: boolean; readonly masters?: Partial<mesos.MesosMastersProps> } = {}) {
  const off = choices.isTurnedOff === true ? false : undefined;
  const stack = newStack();
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, ...choices.masters });
  new mesos.MesosAgentPool(stack, "Agents", { masters, zoneAware: off });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters, resilientApplications: off, readyForSecrets: off });
  new mesos.MetronomeService(stack, "Metronome", { masters, protectJobs: off, readyForSecrets: off });
  new mesos.TraefikDiscovery(stack, "Traefik", { marathon, loadBalancer: off });
  const administrator = { password: mesos.Secret.fromParameter("/jenkins") };
  new mesos.JenkinsMesos(stack, "Jenkins", { masters, administrator, agentTemplates: [{ label: "linux" }] });
  return { stack, masters };
}

function missing(stack: TerraformStack): string[] {
  const found = warningsWithId(stack, "missing-protections");
  expect(found.length).toBeLessThanOrEqual(1);
  return [...found.join().matchAll(/^ {2}- test\/(\S+) lacks `(.*)`.*, so /gm)].map(
    ([, path, property]) => `${path} ${property}`,
  );
}

describe("the warning about missing protections", () => {
  test("names the property for each", () => {
    expect(missing(sevenConstructs().stack)).toEqual([
      "ZooKeeper/Nodes access: MachineAccess.systemsManager()",
      "ZooKeeper/Nodes backup: {}",
      'ZooKeeper/Nodes instanceType: "m6i.large"',
      "Masters new MesosMetrics(...)",
      "Agents size: 3",
      "Agents zoneAware: true",
      "Agents backup: { includeAgents: true }",
      'Agents instanceType: "m6i.large"',
      "Marathon resilientApplications: true",
      'Marathon options: { mesosRole: "marathon" }',
      "Marathon readyForSecrets: true",
      "Metronome protectJobs: true",
      "Metronome readyForSecrets: true",
      "Traefik loadBalancer: true",
      "Jenkins tls: JenkinsTls.fromCertificate(...)",
    ]);
  });

  test("omits what the user has turned off", () => {
    expect(missing(sevenConstructs({ isTurnedOff: true }).stack).filter((line) => line.endsWith(": true"))).toEqual([]);
  });

  test.each([
    [undefined, "Metrics alarms: { alarmActions, agentDisks: true }"],
    [{}, "Metrics agentDisks: true"],
  ])("names what metrics with the alarms %j lack", (alarms, expected) => {
    const { stack, masters } = sevenConstructs();
    const destinations = [mesos.MetricsDestination.cloudWatch({ metrics: ["master/uptime_secs"] })];
    new mesos.MesosMetrics(stack, "Metrics", { masters, destinations, alarms });
    expect(missing(stack).filter((line) => line.includes("Metrics"))).toEqual([expected]);
  });

  test("omits backups that the user has declined", () => {
    const stack = newStack();
    const ignoreDefaults = [mesos.DefaultSetting.BACKUP];
    const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), ignoreDefaults });
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    new mesos.MesosAgentPool(stack, "Agents", { nodes, masters: new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper }) });
    expect(missing(stack).join()).not.toContain("backup");
  });

  test("names the single settings for existing hosts, which cannot have `security`", () => {
    const stack = newStack();
    const nodes = new mesos.ExistingHosts(stack, "Hosts", {
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }),
      operatingSystem: mesos.OperatingSystem.DEBIAN_12,
      domainName: "example.internal",
      hosts: [{ hostname: "host", address: "10.30.0.9" }],
    });
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
    const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper });
    new mesos.MarathonService(stack, "Marathon", { masters });

    const expected = ["Masters zkAuthentication", 'Masters taskUser: "tasks"', "Marathon httpCredentials"];
    expect(missing(stack)).toEqual(expect.arrayContaining(expected));
    expect(missing(stack).join()).not.toMatch(/backup|instanceType|access/);
    expect(warningsWithId(stack, "open-cluster")).toEqual([expect.stringContaining("set `authentication`")]);
  });

  test("can be acknowledged, and does not concern a MesosCluster", () => {
    const { stack } = sevenConstructs();
    mesos.Warnings.of(stack).acknowledge("missing-protections");
    expect(missing(stack)).toEqual([]);
    expect(missing(newCluster({ trial: true }).stack)).toEqual([]);
  });
});

test("an open cluster gets a warning", () => {
  const security = mesos.ClusterSecurity.closed({ parameters: "/prod" });
  expect(warningsWithId(sevenConstructs().stack, "open-cluster")).toEqual([expect.stringContaining("as root")]);
  const authentication = { frameworks: false, http: false };
  expect(warningsWithId(sevenConstructs({ masters: { authentication } }).stack, "open-cluster")).toHaveLength(1);
  expect(warningsWithId(sevenConstructs({ masters: { security } }).stack, "open-cluster")).toEqual([]);
});
