import { spawn } from "child_process";
import { once } from "events";
import { writeFileSync } from "fs";
import { join } from "path";
import { Instance } from "@cdktf/provider-aws/lib/instance";
import { App, TerraformVariable, Token } from "cdktf";
import { Duration, MachineAccess } from "../../../lib";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { change, tainted } from "../../fakes/operations/fake-terraform";
import { newStack } from "../../support/cluster";
import { deployed } from "../deployed-stack";

const HOUR = 3600_000;
const BACKUP = { backup: { interval: Duration.hours(6) } };

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

/** The problems, except for the missing backup. */
async function problems(...args: string[]): Promise<string[]> {
  const { problems: all } = await cluster.status(...args);
  return all
    .filter(({ what }) => what !== "no scheduled backup")
    .map(({ severity, subject, what, next }) => `${severity}: ${subject}: ${what} => ${next}`);
}

test("answers with the first master stopped, and prints the command that starts it", async () => {
  cluster.deploy(deployed());
  const first = Object.assign(cluster.machine("node-1"), { power: "stopped" });
  const { healthy, quorums, agents } = await cluster.status();
  expect({ healthy, agents }).toEqual({ healthy: false, agents: { active: 4, expected: 4 } });
  expect(quorums.map(({ leader, voting, mayFail }) => [leader, voting, mayFail])).toEqual([
    ["node-2", 2, 0],
    ["node-2", 2, 0],
  ]);
  expect(await problems()).toEqual([
    `failed: node-1: the instance is stopped => aws ec2 start-instances --instance-ids ${first.instanceId} --region eu-west-1`,
  ]);
  expect(cluster.requests).not.toContain("run on node-1");
});

test("counts the vote of a member that only the other members can reach", async () => {
  cluster.deploy(deployed());
  cluster.machine("node-1").isReachable = false;
  expect((await cluster.status()).quorums).toMatchObject([
    { leader: "node-1", mayFail: 1 },
    { leader: "node-1", mayFail: 1 },
  ]);
  expect(await problems()).toEqual([
    `failed: node-1: cannot be reached: Connection timed out => ssh ubuntu@${cluster.machine("node-1").address}, and there: systemctl --failed; if the machine is broken: npx --no-install mesos-constructs replace node-1`,
  ]);
});

test("names the next command for agents, applications, disks, certificates, backups, changes, and images", async () => {
  cluster.deploy(deployed({ ...BACKUP, image: undefined }));
  const [first, , third] = cluster.machines.filter(({ manifest }) => manifest.kind === "pool");
  for (const { manifest } of cluster.machines) {
    cluster.terraform.lookups.set(manifest.operations.newInstance?.ami?.slice(2, -4) ?? "", {
      id: manifest.kind === "pool" ? "ami-2" : "ami-1",
    });
  }
  first.agent = "drained";
  third.workDirPercent = 97;
  const node = Object.assign(cluster.machine("node-3"), {
    diskPercent: 85,
    certificateExpires: new Date(Date.now() + 20 * 24 * HOUR),
  });
  cluster.unhealthyApplications = ["/web"];
  cluster.snapshot = new Date(Date.now() - 9 * HOUR);
  cluster.terraform.pendingChanges = [change("aws_vpc.main", ["update"])];
  expect(await problems()).toEqual([
    expect.stringMatching(
      `^failed: agents-0003: workDir is at least 95% full => .*ssh ubuntu@${third.address}, and there: df -h$`,
    ),
    expect.stringMatching(
      /^failed: agents-0001: the agent is drained => if .* interrupted, run it again; .* drain --undo agents-0001$/,
    ),
    expect.stringMatching(/^failed: application \/web: 1 of 2 instances are healthy => npx .* logs \/web$/),
    `warning: node-3: / is at least 80% full => ssh ubuntu@${node.address}, and there: sudo du -axh -d 3 / | sort -h | tail`,
    expect.stringMatching(
      /^warning: node-3: the certificate of \/etc\/certificate.pem expires on 20.* => npx --no-install mesos-constructs rotate$/,
    ),
    "warning: stack mesos: 1 pending change: update aws_vpc.main => cdktn deploy mesos",
    "warning: agents-0001..agents-0004: outdated: image ami-1 -> ami-2 => npx --no-install mesos-constructs replace",
    "warning: node-1, node-2, node-3: no snapshot of the last 8 hours => aws dlm get-lifecycle-policies --region eu-west-1",
  ]);
});

test.each(["Name", "mesos-constructs:backup"])("counts no snapshot with only the tag %s as a backup", async (tag) => {
  cluster.deploy(deployed(BACKUP));
  Object.assign(cluster, { snapshot: new Date(), snapshotTags: [tag] });
  expect(await problems()).toEqual([
    expect.stringMatching(/^warning: node-1, node-2, node-3: the snapshots .* lack the tags .* => allow ec2:CreateTags/),
  ]);
});

test("reads the root disks of the ten agents with the fullest workDir", async () => {
  cluster.deploy(deployed({ agents: { size: 11 } }));
  Object.assign(cluster.machine("agents-0011"), { workDirPercent: 30, diskPercent: 96 });
  cluster.machine("agents-0002").isReachable = false;
  expect(await problems()).toEqual([
    expect.stringMatching(/^failed: agents-0011: \/ is at least 95% full => ssh .* sudo du /),
    expect.stringMatching(/^warning: agents-0002: its disks and services were not checked: Connection timed out => ssh /),
  ]);
  expect(cluster.requests).not.toContain("run on agents-0010");
});

test("needs the same requests and one screen for 1,000 agents, half of them broken", async () => {
  const measure = async (size: number) => {
    cluster.deploy(deployed({ agents: { size } }));
    cluster.machines
      .filter(({ manifest }, index) => manifest.kind === "pool" && index % 2 === 0)
      .forEach(({ broken }) => broken.add("mesos-agent"));
    const { stdout } = await cluster.project.run("status");
    return { stdout, requests: [...cluster.requests].sort() };
  };
  const [small, large] = [await measure(20), await measure(1000)];
  expect(large.requests).toEqual(small.requests);
  expect(large.stdout).toMatch(/^Agents +500 of 1000 active$/m);
  expect(large.stdout).toMatch(/, and 495 more: the agent is not registered$/m);
  expect(large.stdout.split("\n").length).toBeLessThanOrEqual(25);
});

test("waits until the cluster is healthy, or until the timeout", async () => {
  cluster.deploy(deployed());
  cluster.machine("node-2").broken.add("zookeeper");
  [cluster.machine("node-2"), cluster.machine("node-3")].forEach((machine) => machine.broken.add("marathon"));
  expect((await cluster.status("--wait", "--timeout", "0")).healthy).toBe(false);
  let reads = 0;
  cluster.terraform.beforeCommand = ({ args }) =>
    void (args[0] === "state" && ++reads === 2 && cluster.machines.forEach((each) => each.broken.clear()));
  expect(await cluster.project.run("status", "--wait")).toMatchObject({ status: 0, stderr: "waiting for node-2, node-3\n" });
});

test("advises a parallelism for the deployment of large batches", async () => {
  cluster.deploy(deployed({ agents: { size: 12, batchSize: 12 } }));
  cluster.terraform.pendingChanges = [change("aws_vpc.main", ["update"])];
  expect((await cluster.run("status")).stdout).toContain("\n  cdktn deploy mesos --terraform-parallelism=12\n");
});

test("counts a failed step as pending", async () => {
  cluster.deploy(deployed());
  const { step } = cluster.machine("node-2");
  cluster.terraform.pendingChanges = [tainted(step)];
  expect((await cluster.status()).pendingChanges).toEqual([`replace ${step}`]);
});

test("does not claim that nothing is pending while an instance is terminated", async () => {
  cluster.deploy(deployed());
  cluster.machine("node-2").power = "terminated";
  expect((await cluster.run("status")).stdout).toContain("Pending changes: unknown");
});

test("uses the port and the quorum that the masters run with", async () => {
  cluster.deploy(deployed({ masters: { quorum: 3, port: 6060 } }));
  for (const machine of cluster.machines) {
    machine.checks = JSON.parse(JSON.stringify(machine.checks).replaceAll(":6060", ":5050").replace('"quorum":3', '"quorum":2'));
  }
  expect(await cluster.status()).toMatchObject({ healthy: true, quorums: [{ mayFail: 1 }, { mayFail: 1 }] });
});

test("still shows the health if Terraform cannot plan", async () => {
  cluster.deploy(deployed());
  cluster.terraform.beforeCommand = ({ args }) =>
    args[0] === "plan" ? Promise.reject(new Error("Error: No value for required variable")) : undefined;
  expect(await problems()).toEqual([
    expect.stringMatching(/^warning: stack mesos: not checked: .* => set the stack's variables as TF_VAR_name$/),
  ]);
});

describe("a plan that does not end", () => {
  const hang = () => (cluster.terraform.beforeCommand = ({ args }) => (args[0] === "plan" ? new Promise(() => {}) : undefined));

  test("does not delay the health", async () => {
    cluster.deploy(deployed());
    hang();
    const { program, folder: cwd, environment: env } = cluster.project;
    const child = spawn(process.execPath, [program, "status", "--plan-timeout", "3600"], { cwd, env });
    const [first] = await once(child.stdout, "data");
    child.kill();
    await once(child, "close");
    expect(String(first)).toMatch(/^Machine [^]*\nThe cluster is healthy\.\n$/);
  });

  test("is killed at its limit, which leaves the pending changes unknown and the exit status unchanged", async () => {
    cluster.deploy(deployed());
    hang();
    const { status, stdout } = await cluster.project.run("status", "--plan-timeout", "0.1");
    expect({ status, end: stdout.split("The cluster is healthy.\n")[1] }).toEqual({
      status: 0,
      end: `
Pending changes: unknown
warning: stack mesos: not checked for pending changes and outdated machines: its plan has not finished after 0.1 seconds
  npx --no-install mesos-constructs status --plan-timeout 1800
`,
    });
  });

  test("does not delay the error if no machine answers", async () => {
    cluster.deploy(deployed());
    hang();
    cluster.machines.forEach((machine) => (machine.isReachable = false));
    expect((await cluster.project.run("status", "--plan-timeout", "3600")).status).toBe(1);
  });
});

test.each([
  { size: 4, args: ["--plan-timeout", "0"], plans: [], pendingChanges: undefined },
  { size: 60, args: [], plans: ["after the agents have answered"], pendingChanges: [] },
])("with $size agents and $args, plans $plans", async ({ size, args, ...expected }) => {
  cluster.deploy(deployed({ agents: { size } }));
  const plans: string[] = [];
  cluster.terraform.beforeCommand = ({ args: [command] }) => {
    if (command === "plan") {
      plans.push(cluster.requests.includes("run on agents-0001") ? "after the agents have answered" : "early");
    }
  };
  const { pendingChanges } = JSON.parse((await cluster.run("status", "--json", ...args)).stdout);
  expect({ plans, pendingChanges }).toEqual(expected);
});

test("reports agents without access from the masters, with their pending configuration", async () => {
  cluster.deploy(deployed({ agents: { access: undefined, size: 1 } }));
  expect((await cluster.status()).agents).toEqual({ active: 1, expected: 1 });
  expect(await problems()).toEqual([
    `warning: agents-0001: outdated: configuration => terraform -chdir=cdktf.out/stacks/mesos apply -replace='${cluster.machine("agents-0001").instance}'`,
  ]);
});

test("finds the masters of agents in a different stack", async () => {
  cluster.deploy(deployed({ agentsIn: (stack) => newStack("workers", App.of(stack)) }));
  cluster.machine("agents-0002").agent = "inactive";
  expect(await problems("workers")).toEqual([
    expect.stringMatching(/^failed: agents-0002: the agent is inactive => ssh .* replace agents-0002 --stack workers$/),
  ]);
});

describe("access", () => {
  test("uses Systems Manager with the profile of the access", async () => {
    cluster.deploy(deployed({ access: MachineAccess.systemsManager({ profile: "operator" }) }));
    expect((await cluster.status()).healthy).toBe(true);
    expect(cluster.requests).toEqual(expect.arrayContaining(["aws send-command as operator", "aws describe-instances"]));
  });

  test("calls a machine busy whose agent has accepted the command", async () => {
    cluster.deploy(deployed({ nodes: 1, access: MachineAccess.systemsManager() }));
    const { folder, environment } = cluster.project;
    // The time limit of a report ends when the file exists.
    const [preload, expired] = ["timers.js", "expired"].map((name) => join(folder, name));
    writeFileSync(
      preload,
      `const original = setTimeout;
      const whenExpired = (run) => {
        const timer = setInterval(() => require("fs").existsSync(${JSON.stringify(expired)}) && (clearInterval(timer), run()), 100);
        return timer;
      };
      globalThis.setTimeout = (run, ms, ...rest) => (ms === 60_000 ? whenExpired(run) : original(run, ms, ...rest));`,
    );
    let polls = 0;
    cluster.awsOutput = (args) => {
      const isPoll = args.includes("get-command-invocation");
      if (isPoll && ++polls === 2) {
        writeFileSync(expired, "");
      }
      return isPoll ? "InProgress" : undefined;
    };
    environment.NODE_OPTIONS = `--require ${preload}`;
    const found = await problems().finally(() => delete environment.NODE_OPTIONS);
    expect(found).toContainEqual(expect.stringMatching(/^failed: node-1: is busy: its SSM agent answers, .* status --wait$/));
  });

  test("shows the error of a script, without the lines that Systems Manager adds", async () => {
    cluster.deploy(deployed({ access: MachineAccess.systemsManager() }));
    cluster.runProgram = () => Promise.reject(new Error("mesos-constructs: access denied"));
    const found = await problems().finally(() => (cluster.runProgram = undefined));
    expect(found[0]).toMatch(/^failed: Masters on mesos\/Node: no answer: access denied => /);
  });

  test("uses the user, keys, and bastion of SSH, with references from the state", async () => {
    cluster.deploy((stack) => {
      const host = new Instance(stack, "bastion", {}).publicIp;
      const bastion = { host, user: "jump", port: 2222, hostKey: "ssh-ed25519 AAAAbastion" };
      const hostKeys = { "node-1": "ssh-ed25519 AAAAnode comment" };
      deployed({
        access: MachineAccess.ssh({
          strictHostKeyChecking: false,
          user: "operator",
          privateKeyPath: "~/100% key",
          hostKeys,
          bastion,
        }),
      })(stack);
    });
    cluster.terraform.state.set("aws_instance.bastion", { public_ip: "192.0.2.1" });
    await cluster.status();
    const key = [`IdentityFile "${cluster.project.folder}/100%% key"`, "IdentitiesOnly yes"];
    const known = (text: string) => [
      `* ssh-ed25519 ${text}`,
      `@cert-authority * ssh-ed25519 ${text}`,
      "StrictHostKeyChecking yes",
    ];
    expect(cluster.sshConfigurations.get("node-1")?.split("Host *")[0].trim().split("\n")).toEqual([
      ...[
        "Host machine",
        `HostName "${cluster.machine("node-1").address}"`,
        'User "operator"',
        "Port 22",
        ...known("AAAAnode"),
        ...key,
      ],
      ...[
        "ProxyJump bastion",
        "Host bastion",
        'HostName "192.0.2.1"',
        'User "jump"',
        "Port 2222",
        ...known("AAAAbastion"),
        ...key,
      ],
    ]);
  });

  test("asks Terraform for the values of variables", async () => {
    cluster.deploy((stack) =>
      deployed({
        access: MachineAccess.ssh({
          strictHostKeyChecking: false,
          user: Token.asString(new TerraformVariable(stack, "user", {}).value),
        }),
      })(stack),
    );
    const asked: string[] = [];
    cluster.terraform.beforeCommand = ({ args, input }) => void (args[0] === "console" && asked.push(input));
    expect((await cluster.project.run("status")).stderr).toContain("are known only after apply; deploy the stack first");
    expect(asked).toEqual([expect.stringMatching(/jsonencode\(.* in local\.\w+\.mesosConstructsNodes\.operations /)]);
  });
});

describe("errors", () => {
  const error = async (...args: string[]) => {
    const { status, stdout, stderr } = await cluster.project.run("status", ...args);
    expect([status, stdout]).toEqual([1, ""]);
    return stderr;
  };

  test("without synthesis", async () => {
    expect(await error("--output", "other")).toContain("other/manifest.json does not exist; run cdktn synth");
  });

  test("without a state", async () => {
    cluster.deploy(deployed());
    cluster.machines = [];
    expect(await error()).toContain("the state of mesos has no machines; deploy the stack");
  });

  test("with a terraform init that fails, which it announces and tries again", async () => {
    cluster.deploy(deployed());
    cluster.terraform.beforeCommand = ({ args }) =>
      Promise.reject(new Error(args[0] === "init" ? "Error: no backend" : 'Error: please run "terraform init"'));
    const announced = /^running terraform -chdir=\S+ init, which can download providers\n.* init failed: Error: no backend; /;
    expect([await error(), await error()]).toEqual(Array(2).fill(expect.stringMatching(announced)));
  });

  test("without access", async () => {
    cluster.deploy(deployed({ access: undefined }));
    expect(await error()).toContain("the machines of mesos have no `access`; remove DefaultSetting.ACCESS from `ignoreDefaults`");
  });

  test("without a connection to any machine", async () => {
    cluster.deploy(deployed());
    cluster.machines.forEach((machine) => (machine.isReachable = false));
    expect(await error("--json")).toMatch(
      /cannot reach any machine, such as node-\d: Connection timed out; make this work: ssh ubuntu@10/,
    );
  });
});
