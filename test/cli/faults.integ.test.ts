import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { certificatesIn, isSignedBy } from "../../cli/secrets/certificates";
import {
  AgentScaling,
  ClusterSecurity,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosRoleWeight,
  ZooKeeperEnsemble,
} from "../../lib";
import { objectUrl } from "../../lib/contracts/software/lock-file";
import { WORK_FOLDER } from "../../lib/contracts/software/rejected-stacks";
import { DriftingCluster, settingsState } from "../fakes/operations/drifting-cluster";
import { encodeReport, FakeCluster } from "../fakes/operations/fake-cluster";
import { change } from "../fakes/operations/fake-terraform";
import { generateSecrets } from "../support/aws/generate-secrets";
import { newNetwork } from "../support/cluster";
import { failEachRead } from "../support/faults/failing-reads";
import {
  CommandVariant,
  needsConfirmation,
  SPARE_AGENT,
  survivesFailingReads,
  survivesFaultsAtEvents,
} from "../support/faults/fault-scenarios";
import { namesOf, violationsAt } from "../support/faults/invariants";
import { IS_LONG_RUN } from "../support/long-run";
import { addWorkers, MACHINES, withWorkers } from "./deployed-stack";
import { addMachine, download, HOST, sha256 } from "./software/vendor-stack";

const AUTHORITY = "/c/tls/authority";

jest.setTimeout(IS_LONG_RUN ? 3_600_000 : 300_000);

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

/** Tests each form of a command with faults at its changes, and at its reads. `invariants.ts` has what must hold for all. */
function surviveFaults(forms: Readonly<Record<string, CommandVariant>>): void {
  describe.each(Object.entries(forms))("%s", (_, variant) => {
    if (variant.isInSimulation !== true) {
      test("survives a fault at every change", () => survivesFaultsAtEvents(cluster, variant));
    }
    test("survives a fault at every read", () => survivesFailingReads(cluster, variant));
    if (variant.args.includes("--yes")) {
      test("changes nothing without a terminal and --yes", () => needsConfirmation(cluster, variant));
    }
  });
}

describe("in an open cluster", () => {
  beforeAll(() => cluster.deploy(withWorkers({ image: undefined }, { agents: { size: 2 } })));

  /** Each named machine gets a new instance, and only one if the next run knows of the first. No other machine gets one. */
  function replaced(names: readonly string[]): (knows: boolean) => void {
    const before = cluster.machines.map(({ instanceId }) => instanceId);
    return (knows) => {
      expect(namesOf(cluster.machines.filter(({ instanceId }, index) => instanceId !== before[index]))).toEqual(names);
      expect(namesOf(cluster.machines.filter(({ power, hostname }) => power !== "running" && hostname !== SPARE_AGENT))).toEqual(
        [],
      );
      expect(knows ? namesOf(cluster.machines.filter(({ replacementCount }) => replacementCount > 1)) : []).toEqual([]);
    };
  }

  const NAMED = ["agents-0001", "node-1", "node-2"];
  const WORKERS = ["ip-10-0-1-1", "ip-10-0-1-2"];

  surviveFaults({
    "replace of all outdated machines": {
      args: ["replace", "--yes"],
      prepare: () => {
        cluster.machines.forEach((machine) => (machine.image = "ami-0"));
        cluster.findImage("ami-2");
        const check = replaced(namesOf(cluster.machines));
        return () => {
          check(true);
          expect(cluster.group.members.map(({ version }) => version).filter((version) => version !== 2)).toEqual([]);
          expect(cluster.machines.filter(({ instanceId, updatedInstanceId }) => instanceId !== updatedInstanceId)).toEqual([]);
        };
      },
    },
    "replace of named machines, which never runs the user's step,": {
      args: ["replace", "--yes", ...NAMED],
      prepare: () => {
        cluster.terraform.pendingChanges = [change("terraform_data.migrate_database", ["delete", "create"])];
        return replaced(NAMED);
      },
    },
    "replace of a volume": {
      args: ["replace", "--yes", "node-1", "--volume", "zookeeper"],
      isInSimulation: true,
      prepare: () => {
        const { volumeIds } = cluster.machine("node-1");
        const [before, check] = [{ ...volumeIds }, replaced(["node-1"])];
        return (knows) => {
          check(knows);
          expect(Object.keys(before).filter((name) => before[name] !== volumeIds[name])).toEqual(["zookeeper"]);
        };
      },
    },
    "replace of machines in a pool with scaling": {
      args: ["replace", "--yes", ...WORKERS],
      prepare: () => {
        const check = replaced([]);
        return (knows) => {
          check(knows);
          const serving = namesOf(cluster.group.members.filter(({ lifecycle }) => lifecycle === "InService"));
          expect({ hasEnoughWorkers: serving.length >= 3, oldWorkers: serving.filter((name) => WORKERS.includes(name)) }).toEqual(
            { hasEnoughWorkers: true, oldWorkers: [] },
          );
          expect(cluster.events.filter((event) => event.startsWith("terminate"))).toEqual(
            WORKERS.map((name) => `terminate ${name}`),
          );
        };
      },
    },
  });
});

describe("on patch day", () => {
  beforeAll(() => cluster.deploy(withWorkers({}, { agents: { size: 3 } })));

  const FIXED = ["agents-0001", "agents-0003", "node-1", "node-2", "node-3"];
  const withEvent = (verb: string) =>
    cluster.events.flatMap((event) => (event.startsWith(verb) ? event.split(" ").slice(-1) : []));

  /** The machines are patched, and no reboot or restart has only begun. */
  function expectPatched(): void {
    const pending = cluster.machines.filter(
      ({ patches: { reboot, services, updates, runs } }) =>
        reboot !== null || services.length + updates + Object.values(runs).filter(({ stage }) => stage === "begun").length > 0,
    );
    expect(namesOf(pending)).toEqual([]);
  }

  surviveFaults({
    drain: {
      args: ["drain", "--yes", "agents-0001", "agents-0003"],
      isInSimulation: true,
      drained: ["agents-0001", "agents-0003"],
      prepare: () => () =>
        expect(namesOf(cluster.machines.filter(({ isDrainedByOperator }) => isDrainedByOperator))).toEqual([
          "agents-0001",
          "agents-0003",
        ]),
    },
    "drain --undo": {
      args: ["drain", "--undo", "--yes", "agents-0001"],
      isInSimulation: true,
      prepare: () => {
        Object.assign(cluster.machine("agents-0001"), { agent: "drained", isDrainedByOperator: true });
        return () => expect(cluster.machine("agents-0001").isDrainedByOperator).toBe(false);
      },
    },
    "restart of voters": {
      args: ["restart", "--yes", "zookeeper"],
      isInSimulation: true,
      prepare: () => {
        FIXED.slice(2).forEach((name) => (cluster.machine(name).patches.services = ["zookeeper"]));
        return expectPatched;
      },
    },
    "restart that ends tasks": {
      args: ["restart", "--yes", "mesos-agent", ...FIXED.slice(0, 2)],
      isInSimulation: true,
      prepare: () => {
        cluster.withoutCheckpoints = ["batch"];
        FIXED.slice(0, 2).forEach((name) => (cluster.machine(name).patches.services = ["mesos-agent"]));
        return expectPatched;
      },
    },
    "reboot of named machines": {
      args: ["reboot", "--yes", "node-1", "agents-0001"],
      isInSimulation: true,
      prepare: () => () => expect(withEvent("reboot")).toEqual(["node-1", "agents-0001"]),
    },
    "reboot --upgrade": {
      args: ["reboot", "--upgrade", "--yes"],
      isInSimulation: true,
      prepare: () => {
        FIXED.forEach((name) => (cluster.machine(name).patches.updates = 3));
        return () => {
          expectPatched();
          expect(withEvent("reboot").sort()).toEqual(FIXED);
        };
      },
    },
  });
});

describe("in a cluster with drift", () => {
  let state: ReadonlyMap<string, object>;

  beforeAll(() => {
    const deployed = cluster.deploy((stack) => {
      withWorkers({ scaling: AgentScaling.between(1, 5) }, { agents: { size: 2 } })(stack);
      new MesosRoleWeight(stack, "Weight", { masters: stack.node.findChild("Masters") as MesosMasters, role: "dev", weight: 2 });
    });
    state = settingsState(deployed, cluster);
  });
  afterAll(() => (cluster.onScript = undefined));

  const RESTARTS = {
    "node-1": "zookeeper",
    "node-2": "mesos-master",
    "agents-0001": "docker",
    [SPARE_AGENT]: "mesos-agent",
    "ip-10-0-1-1": "mesos-agent",
  };

  surviveFaults({
    "drift --repair": {
      args: ["drift", "--repair", "--yes"],
      prepare: () => {
        // A stopped machine cannot be compared, so the command could never succeed.
        cluster.machine(SPARE_AGENT).power = "running";
        cluster.withoutCheckpoints = ["batch"];
        const world = new DriftingCluster(cluster).deploy(state);
        for (const [hostname, service] of Object.entries(RESTARTS)) {
          world.drift.set(hostname, {
            differences: [{ kind: "file", name: "/etc/flag", changes: ["edited"], restarts: [service] }],
          });
        }
        const { onScript } = cluster;
        const undrained: string[] = [];
        cluster.onScript = (machine, script) => {
          const restarts = /^repair$/m.test(script) && world.drift.get(machine.hostname)?.differences?.length === 1;
          undrained.push(
            ...(restarts && machine.manifest.kind === "pool" && machine.agent === "active" ? [machine.hostname] : []),
          );
          return onScript?.(machine, script);
        };
        let changes: object = { 0: ["7 -> 2"] };
        world.onProgram = async (script) => {
          if (script.startsWith("exec > ")) {
            await cluster.recordEvent("set the weight");
            changes = {};
          }
          return encodeReport({ changes: script.includes('"kind":"weight"') ? changes : {}, errors: {}, unmanaged: [] });
        };
        return () => {
          const left = [...world.drift].filter(([, { differences = [] }]) => differences.length > 0);
          expect({ left, changes, undrained }).toEqual({ left: [], changes: {}, undrained: [] });
        };
      },
    },
  });
});

describe("in a hardened cluster", () => {
  const generated: Record<string, string> = {};

  beforeAll(async () => {
    const deployed = cluster.deploy((stack) => {
      const zooKeeper = new ZooKeeperEnsemble(stack, "Zk", { network: newNetwork(stack), ...MACHINES });
      const security = ClusterSecurity.closed({ parameters: "/c" });
      const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security });
      new MarathonService(stack, "Marathon", { masters });
      addWorkers(masters, { scaling: AgentScaling.between(1, 5) });
      new MesosAgentPool(stack, "Agents", { masters, size: 2, ...MACHINES });
    });
    await generateSecrets(deployed, generated);
  });

  /** The machines whose files are not the stored ones. */
  const stale = () =>
    namesOf(cluster.all.filter((each) => each.power !== "stopped" && cluster.secrets.report(each).services.length > 0));

  function boot(): ReadonlyMap<string, string> {
    Object.entries(generated).forEach(([name, value]) => cluster.secrets.parameters.set(name, value));
    cluster.all.filter(({ power }) => power === "running").forEach((machine) => cluster.secrets.installSecrets(machine));
    cluster.withoutCheckpoints = ["batch"];
    return new Map(cluster.secrets.parameters);
  }

  function expectSignedCertificates(): void {
    const { parameters } = cluster.secrets;
    const certificates = [...parameters].filter(([name]) => name.endsWith("/certificate"));
    expect(certificates.filter(([, value]) => isSignedBy(value, String(parameters.get(AUTHORITY))))).toHaveLength(13);
  }

  surviveFaults({
    "create-secrets": {
      args: ["create-secrets", "--new-authority"],
      prepare: () => () => {
        expectSignedCertificates();
        expect(cluster.events).toHaveLength(cluster.secrets.parameters.size);
      },
    },
    "create-secrets for a new agent": {
      args: ["create-secrets"],
      prepare: () => {
        const existing = Object.entries(generated).filter(([name]) => !name.includes(SPARE_AGENT));
        existing.forEach(([name, value]) => cluster.secrets.parameters.set(name, value));
        return () => {
          expectSignedCertificates();
          expect(existing.filter(([name, value]) => cluster.secrets.parameters.get(name) !== value)).toEqual([]);
        };
      },
    },
    "rotate of a changed secret": {
      args: ["rotate", "--yes"],
      prepare: () => {
        const before = boot();
        cluster.secrets.parameters.set(AUTHORITY, `${before.get(AUTHORITY)}\n`);
        return () => expect(stale()).toEqual([]);
      },
    },
    "rotate --certificates": {
      args: ["rotate", "--yes", "--certificates"],
      prepare: () => {
        const before = boot();
        return () => {
          const kept = [...before].filter(
            ([name, value]) => name.endsWith("/certificate") && cluster.secrets.parameters.get(name) === value,
          );
          expect({ stale: stale(), kept }).toEqual({ stale: [], kept: [] });
        };
      },
    },
    "rotate --authority": {
      args: ["rotate", "--yes", "--authority"],
      prepare: () => {
        const before = boot();
        return () => {
          const { parameters } = cluster.secrets;
          const trusted = certificatesIn(String(parameters.get(AUTHORITY)));
          expect({ stale: stale(), violations: violationsAt(cluster, "restart"), trustedCount: trusted.length }).toEqual({
            stale: [],
            violations: [],
            trustedCount: 1,
          });
          expect(trusted).not.toEqual(certificatesIn(String(before.get(AUTHORITY))));
          expect([...parameters.keys()].sort()).toEqual([...before.keys()].sort());
        };
      },
    },
  });
});

test("mirror locks only what the bucket has, whichever call fails", async () => {
  const { project, programs } = cluster;
  const bucket = join(project.folder, "bucket");
  const [old, added] = ["old", "new"].map((file) => ({ file, sha256: sha256(file) }));
  const stored = () => [old, added].filter((file) => existsSync(objectUrl(bucket, file)));
  const locked = () => Object.values(project.lock.entries).flatMap((files = []) => files.map(({ file }) => file));
  programs.curl = ({ args }) => {
    const value = (flag: string) => args[args.indexOf(flag) + 1];
    writeFileSync(value("--output"), /(\w+)"$/m.exec(readFileSync(value("--config"), "utf8"))?.[1] ?? "");
    return "200";
  };
  const deploy = (...names: string[]) => {
    cluster.deploy((stack) => addMachine(stack, { downloads: names.map((name) => download(`https://${HOST}/${name}`, name)) }));
    cluster.awsOutput = (args) => {
      if (args[1] === "cp") {
        cpSync(String(args.at(-2)), bucket, { recursive: true });
      }
      return args[0] === "s3api" ? JSON.stringify(stored().map((file) => objectUrl("mesos", file))) : undefined;
    };
  };
  const args = ["mirror", "s3://software/mesos"];
  deploy("old");
  await cluster.run(...args);
  const before = readFileSync(project.lockFile);
  deploy("old", "new");
  await failEachRead(cluster, async (read) => {
    writeFileSync(project.lockFile, before);
    [objectUrl(bucket, added), join(project.folder, "cdktf.out", WORK_FOLDER)].forEach((path) =>
      rmSync(path, { recursive: true, force: true }),
    );
    const first = await read.run(...args);
    expect(stored().map(({ file }) => file)).toEqual(expect.arrayContaining(locked()));
    expect(locked()).toContain("old");
    const last = first.status === 0 ? first : await cluster.run(...args);
    expect({ status: last.status, locked: locked().sort(), stored: stored() }).toEqual({
      status: 0,
      locked: ["new", "old"],
      stored: [old, added],
    });
  });
});
