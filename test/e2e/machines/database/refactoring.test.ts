/** @needs MESOS_DEBS DCOS_INSTALLER */
import { execFile } from "child_process";
import { join } from "path";
import { promisify } from "util";
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { installAwsCli } from "../../../support/aws/aws-cli";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines, Machine, vendorRepository } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { partsOf } from "../operator";
import { useRealInstaller } from "../platform/real-installer";
import { RunningCluster } from "../running-cluster";
import { Edits, PORT, refactoredStack } from "./refactored-stack";
import { addPostgresPackages } from "./stack";

const AGENT = "agents-0001";
const ROW = "written before the edits";
const WRAPPED = { isWrapped: true, hasFormerPath: true };
const TEST_TIMEOUT = 1_200_000;

describeWithTerraform("with Terraform", () => describeMachines("a refactored stack with a real database", describeEdits));

/** Each test continues with the cluster of the previous one. */
function describeEdits(): void {
  const folder = temporaryFolder();
  let running: RunningCluster<Edits>;
  let agent: Machine;
  let atFirst: string[];

  const query = (sql: string) => agent.run(`psql -h 127.0.0.1 -p ${PORT} -U app -d postgres -qtAc "${sql}"`);
  const volumes = () => agent.run("ls /var/lib/mesos/volumes/roles/marathon | cut -d '#' -f 1");
  const step = (name: string, body: () => Promise<void>) => test(name, () => running.bench.keepingLogs(name, body), TEST_TIMEOUT);

  /** The row, and what changes if the database or a service restarts. */
  async function observe(): Promise<string[]> {
    const starts = (units: string) => `systemctl is-active ${units} && systemctl show -p InvocationID ${units}`;
    return [
      await query("SELECT note, pg_postmaster_start_time() FROM notes"),
      await agent.run("ls -d /var/lib/mesos/slaves/*/frameworks/*/executors/shop_db.*"),
      await agent.run(starts("'mesos-agent*' 'mesos-slave*'")),
      await running.machine("node-1").run(starts("zookeeper mesos-master marathon")),
    ];
  }

  async function snapshotOf(volume: string): Promise<string> {
    installAwsCli(folder);
    const words = `ec2 describe-snapshots --region eu-west-1 --filters Name=volume-id,Values=${volume} --query Snapshots[].SnapshotId --output text`;
    const { stdout } = await promisify(execFile)(join(folder, "aws"), words.split(" "), { env: running.aws.environment() });
    return stdout.trim();
  }

  beforeAll(async () => {
    const fakes = new FakeDownloads();
    const dcosInstallerUrl = useRealInstaller(fakes.folder);
    await addPostgresPackages(fakes.folder);
    const vendor = await vendorRepository({ more: fakes.folder }).finally(() => fakes.remove());

    const members = { ensemble: ["node-1"], masters: ["node-1"], agents: { [AGENT]: {} } };
    running = await RunningCluster.startUpdated({
      stack: refactoredStack({ vendor, dcosInstallerUrl }),
      settings: {},
      vendor,
      members,
    });
    agent = running.machine(AGENT);

    await eventually(60, () => query(`CREATE TABLE notes AS SELECT '${ROW}' AS note`));
    atFirst = await observe();
    expect(atFirst[0]).toContain(ROW);
  }, 2 * TEST_TIMEOUT);
  afterAll(async () => {
    await running?.stop();
    jest.restoreAllMocks();
  });

  step("refuses to plan a cluster that has moved into a construct, and prints the missing line", async () => {
    await running.synthesize({ isWrapped: true });
    const { status, errors } = await running.terraform.try("plan", "-refresh=false");

    expect(status).toBe(1);
    expect(errors.replace(/\s+/g, " ")).toContain('.add("mesos/Platform", "mesos")');
  });

  step("replaces and restarts nothing with that line", async () => {
    const { status, output, changes } = await running.apply(WRAPPED);

    expect(status === 0 ? "" : output).toBe("");
    expect(changes.filter(({ change }) => change.actions.join() !== "update").map(({ address }) => address)).toEqual([]);
    expect(await observe()).toEqual(atFirst);
  });

  step("keeps the task and the row when the database moves into a group", async () => {
    const output = await running.deploy({ ...WRAPPED, group: ["db", "cache"] });

    expect(output).toContain("keeping /shop/db, because a different construct now deploys it");
    expect(await observe()).toEqual(atFirst);
  });

  step("deletes the volume of an application that leaves the group only with consent", async () => {
    expect(await running.deploy({ ...WRAPPED, group: ["db"] }, 1)).toContain("MESOS_CONSTRUCTS_ACCEPT_LOSS=/shop/cache");
    expect(await volumes()).toBe("shop_cache\nshop_db\n");

    running.terraform.variables = { MESOS_CONSTRUCTS_ACCEPT_LOSS: "/shop/cache" };
    await running.deploy({ ...WRAPPED, group: ["db"] }).finally(() => (running.terraform.variables = {}));
    await eventually(180, async () => expect(await volumes()).toBe("shop_db\n"));
    expect(await observe()).toEqual(atFirst);
  });

  step("has the row in the final snapshot of a destroy", async () => {
    const [volume] = partsOf(await running.terraform.resources(), agent).volumes;
    expect(await running.terraform.run("destroy", "-auto-approve", "-refresh=false")).toContain("keeping /shop/db in Marathon");
    const snapshot = await snapshotOf(volume);
    expect(snapshot).toMatch(/^snap-\w+$/);

    // The bench's machines outlive the destroy. A removed database could still be on the disk, but it would have stopped.
    expect(await observe()).toEqual(atFirst);

    // The emulated AWS has no data, so the bench fills its snapshot.
    await agent.run("sync");
    await Promise.all(running.bench.machines.map((machine) => machine.cutPower()));
    await agent.snapshot(volume, snapshot);
    await agent.powerOn();
    await agent.settled();
    agent.attachSnapshot("vol-0123456789abcdef0", snapshot);
    await eventually(30, () => agent.run("mount /dev/disk/by-id/*_vol0123456789abcdef0 /mnt"));

    const read = `cp -a /mnt/volumes/roles/marathon/shop_db#*/postgres /tmp/restored && cd /tmp/restored && rm postmaster.pid
echo 'SELECT note FROM notes' | runuser -u postgres -- /usr/lib/postgresql/15/bin/postgres --single -D . postgres`;
    expect(await agent.run(read)).toContain(ROW);
  });
}
