/** @needs MESOS_DEBS DCOS_INSTALLER */
import { TerraformStack } from "cdktf";
import { Duration, MachineContent, MesosAgentPool, NodeGroup, Size } from "../../../../lib";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { describeMachines, Machine } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { printFigure } from "../figures";
import { Operator } from "../operator";
import { Platform, startPlatform } from "../patch-day/platform";
import { PlatformSettings, platformStack } from "../patch-day/stack";

const TEST_TIMEOUT = 3_600_000;

interface Settings extends PlatformSettings {
  /** The text of a file on the voters that no service reads. */
  readonly notice?: string;
  /** The text of a file on the agents that the agent reads. */
  readonly agentFile?: string;
}

/** Each change stays in the stack for those that follow. */
const CHANGES: Array<[string, Partial<Settings>]> = [
  ["a flag of the agents", { agents: { flags: { gcDelay: Duration.days(2) } } }],
  ["an attribute of the agents", { rack: "b" }],
  ["a flag of the masters", { maxCompletedFrameworks: 20 }],
  ["a setting of ZooKeeper", { zooKeeper: { snapCount: 50_000 } }],
  ["the heap of Marathon", { marathon: { heapSize: Size.mebibytes(288) } }],
  ["the access log of Traefik", { traefik: { accessLog: true } }],
  ["a release of an application", { shop: { cpus: 0.2 } }],
  ["a file that no service reads", { notice: "Managed by Terraform\n" }],
  ["a file that the agents read", { agentFile: "first\n" }],
  ["ZooKeeper, the masters, and the agents at once", { zooKeeper: { snapCount: 60_000 }, maxCompletedFrameworks: 30, rack: "c" }],
];

/** What a deployment does to the cluster. All lists are sorted. */
interface Events {
  /** Each as `machine service`. */
  readonly restarts: readonly string[];
  readonly drains: readonly string[];
  readonly elections: readonly string[];
}

/** The lines that the real services log when they win an election. */
const ELECTED = {
  Marathon: /As new leader running the driver/,
  Masters: /Elected as the leading master/,
  ZooKeeper: /LEADING - LEADER ELECTION TOOK/,
};

/** The lines that a real agent logs for a drain: the first if it has tasks, and the second if it is idle. */
const DRAINED = /Initiating drain with DrainConfig|Received DrainConfig/;

const stackWithContent: typeof platformStack = (vendor, files) => (settings: Settings, ssh) => {
  const stack = platformStack(vendor, files)(settings, ssh);
  addContent(stack, settings);
  return stack;
};

function addContent(stack: TerraformStack, { notice, agentFile }: Settings): void {
  if (notice !== undefined) {
    const nodes = stack.node.findChild("Node") as NodeGroup;
    new MachineContent(stack, "Notice", { nodes, files: [{ path: "/etc/notice", content: notice }] });
  }
  if (agentFile !== undefined) {
    const agents = stack.node.findChild("Agents") as MesosAgentPool;
    const files = [{ path: "/etc/site.conf", content: agentFile }];
    new MachineContent(stack, "Site", { nodes: agents.nodes, before: [agents], files });
  }
}

describeWithTerraform("with Terraform", () => describeMachines("a platform with real services", describePlatform));

function describePlatform(): void {
  const folder = temporaryFolder();
  let settings: Settings = { rack: "a" };
  let platform: Platform;
  let operator: Operator;

  beforeAll(async () => {
    platform = await startPlatform(folder, stackWithContent);
    operator = new Operator(platform.running);
    await platform.running.bench.keepingLogs("first update", () => platform.running.deploy(settings));
    await succeed("status", "--wait");
    printFigure(`the healthy platform:\n${await succeed("status")}`);
  }, TEST_TIMEOUT);
  afterAll(async () => {
    operator?.remove();
    await platform?.running.stop();
    await platform?.secrets.stop();
    jest.restoreAllMocks();
  });

  test.each(CHANGES)(
    "review names the restarts, drains, and elections that the journals show for %s",
    (name, change) =>
      platform.running.bench.keepingLogs(name, async () => {
        const { running } = platform;
        settings = { ...settings, ...change };
        await running.synthesize(settings);
        const named = namedIn(await succeed("review", "--json"));
        const start = Math.floor(Date.now() / 1000);
        await running.deploy(settings);
        const logged = await loggedSince(start, running.bench.machines);
        printFigure(`${name}: ${JSON.stringify(logged)}`);
        expect(logged).toEqual(named);
      }),
    TEST_TIMEOUT,
  );

  async function succeed(...args: readonly string[]): Promise<string> {
    let output = "";
    await operator.work(async (run) => {
      const { status, stdout, stderr } = await run(...args);
      expect(status === 0 ? "" : `${args.join(" ")} exited with ${status}:\n${stdout}${stderr}`).toBe("");
      output = stdout;
    });
    return output;
  }
}

function namedIn(json: string): Events {
  type Step = { action: string; text: string; machines?: string[] };
  const [{ steps, elections }]: Array<{ steps: Step[]; elections: Array<{ certain: string[] }> }> = JSON.parse(json).stacks;
  printFigure(steps.map(({ text }) => text).join("\n"));
  const restartsOf = ({ text, machines = [] }: Step) => {
    const services = /\brestart ([\w@, -]+)\./.exec(text)?.[1].split(", ") ?? [];
    return machines.flatMap((machine) => services.map((service) => `${machine} ${service}`));
  };
  return {
    restarts: steps.flatMap(restartsOf).sort(),
    drains: steps.flatMap(({ action, machines = [] }) => (action === "drain" ? machines : [])).sort(),
    elections: [...new Set(elections.flatMap(({ certain }) => certain))].sort(),
  };
}

/** A script that prints the journal and the log of ZooKeeper, which sends only its warnings to the journal. */
function logsSince(seconds: number): string {
  return `journalctl --merge --quiet --output=cat --since=@${seconds}
    log=/var/log/zookeeper/zookeeper.log
    [ ! -e $log ] || awk -v start="$(date -d @${seconds} '+%F %T')" '/^[0-9-]+ / && $0 >= start' $log`;
}

async function loggedSince(seconds: number, machines: readonly Machine[]): Promise<Events> {
  const journals = await Promise.all(
    machines.map(async (machine) => ({
      hostname: machine.hostname,
      text: await machine.run(logsSince(seconds)),
    })),
  );
  // systemd logs "Stopping" only for a service that runs, so a Marathon that exits by itself has no such line.
  const restarts = journals.flatMap(({ hostname, text }) =>
    [...text.matchAll(/^Stopping ([\w-]+)\.service/gm)].map(([, service]) => `${hostname} ${service}`),
  );
  const hasLogged = (line: RegExp) => journals.filter(({ text }) => line.test(text)).map(({ hostname }) => hostname);
  return {
    restarts: restarts.sort(),
    drains: hasLogged(DRAINED).sort(),
    elections: Object.entries(ELECTED).flatMap(([service, line]) => (hasLogged(line).length > 0 ? service : [])),
  };
}
