import { writeFileSync } from "fs";
import { TerraformVariable, Testing } from "cdktf";
import { adoptedHostsOf, DeployedStack } from "../../cli/cluster/cluster";
import { checkScripts } from "../../cli/commands/adopt/preview/check-scripts";
import { manifestsOf } from "../../cli/stacks/manifests";
import {
  ClusterSecurity,
  MarathonApplication,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosRoleWeight,
  OperatingSystem,
  RemovalPolicy,
  Secret,
  SynthesizedCluster,
  ZooKeeperEnsemble,
  ZooKeeperPackages,
} from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { KEEP_VALUE, withoutReferences } from "../../lib/workloads/definitions/kept-values";
import { application } from "../marathon/applications/applications";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { PYTHONS } from "../support/programs/pythons";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { runScript, scriptOf } from "../support/steps/run-step";
import { steps } from "../support/steps/steps";
import { cycleIn, dependenciesOf } from "../support/terraform/cycles";
import { temporaryFolder } from "../support/tools";

const adopted = { adopted: true, operatingSystem: OperatingSystem.UBUNTU_16_04 };

/** Marathon runs on the second master, and an agent on the third. */
function cluster(stack = emptyStack(), name = "production") {
  const nodes = newHosts(stack, [1, 2, 3], adopted, "Servers");
  const hosts = [{ hostname: "agent", address: "10.10.0.4", fqdn: "Agent_4" }];
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, extraConfig: { dataLogDir: "/var/log/zookeeper" } });
  const packages = MesosPackages.mesosphere({ version: "1.11.0" });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    cluster: name,
    flags: { authenticateFrameworks: true, credentials: "/etc/mesos/credentials" },
    security: ClusterSecurity.open(),
  });
  new MesosAgentPool(stack, "Agents", { masters, nodes: newHosts(stack, [], { ...adopted, hosts }, "Workers") });
  new MesosAgentPool(stack, "Small", { masters, nodes: nodes.select(["host-3"]), workDir: "/var/lib/agent" });
  const marathon = new MarathonService(stack, "Marathon", {
    masters,
    nodes: nodes.select(["host-2"]),
    authentication: { principal: "marathon", secret: Secret.fromFile("/etc/marathon/secret") },
    packages: MarathonPackages.mesosphere({ version: "1.7.189" }),
  });
  new MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "serve" });
  new MarathonApplication(stack, "New", { marathon, id: "/new", cmd: "serve", removalPolicy: RemovalPolicy.DESTROY });
  new MesosRoleWeight(stack, "Weight", { masters, role: "services", weight: 2 });
  return stack;
}

const synthesized = (stack: ReturnType<typeof cluster>) => ({
  name: "test",
  json: JSON.parse(Testing.synth(stack)),
  hasAmbiguousRegion: false,
  synthesized: new Date(),
});

describe("adopted hosts", () => {
  const stack = cluster();
  const all = steps(stack);
  const folder = temporaryFolder();

  test("no step changes anything before all hosts have passed their checks", () => {
    const addresses = Object.keys(Synthesized.of(stack).json.resource.null_resource).map((name) => `null_resource.${name}`);
    const checks = addresses.filter((address) => address.includes("_setup_"));
    const before = dependenciesOf(stack);
    expect(checks).toHaveLength(4);
    for (const address of addresses.filter((each) => !/_(setup|asked)_/.test(each))) {
      expect(before(address)).toEqual(expect.arrayContaining(checks));
    }
    expect(cycleIn(stack)).toBeUndefined();
  });

  test("a changed configuration is checked again", () => {
    const other = steps(cluster(emptyStack(), "staging"));
    expect(other["Servers/host-1/setup"].triggers).not.toEqual(all["Servers/host-1/setup"].triggers);
    expect(other["Workers/agent/setup"].triggers).toEqual(all["Workers/agent/setup"].triggers);
  });

  test("need no repository, and keep their names", () => {
    expect(Object.keys(all["Servers/host-2/rollout"].triggers).join("\n")).not.toMatch(/sources\.list|^key |default-jre/m);
    expect(warnings(stack).join("\n")).not.toContain("offline");
    const machines = SynthesizedCluster.fromStack(stack);
    expect(machines.machine("agent").file("/etc/mesos-slave/hostname").content).toBe("Agent_4\n");
    expect(machines.machine("host-1").file("/etc/zookeeper/conf/zoo.cfg").content).toContain("dataLogDir=/var/log/zookeeper");
  });

  test("select() puts a component, its drains, and its commands on only some hosts", () => {
    const started = (service: string) =>
      [1, 2, 3].filter((n) => all[`Servers/host-${n}/rollout`].triggers[`service ${service}`] === "started");
    expect([started("marathon"), started("mesos-slave")]).toEqual([[2], [3]]);
    expect(
      Object.keys(all)
        .filter((path) => path.endsWith("/drain"))
        .sort(),
    ).toEqual(["Servers/host-3/rollout/drain", "Workers/agent/rollout/drain"]);
    const [servers, workers, ...others] = manifestsOf(synthesized(stack));
    expect(others).toEqual([]);
    expect(servers.operations.services).toMatchObject([
      { kind: "masters" },
      { kind: "agents", hostnames: ["host-3"], masters: servers.path },
      { kind: "marathon", hostnames: ["host-2"] },
    ]);
    expect(workers.operations.machines[0].fqdn).toBe("Agent_4");
  });

  test("only the first update skips the drain", async () => {
    const parts = scriptOf(stack, "Workers/agent/rollout/drain/Resource").split(/(?<= )Drain\(mesos, params.*\.run\(\)$/m);
    expect(parts).toHaveLength(2);
    const script = parts.join('print("drains")');
    const [, agent] = /"agent":"(\w+)"/.exec(script) ?? [];
    const drains = async (first: string, record: object) => {
      writeFileSync(`${folder}/record`, JSON.stringify(record));
      const { stdout } = await runScript(script.replace(/"firstRestart":".*?\}"/, `"firstRestart":"${first}"`), "python3", {
        "/var/lib/mesos-constructs/updated-agents.json": `${folder}/record`,
        "/run/mesos-constructs-recovery.lock": `${folder}/lock`,
      });
      return stdout === "drains\n";
    };
    expect([await drains(agent, {}), await drains("older", {}), await drains(agent, { Agent_4: { agent } })]).toEqual([
      false,
      true,
      true,
    ]);
  });

  test.each(PYTHONS)("a destroy keeps applications and weights, with %s", async (python) => {
    const cleanups = Synthesized.of(stack).resources("terraform_data") as unknown as Record<
      string,
      { for_each: Record<string, string> }
    >;
    const { "application /web": web, "application /new": added } = cleanups["Marathon/Told/Resource"].for_each;
    expect([web, added].map((input) => JSON.parse(input).retain)).toEqual([true, undefined]);
    const settings = cleanups["Masters/settings/Resource"];
    expect(JSON.stringify(settings)).toContain("/dev/fd/3 adopted ");
    const [input] = Object.values(settings.for_each);
    const script = `\nexec /usr/bin/python3 /dev/fd/3 adopted 3<<'PROGRAM' <<'INPUT'\n${pythonProgram("api.remove_setting")}\nPROGRAM\n${input}\nINPUT\n`;
    expect(await runScript(script, python, {})).toMatchObject({
      status: 0,
      stdout: expect.stringContaining("keeping the weight"),
    });
  });
});

test("the preview lets Terraform evaluate the references in a check", async () => {
  const stack = emptyStack();
  const json = synthesized(cluster(stack, new TerraformVariable(stack, "name", {}).stringValue));
  const deployed = new DeployedStack("/nonexistent", undefined);
  const evaluate = jest.spyOn(deployed.terraform, "evaluate").mockResolvedValue(["from-variable"]);
  const hosts = await adoptedHostsOf(json, deployed);
  const checkOf = await checkScripts(json, deployed, hosts);
  expect(evaluate.mock.calls).toEqual([["[var.name]"]]);
  expect(checkOf(hosts[0])).toMatch(/^MODE=\$\{1:-check\}\n[^]*\nfrom-variable\n/);
  expect(hosts.map((host) => checkOf(host).includes('"id":"/web"'))).toEqual([false, true, false, false]);
});

test("the preview refuses the check of a different version", async () => {
  const json = JSON.parse(JSON.stringify(synthesized(cluster(emptyStack()))).replaceAll("{1:-check}", "{CHECK:=check}"));
  const deployed = new DeployedStack("/nonexistent", undefined);
  const hosts = await adoptedHostsOf(json, deployed);
  const checkOf = await checkScripts(json, deployed, hosts);
  expect(() => checkOf(hosts[0])).toThrow("a different version of the library");
});

test("the check accepts any running value in place of a reference, and says so", () => {
  const cmd = new TerraformVariable(emptyStack(), "cmd", {}).stringValue;
  expect(withoutReferences("application /web", { definition: { cmd, cpus: 1 } })).toEqual({
    input: { definition: { cmd: KEEP_VALUE, cpus: 1 } },
    withReferences: "application /web",
  });
});

test("more agents can run in AWS", () => {
  const stack = cluster(newStack());
  const masters = stack.node.findChild("Masters") as MesosMasters;
  new MesosAgentPool(stack, "Cloud", { masters, network: newNetwork(stack), size: 2, packages: MesosPackages.clusterd() });
  const agent = SynthesizedCluster.fromStack(stack).machine("cloud-####");
  expect(agent.file("/etc/mesos/zk").content).toContain("host-1.example.internal:2181");
  expect(agent.packages.join()).toContain("aventer-mesos");
  expect(cycleIn(stack)).toBeUndefined();
});

describe("rejects", () => {
  const directory = (url = "file:///opt/zookeeper", sha256?: string) =>
    ZooKeeperPackages.archive({ version: "3.4.8", url, sha256 });
  const ensemble = (props: object, hosts = {}) => {
    const stack = emptyStack();
    return new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, [1], hosts), ...props });
  };
  const inAws = () => {
    const stack = newStack();
    const quorumAuthentication = { password: Secret.fromFile("/etc/secret") };
    return new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), quorumAuthentication });
  };
  const twice = ["a", "b"].map((hostname, n) => ({ hostname, address: `10.0.0.${n + 1}`, fqdn: "same" }));

  test.each<[string, () => unknown]>([
    ["only adopted hosts can use software in a directory", () => ensemble({ packages: directory() })],
    ["has no sha256", () => directory(undefined, "1".repeat(64))],
    ["must be outside of /home", () => directory("file:///home/admin/zookeeper")],
    ["the SHA-256 of the archive of ZooKeeper", () => directory("https://example.com/zookeeper.tar.gz")],
    ["use dataDir", () => ensemble({ extraConfig: { dataLogDir: "/srv/log" } })],
    ["Secret.fromFile() needs existing hosts or your own `image`", inAws],
    ["path must be a literal absolute path", () => Secret.fromFile("/etc/../root/secret")],
    ["path must be a literal absolute path", () => Secret.fromFile("/tmp/secret")],
    ["must be a whole value", () => application({ id: "/web", cmd: `serve -p ${KEEP_VALUE}` })],
    ["one group", () => Secret.fromFile("/etc/secret", { pattern: "\\([(]*(?:a)" })],
    ["fqdn", () => newHosts(emptyStack(), [], { hosts: twice })],
    ["only those of `hosts`", () => newHosts(emptyStack(), [1]).select(["host-2"])],
    ["batchSize must be 1 for select()", () => newHosts(emptyStack(), [1, 2], { batchSize: 2 }).select(["host-2"])],
  ])("%s", (message, create) => expect(create).toThrow(message));
});
