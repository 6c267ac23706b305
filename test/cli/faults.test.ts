import { existsSync, rmSync } from "fs";
import { TerraformStack } from "cdktf";
import fc from "fast-check";
import {
  AgentScaling,
  ClusterSecurity,
  MachineAccess,
  MachineImage,
  MesosAgentPool,
  MesosMasters,
  ZooKeeperEnsemble,
} from "../../lib";
import { certificatesIn, isSignedBy } from "../../lib/cli/secrets/certificates";
import { newNetwork } from "../support/cluster";
import { IS_LONG_RUN } from "../support/long-run";
import { FakeCluster } from "../support/operations/fake-cluster";
import { FakeMachine } from "../support/operations/fake-machine";
import { change } from "../support/operations/fake-terraform";
import { generateSecrets } from "../support/secrets/generated";
import { addWorkers, withWorkers } from "./deployed-stack";

const FAULTS = ["failure", "interruption", "boot"] as const;
const SHORT_RUN = 16;
const SAMPLED_EVENTS = 18;
const AUTHORITY = "/c/tls/authority";
const VOTERS = ["zookeeper", "mesos-master"];

/** The circumstances of one scenario. The failure of a test prints them. */
const circumstances = fc.record({
  leaders: fc.tuple(fc.nat(2), fc.nat(2), fc.nat(2)),
  /** Whether the next run is on a different computer. */
  losesResumeFile: fc.boolean(),
  /** Whether a failed apply has destroyed its instances, and a failed restart has left its daemon down. */
  destroys: fc.boolean(),
});

/** One form of a command. */
interface Form {
  readonly args: readonly string[];
  /** Prepares the cluster. Returns a check of the end state, which learns whether the next run knew of the first one. */
  readonly prepare: () => (knows: boolean) => void;
}

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

/** The agent that is stopped until a `boot`. */
const spare = () => cluster.machine("agents-0002");
const servers = () => cluster.machines.filter(({ manifest }) => manifest.kind === "group");
const running = () => [...cluster.machines, ...cluster.group.members].filter(({ power }) => power === "running");
const namesOf = (machines: readonly FakeMachine[]) => machines.map(({ hostname }) => hostname);

const verdicts = new Map<string, boolean>();

/** The scenarios share their certificates, and parsing them again would take most of the time. */
function verifies(certificate: string, authority: string): boolean {
  const verdict = verdicts.get(certificate + authority) ?? isSignedBy(certificate, authority);
  verdicts.set(certificate + authority, verdict);
  return verdict;
}

/** What must hold at every event. Returns the violations. */
function violationsAt(event: string): string[] {
  const { machines, secrets, group } = cluster;
  const ending = machines.filter(({ hostname }) => event.startsWith("replace") && event.split(" ").includes(hostname));
  const voting = (service: string) =>
    machines.filter((machine) => machine.runs(service) && !event.split(" ").includes(machine.hostname));
  const trusts = (client: FakeMachine, server: FakeMachine) =>
    verifies(secrets.filesOf(server).certificate, secrets.filesOf(client).authority);
  const withFiles = event.startsWith("restart") ? running() : [];
  return [
    ...VOTERS.filter((service) => voting(service).length < 2).map((service) => `${service} has no quorum`),
    ...ending.filter((machine) => VOTERS.some((service) => machine.runs(service))).map(() => "no handover"),
    ...ending.filter((machine) => machine.runs("mesos-agent") && machine.agent === "active").map(() => "no drain"),
    ...(group.members.filter(({ lifecycle }) => lifecycle === "InService").length < group.desired - 1 ? ["too few workers"] : []),
    ...namesOf(withFiles.filter((each) => !trusts(each, servers()[0]) || !trusts(servers()[0], each))).map(
      (name) => `${name} is locked out`,
    ),
  ].map((violation) => `${violation} at ${event}`);
}

type Circumstances = typeof circumstances extends fc.Arbitrary<infer Value> ? Value : never;

/** Runs a command with a fault at one event, and again if it fails. Returns the number of events in the first run. */
async function play(
  { args, prepare }: Form,
  world: Circumstances,
  fault?: (typeof FAULTS)[number],
  position = -1,
): Promise<number> {
  cluster.reset();
  const { secrets, group, terraform } = cluster;
  [...VOTERS, "marathon"].forEach((service, index) => (cluster.leaders[service] = servers()[world.leaders[index]].hostname));
  spare().power = "stopped";
  cluster.findImage("ami-1");
  const checkEnd = prepare();
  cluster.events = [];
  const violations: string[] = [];
  cluster.onPause = () => {
    spare().power = spare().power.replace("pending", "running");
    const before = new Set(group.members);
    group.advance();
    group.members.filter((member) => !before.has(member)).forEach((member) => secrets.fetch(member));
  };
  cluster.onEvent = (event) => {
    violations.push(...violationsAt(event));
    if (cluster.events.length - 1 !== position) {
      return;
    }
    if (fault === "boot") {
      const fixed = spare().power === "stopped" ? [Object.assign(spare(), { power: "pending" })] : [];
      [...fixed, group.launch("Pending:Wait")].forEach((machine) => secrets.fetch(machine));
    } else if (fault === "interruption") {
      cluster.interrupt();
    } else {
      cluster.machines
        .filter(({ hostname }) => world.destroys && event.startsWith("replace") && event.split(" ").includes(hostname))
        .forEach((machine) => Object.assign(machine, { instanceId: undefined, power: "terminated" }));
      cluster.machines
        .filter(({ hostname }) => world.destroys && event === `restart ${hostname}`)
        .forEach((machine) => secrets.failRestart(machine));
      throw new Error("injected");
    }
  };

  const first = await cluster.run(...args);
  const { length: count } = cluster.events;
  let last = first;
  // After its update steps have failed or finished, the command takes the same names as a new request, and says so.
  const knows = first.status === 0 || !(world.losesResumeFile || first.stderr.includes("naming a machine replaces it again"));
  if (first.status !== 0) {
    const [, state = ""] = first.stderr.split("This run leaves the cluster in this state:");
    const affected = cluster.machines.filter(
      ({ agent, stopped, power }) => power === "running" && (agent === "drained" || stopped.size > 0),
    );
    const isNamed = ({ hostname }: FakeMachine) => new RegExp(`${hostname}.*(drained|stopped|being replaced)`).test(state);
    violations.push(...namesOf(affected.filter((machine) => !isNamed(machine))).map((name) => `no word about ${name}`));
    if (world.losesResumeFile) {
      rmSync(cluster.resumeFile, { force: true });
    }
    last = await cluster.run(...args);
  }
  try {
    expect([violations, last.status]).toEqual([[], 0]);
    expect(fault === "boot" || fault === undefined ? first.status : 0).toBe(0);
    expect(
      namesOf(running().filter(({ agent, stopped, broken }) => agent !== "active" || stopped.size + broken.size > 0)),
    ).toEqual([]);
    expect([existsSync(cluster.resumeFile), secrets.drained.size]).toEqual([false, 0]);
    expect(terraform.applied.filter((address) => address.includes("migrate"))).toEqual([]);
    checkEnd(knows);
  } catch (error) {
    const scenario = `${fault} at event ${position} with ${JSON.stringify(world)}`;
    throw new Error(
      [scenario, cluster.events.join("; "), first.stderr, last.stdout + last.stderr, (error as Error).message].join("\n"),
      { cause: error },
    );
  }
  return count;
}

/** A short run gets each fault at each event. A long one repeats its kinds of events, and gets one fault at a sample of them. */
async function survivesEveryFault(form: Form): Promise<void> {
  const [[usual, offset]] = fc.sample(fc.tuple(circumstances, fc.nat(2)), 1);
  const count = await play(form, usual);
  expect(count).toBeGreaterThan(0);
  const positions = Array.from({ length: count }, (_, position) => position);
  const size = IS_LONG_RUN ? count : Math.min(count, SAMPLED_EVENTS);
  const [sample] = fc.sample(fc.subarray(positions, { minLength: size, maxLength: size }), { numRuns: 1, unbiased: true });
  const scenarios = sample.flatMap((position, index) =>
    (count <= SHORT_RUN ? FAULTS : [FAULTS[(index + offset) % FAULTS.length]]).map((fault) => ({ fault, position })),
  );
  for (const [index, world] of fc.sample(circumstances, scenarios.length).entries()) {
    await play(form, world, scenarios[index].fault, scenarios[index].position);
  }
}

describe("replace", () => {
  beforeAll(() => cluster.deploy(withWorkers({ image: undefined }, { agents: { size: 2 } })));

  /** Each named machine gets a new instance, and only one if the next run knows of the first. No other machine gets one. */
  function replaced(names: readonly string[]): (knows: boolean) => void {
    const before = cluster.machines.map(({ instanceId }) => instanceId);
    return (knows) => {
      expect(namesOf(cluster.machines.filter(({ instanceId }, index) => instanceId !== before[index]))).toEqual(names);
      expect(namesOf(cluster.machines.filter((machine) => machine.power !== "running" && machine !== spare()))).toEqual([]);
      expect(knows ? namesOf(cluster.machines.filter(({ launches }) => launches > 1)) : []).toEqual([]);
    };
  }

  test("of all outdated machines survives every fault", () =>
    survivesEveryFault({
      args: ["replace", "--yes"],
      prepare: () => {
        cluster.machines.forEach((machine) => (machine.image = "ami-0"));
        cluster.findImage("ami-2");
        const check = replaced(namesOf(cluster.machines));
        return () => {
          check(true);
          expect(cluster.group.members.map(({ version }) => version).filter((version) => version !== 2)).toEqual([]);
          expect(cluster.machines.filter(({ instanceId, updatedId }) => instanceId !== updatedId)).toEqual([]);
        };
      },
    }));

  test("of named machines survives every fault, and never runs the user's step", () => {
    const names = ["agents-0001", "node-1", "node-2"];
    return survivesEveryFault({
      args: ["replace", "--yes", ...names],
      prepare: () => {
        cluster.terraform.pending = [change("terraform_data.migrate_database", ["delete", "create"])];
        return replaced(names);
      },
    });
  });

  test("of a volume survives every fault", () =>
    survivesEveryFault({
      args: ["replace", "--yes", "node-1", "--volume", "zookeeper"],
      prepare: () => {
        const { volumeIds } = cluster.machine("node-1");
        const [before, check] = [{ ...volumeIds }, replaced(["node-1"])];
        return (knows) => {
          check(knows);
          expect(Object.keys(before).filter((name) => before[name] !== volumeIds[name])).toEqual(["zookeeper"]);
        };
      },
    }));

  test("of machines in a pool with scaling survives every fault", () => {
    const names = ["ip-10-0-1-1", "ip-10-0-1-2"];
    return survivesEveryFault({
      args: ["replace", "--yes", ...names],
      prepare: () => {
        const check = replaced([]);
        return (knows) => {
          check(knows);
          const serving = namesOf(cluster.group.members.filter(({ lifecycle }) => lifecycle === "InService"));
          expect([serving.length >= 3, serving.filter((name) => names.includes(name))]).toEqual([true, []]);
          expect(cluster.events.filter((event) => event.startsWith("terminate"))).toEqual(
            names.map((name) => `terminate ${name}`),
          );
        };
      },
    });
  });
});

describe("in a closed cluster", () => {
  const generated: Record<string, string> = {};

  beforeAll(async () => {
    const stacks: TerraformStack[] = [];
    cluster.deploy((stack) => {
      stacks.push(stack);
      const options = { access: MachineAccess.ssh(), image: MachineImage.ami("ami-1") };
      const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...options });
      const security = ClusterSecurity.closed({ parameters: "/c" });
      const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security });
      addWorkers(masters, { scaling: AgentScaling.between(1, 5) });
      new MesosAgentPool(stack, "Agents", { masters, size: 2, ...options });
    });
    await generateSecrets(stacks[0], generated);
  });

  /** The machines whose files are not the stored ones. */
  const stale = () =>
    namesOf(
      [...running(), spare()].filter((each) => each.power !== "stopped" && cluster.secrets.report(each).services.length > 0),
    );

  function boot(): ReadonlyMap<string, string> {
    Object.entries(generated).forEach(([name, value]) => cluster.secrets.parameters.set(name, value));
    running().forEach((machine) => cluster.secrets.fetch(machine));
    cluster.withoutCheckpoints = ["batch"];
    return new Map(cluster.secrets.parameters);
  }

  test("create-secrets survives every fault", () =>
    survivesEveryFault({
      args: ["create-secrets"],
      prepare: () => () => {
        const { parameters } = cluster.secrets;
        const certificates = [...parameters].filter(([name]) => name.endsWith("/certificate"));
        expect(certificates.filter(([, value]) => isSignedBy(value, String(parameters.get(AUTHORITY))))).toHaveLength(9);
        expect(cluster.events).toHaveLength(parameters.size);
      },
    }));

  test("rotate of a changed secret survives every fault", () =>
    survivesEveryFault({
      args: ["rotate", "--yes"],
      prepare: () => {
        const before = boot();
        cluster.secrets.parameters.set(AUTHORITY, `${before.get(AUTHORITY)}\n`);
        return () => expect(stale()).toEqual([]);
      },
    }));

  test("rotate --certificates survives every fault", () =>
    survivesEveryFault({
      args: ["rotate", "--yes", "--certificates"],
      prepare: () => {
        const before = boot();
        return () => {
          const kept = [...before].filter(
            ([name, value]) => name.endsWith("/certificate") && cluster.secrets.parameters.get(name) === value,
          );
          expect([stale(), kept]).toEqual([[], []]);
        };
      },
    }));

  test("rotate --authority survives every fault", () =>
    survivesEveryFault({
      args: ["rotate", "--yes", "--authority"],
      prepare: () => {
        const before = boot();
        return () => {
          const { parameters } = cluster.secrets;
          const trusted = certificatesIn(String(parameters.get(AUTHORITY)));
          expect([stale(), violationsAt("restart"), trusted.length]).toEqual([[], [], 1]);
          expect(trusted).not.toEqual(certificatesIn(String(before.get(AUTHORITY))));
          expect([...parameters.keys()].sort()).toEqual([...before.keys()].sort());
        };
      },
    }));
});
