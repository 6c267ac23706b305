import { writeFileSync } from "fs";
import { join } from "path";
import { TerraformVariable } from "cdktf";
import { Duration, MachineAccess, ZooKeeperEnsemble } from "../../../lib";
import { BACKUP_TAG } from "../../../lib/contracts/stack/backup-tag";
import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { newNetwork } from "../../support/cluster";
import { deployed, MACHINES, withWorkers } from "../deployed-stack";

const HOSTS = ["zk-1", "zk-2", "zk-3"];

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
});
afterAll(() => cluster.stop());

/** Returns the error of a command that fails without changes. */
async function refusal(...args: string[]): Promise<string> {
  const { status, stderr } = await cluster.project.run(...args);
  expect([status, cluster.events]).toEqual([1, []]);
  return stderr.trim().replace(/^[^]*mesos-constructs: /, "");
}

function deployEnsemble(snapshotIds?: Record<string, string>): void {
  const machines = {
    ...MACHINES,
    hostnamePrefix: "zk",
  };
  cluster.deploy(
    (stack) =>
      new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), ...machines, dataVolume: { snapshotIds } }),
  );
}

describe("during a restore", () => {
  const snapshotIds = Object.fromEntries(HOSTS.map((host, index) => [host, `snap-0000000${index}`]));
  const ofMachines = async () => (await cluster.status()).problems.filter(({ machines }) => machines.length > 0);

  test("status and replace ask for a deployment", async () => {
    deployEnsemble(snapshotIds);
    for (const machine of cluster.machines) {
      machine.power = "terminated";
      delete machine.volumeIds.zookeeper;
    }
    expect(await ofMachines()).toMatchObject([
      { machines: HOSTS, what: "the restore is not finished", next: "cdktn deploy mesos" },
    ]);
    for (const names of [[], ["zk-1"]]) {
      expect(await refusal("replace", "--yes", ...names)).toMatch(
        /^the restore of mesos\/ZooKeeper is not finished; run cdktn deploy mesos/,
      );
    }
  });

  test("snapshotIds alone keeps no lost instance from being replaced", async () => {
    deployEnsemble(snapshotIds);
    cluster.machine("zk-1").power = "terminated";
    expect((await ofMachines())[0].next).toMatch(/ replace zk-1$/);
    expect((await cluster.project.run("replace", "--yes")).stdout).toContain("Replaced 1 machine.");
  });
});

describe("restore without a set", () => {
  function deployWith(tags: object, times: readonly string[], account = "123456789012"): void {
    deployEnsemble();
    const arn = `arn:aws:ec2:eu-west-1:${account}:volume/vol-1`;
    cluster.machines.forEach(({ description }) => cluster.terraform.state.set(description.volumes[0].volume, { arn, tags }));
    const snapshots = times.flatMap((time) =>
      cluster.machines.map(({ fqdn, volumeIds }, second) => ({
        VolumeId: volumeIds.zookeeper,
        StartTime: `${time}:0${second}Z`,
        Tags: Object.entries({ ...tags, Name: `${fqdn} zookeeper` }).map(([Key, Value]) => ({ Key, Value })),
      })),
    );
    cluster.awsOutput = (args) => (args.includes("describe-snapshots") ? JSON.stringify({ Snapshots: snapshots }) : undefined);
  }
  const tags = { [BACKUP_TAG]: "Z1/c8" };

  test("names the oldest set", async () => {
    deployWith(tags, ["2026-03-01T06:00", "2026-03-02T06:00"]);
    expect(await refusal("restore", "--before", "2020-01-01")).toBe(
      "--before 2020-01-01T00:00:00Z is too early, because the oldest set is complete at 2026-03-01T06:00:02Z; choose a later time, or omit --before",
    );
  });

  test("says that no backup has run, unless it looks in the wrong account", async () => {
    deployWith(tags, []);
    expect(await refusal("restore")).toMatch(/^no backup has run yet, .*; wait until `status` shows/);
    deployWith({}, []);
    expect(await refusal("restore")).toMatch(
      /^no backup has run yet, because the deployed cluster has no `backup`; remove DefaultSetting.BACKUP/,
    );
    expect(await refusal("restore", "--from", "old.internal")).toMatch(/^found no matching snapshots .* check the account/);
    deployWith(tags, [], "999999999999");
    expect(await refusal("restore")).toContain("999999999999");
  });
});

describe("if no machine answers", () => {
  test("status shows what AWS knows, and a test that needs only ssm:SendCommand", async () => {
    cluster.deploy(withWorkers({}, { access: MachineAccess.systemsManager(), backup: { interval: Duration.hours(6) } }));
    cluster.snapshot = new Date(Date.now() - 3.5 * 3600_000);
    cluster.machines.forEach((machine) => (machine.isReachable = false));
    cluster.machine("node-3").power = "stopped";
    const { status, stdout, stderr } = await cluster.project.run("status");
    expect(status).toBe(1);
    expect(stdout).toMatch(/^node-1 +running .*zookeeper \(unknown\)[^]*^workers +3 running[^]*^Last backup +3 hours ago$/m);
    expect(stdout).toContain("failed: node-3: the instance is stopped");
    expect(stdout).not.toMatch(/quorum|healthy/);
    expect(stderr).toMatch(/; make this work: aws ssm send-command --instance-ids i-\w+ --document-name AWS-RunShellScript /);
  });

  test.each([
    [
      "Unable to locate credentials.",
      "Unable to locate credentials; make `aws sts get-caller-identity` work, or set AWS_PROFILE\n",
    ],
    ["", "aws ssm send-command failed and printed nothing; make this work: "],
  ])("status shows unknown rows and the cause if the AWS CLI fails with %j", async (message, cause) => {
    cluster.deploy(withWorkers({}, { access: MachineAccess.systemsManager() }));
    cluster.awsOutput = () => {
      throw new Error(message);
    };
    const { stdout, stderr } = await cluster.project.run("status");
    expect(stdout).toMatch(/^node-1 +unknown [^]*^workers +unknown [^]*^Last backup +unknown$/m);
    expect(stderr).toContain(`cannot reach any machine, such as node-1: ${cause}`);
  });

  test("status calls a quorum unknown if only other machines answer", async () => {
    cluster.deploy((stack) => {
      const network = newNetwork(stack);
      ["a", "b"].forEach(
        (name) =>
          new ZooKeeperEnsemble(stack, name, {
            network,
            access: MachineAccess.ssh({ strictHostKeyChecking: false }),
            size: 1,
            hostnamePrefix: name,
          }),
      );
    });
    cluster.machine("a-1").isReachable = false;
    expect((await cluster.project.run("status")).stdout).toMatch(/^ZooKeeper on mesos\/a\S* +unknown\nZooKeeper .* leader b-1,/m);
  });

  test("rotate names a machine and the next step, and says that it changed nothing", async () => {
    deployEnsemble();
    cluster.machines.forEach((machine) => (machine.isReachable = false));
    expect(await refusal("rotate", "--yes")).toMatch(
      /^this run changed nothing: cannot reach any machine, such as zk-\d: Connection timed out; make this work: ssh /,
    );
  });
});

test.each([
  ["", "empty"],
  ["report eJw", "incomplete"],
])("rotate names the machine that answers %j", async (output, word) => {
  deployEnsemble();
  cluster.runScript = async () => output;
  const error = await refusal("rotate", "--yes").finally(() => (cluster.runScript = undefined));
  expect(error).toMatch(
    new RegExp(`^this run changed nothing: cannot compare the secrets of zk-1: its answer is ${word}; .*: ssh `),
  );
});

describe("output that is no JSON", () => {
  test("of the AWS CLI names the call, and is not quoted", async () => {
    cluster.deploy(withWorkers());
    cluster.awsOutput = () => "";
    expect(await refusal("replace", "--yes")).toMatch(
      /^aws autoscaling describe-auto-scaling-groups printed nothing; check that /,
    );
    cluster.awsOutput = () => "secret";
    const error = await refusal("restore");
    expect(error).toMatch(/^aws sts get-caller-identity printed no valid JSON; check that /);
    expect(error).not.toContain("secret");
  });

  test.each([
    ["state", "state pull"],
    ["show", "show -json"],
  ])("of terraform %s names the call", async (command, call) => {
    cluster.deploy(deployed());
    const { terraform } = cluster;
    const run = terraform.run.bind(terraform);
    terraform.run = async (invocation) => (invocation.args[0] === command ? "[command]terraform-bin" : run(invocation));
    expect(await refusal("replace", "--yes")).toContain(`stacks/mesos ${call} printed no valid JSON; set TERRAFORM_BINARY_NAME`);
  });

  test("of terraform console is not mistaken for an unknown value", async () => {
    cluster.deploy((stack) =>
      deployed({
        access: MachineAccess.ssh({ strictHostKeyChecking: false, user: new TerraformVariable(stack, "user", {}).stringValue }),
      })(stack),
    );
    const { terraform } = cluster;
    const run = terraform.run.bind(terraform);
    terraform.run = async (invocation) => (invocation.args[0] === "console" ? "" : run(invocation));
    expect(await refusal("status")).toContain("stacks/mesos console printed nothing; ");
  });

  test("of a synthesis names the file", async () => {
    cluster.deploy(deployed());
    writeFileSync(join(cluster.project.folder, "cdktf.out/manifest.json"), "");
    expect(await refusal("status")).toBe("cdktf.out/manifest.json is not valid JSON; run cdktn synth again");
  });
});

test("replace explains how to replace a pool with scaling, or one of its machines", async () => {
  cluster.deploy(withWorkers());
  expect(await refusal("replace", "workers")).toMatch(
    /^workers is an autoscaling pool, not a machine; run .* replace without names .* instance IDs .*: ip-10-0-1-1, ip-10-0-1-2, ip-10-0-1-3$/,
  );
  expect(await refusal("replace", "worker")).toMatch(/agents-0004, or the host name or the instance ID of a machine in workers$/);
  expect((await cluster.project.run("replace", "--help")).stdout.replace(/\s+/g, " ")).toMatch(
    /autoscaling pool.* those that you name.* host names, instance IDs/,
  );
});

test("commands point to the project's folder if they find no synthesized stack", async () => {
  expect(await refusal("status", "--output", "elsewhere")).toContain("go to the project's folder");
});
