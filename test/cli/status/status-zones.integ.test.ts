import { TerraformStack } from "cdktf";
import { DefaultSetting, MarathonService, TraefikDiscovery } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { deployed } from "../deployed-stack";

let cluster: FakeCluster;

const withTraefik = (stack: TerraformStack) => {
  deployed({ agents: { size: 3 } })(stack);
  new TraefikDiscovery(stack, "Traefik", {
    marathon: stack.node.findChild("Marathon") as MarathonService,
    ignoreDefaults: [DefaultSetting.ACCESS],
  });
};

/** @param letters the zones of the machines whose names start with the prefix, in their order */
function place(prefix: string, letters: string): void {
  cluster.machines
    .filter(({ hostname }) => hostname.startsWith(prefix))
    .forEach((machine, index) => (machine.zone = `eu-west-1${letters[index]}`));
}

function cutOff(letter: string): void {
  for (const machine of cluster.machines.filter(({ zone }) => zone?.endsWith(letter))) {
    machine.isReachable = false;
    machine.checks.forEach(({ service }) => machine.broken.add(service));
  }
}

async function problems(severity: string): Promise<string[]> {
  const found = (await cluster.status()).problems.filter((problem) => problem.severity === severity);
  return found.map(({ subject, what }) => `${subject}: ${what}`);
}

const zoneWarnings = async () => (await problems("warning")).filter((line) => line.startsWith("zone "));

beforeAll(async () => void (cluster = await FakeCluster.start()));
beforeEach(() => {
  cluster.deploy(withTraefik);
  place("node", "abc");
  place("agents", "abc");
  place("traefik", "ab");
});
afterAll(() => cluster.stop());

test("shows the zones, and warns about none if the machines are spread", async () => {
  const { stdout } = await cluster.project.run("status");
  expect(stdout).toMatch(/^node-2 +eu-west-1b +running/m);
  expect(stdout).toMatch(/^agents-0001\S+ +3 zones +3 running/m);
  expect(stdout).toMatch(/^Zones +eu-west-1a \(3 machines\), eu-west-1b \(3 machines\), eu-west-1c \(2 machines\)$/m);
  expect(stdout).not.toContain("its loss would cost");
});

test("warns about each zone whose loss would cost a quorum or all of Traefik", async () => {
  place("node", "bcc");
  place("traefik", "bb");
  expect(await zoneWarnings()).toEqual([
    "zone eu-west-1b: its loss would cost all of Traefik",
    "zone eu-west-1c: its loss would cost the quorum of the masters and the quorum of ZooKeeper",
  ]);
});

test("names a lost zone as the one cause, also of the instances that an application lacks", async () => {
  cluster.applications = { "/web": { healthy: 2, wanted: 2, agents: ["agents-0001", "agents-0003"] } };
  cutOff("c");
  expect(await problems("failed")).toEqual(["zone eu-west-1c: none of its running machines answers: node-3, agents-0003"]);
  const { status, stdout } = await cluster.project.run("status");
  expect(status).toBe(2);
  expect(stdout).toMatch(/^\/web +1 of 2 /m);
  expect(stdout).toContain("eu-west-1c (lost)");
  expect(stdout).not.toContain("constructs replace");
});

test("keeps the failures that the lost zone does not explain", async () => {
  cluster.applications = { "/web": { healthy: 2, wanted: 3, agents: ["agents-0001", "agents-0003"] } };
  cluster.machine("agents-0002").agent = "inactive";
  cutOff("c");
  expect((await problems("failed")).slice(1)).toEqual([
    "agents-0002: the agent is inactive",
    "application /web: 1 of 3 instances are healthy, not counting 1 on a missing agent",
  ]);
});

test.each([
  ["one of its machines answers", () => cluster.machine("agents-0003").broken.clear()],
  ["its voter votes, and only this computer cannot reach it", () => cluster.machine("node-3").broken.clear()],
  ["its instances are stopped", () => ["node-3", "agents-0003"].forEach((name) => (cluster.machine(name).power = "stopped"))],
])("does not blame a zone if %s", async (_, change) => {
  cutOff("c");
  change();
  const failures = await problems("failed");
  expect(failures).toContainEqual(expect.stringMatching(/^node-3: /));
  expect(failures).not.toContainEqual(expect.stringMatching(/^zone /));
});

test("does not advise new instances for a quorum that was lost with its zone", async () => {
  place("node", "bcc");
  cutOff("c");
  cluster.amendReport = ({ services }) => ({
    services: services.map((service) => {
      const members = Object.entries(service.members).map(([name, state]) => [name, state.replace("down", "unknown")]);
      return { ...service, members: Object.fromEntries(members) };
    }),
  });
  const { recovery } = await cluster.status();
  expect(recovery?.causes[0]).toBe("zone eu-west-1c: none of its running machines answers: node-2, node-3");
  expect(recovery?.steps[0].what).toContain("The quorum returns with that zone");
  expect(JSON.stringify(recovery)).not.toContain("replace");
});
