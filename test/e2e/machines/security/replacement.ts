import { readFileSync } from "fs";
import { TerraformStack } from "cdktf";
import type { Status } from "../../../../cli/commands/status/status";
import { MachineAccess } from "../../../../lib";
import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";
import { printFigure } from "../figures";
import { Operator, ReplacementHooks, Run } from "../operator";
import { hostKey, RunningCluster, SshAccess } from "../running-cluster";
import { writeToZooKeeper } from "../watchers";

export interface ReplacementProps extends Pick<ReplacementHooks, "afterPowerOn"> {
  /** A hardened cluster with ZooKeeper and masters on node-1 to node-3, and one agent. */
  readonly running: RunningCluster<never>;
  /** Its stack with a different image. */
  readonly withImage: (image: string, access: SshAccess) => TerraformStack;
}

const AGENT = "agents-0001";

/** Tests of `status` and `replace`. They prove each mechanism once, and leave the logic to the tests with a fake cluster. */
export function describeReplacement(props: () => ReplacementProps): void {
  let operator: Operator;

  beforeAll(() => {
    operator = new Operator(props().running);
  });
  afterAll(() => operator?.remove());

  const observe = (name: string, body: (run: Run) => Promise<void>, onDestroy?: ReplacementHooks["onDestroy"]) =>
    test(name, () => props().running.bench.keepingLogs(name, () => operator.work(body, { ...props(), onDestroy })));
  const machine = (hostname: string) => props().running.machine(hostname);

  async function status(run: Run, expected: number, ...args: string[]): Promise<Status> {
    const ended = await run("status", "--json", "--plan-timeout", "600", ...args);
    expect(ended.status === expected ? "" : ended.stdout + ended.stderr).toBe("");
    return JSON.parse(ended.stdout);
  }

  async function replace(run: Run, ...args: string[]): Promise<string> {
    const start = Date.now();
    const ended = await run("replace", "--yes", ...args);
    expect(ended.status === 0 ? "" : ended.stdout + ended.stderr).toBe("");
    printFigure(`replace ${args.join(" ")}: ${Math.round((Date.now() - start) / 1000)} s`);
    return ended.stdout;
  }

  function useNewImage(hostKeys?: Record<string, string>): void {
    const { running, withImage } = props();
    const { privateKeyPath } = running;
    const publicKey = readFileSync(`${privateKeyPath}.pub`, "utf8").trim();
    running.terraform.write(
      withImage("ami-2", { publicKey, access: MachineAccess.ssh({ strictHostKeyChecking: false, privateKeyPath, hostKeys }) }),
    );
  }

  observe("status shows it as healthy", async (run) => {
    const found = await status(run, 0, "--wait");
    expect(found).toMatchObject({
      quorums: ["Masters", "ZooKeeper"].map((name) => ({
        name,
        leader: expect.stringMatching(/^node-\d$/),
        voting: 3,
        mayFail: 1,
      })),
      agents: { active: 1, expected: 1 },
      pendingChanges: [],
      firstCertificateExpiry: expect.stringMatching(/^20/),
    });
    expect(found.problems.map(({ what }) => what).filter((what) => what !== "is not connected")).toEqual([
      "its loss would cost the quorum of the masters and the quorum of ZooKeeper",
    ]);
    // A later test looks at this full disk.
    await machine(AGENT).run(
      "cd /var/lib/mesos && mountpoint . && fallocate -l $(($(stat -f -c '%f * %S - %b * %S / 8' .))) filler",
    );
  });

  let leaderAtTheEnd: Machine | undefined;
  observe(
    "replace takes ZooKeeper's leader with a new volume and host key, although it is killed, and loses no write",
    async (run) => {
      const { running } = props();
      const { cluster } = running;
      useNewImage(await running.hostKeys());
      const leader = (await cluster.memberThatIs("leader")) as Machine;
      await leader.run("touch /var/lib/zookeeper/old /var/lib/mesos/old; sync");
      const writer = await writeToZooKeeper(machine(AGENT), cluster.ensemble);
      const args = [leader.hostname, "--volume", "zookeeper"];
      expect(await run("replace", "--yes", ...args)).toMatchObject({ status: -1 });
      expect(await replace(run, ...args)).toContain(await hostKey(leader));
      expect(operator.replaced).toEqual([leader.hostname]);
      expect(cluster.ensemble.filter((member) => member !== leader)).toContain(leaderAtTheEnd);
      expect((await leader.try("ls /var/lib/zookeeper/old /var/lib/mesos/old 2> /dev/null")).output).toBe("/var/lib/mesos/old\n");
      await leader.run("grep -rqa /written/00000000 /var/lib/zookeeper/version-2");
      const { lost, acknowledged, longestPause } = await writer.stop();
      expect(lost).toEqual([]);
      expect(acknowledged).toBeGreaterThan(10);
      printFigure(`replace: ${acknowledged} writes, the longest pause ${longestPause.toFixed(1)} s`);
    },
    async () => {
      operator.kill();
      leaderAtTheEnd = await eventually(120, async () => {
        const leader = await props().running.cluster.memberThatIs("leader");
        expect(leader).toBeDefined();
        return leader;
      });
    },
  );

  observe("status reports a full disk and an old image, and replace leaves an empty plan after the agent", async (run) => {
    useNewImage();
    await eventually(180, async () => {
      const { problems } = await status(run, 0);
      const ofAgent = problems.filter(({ subject }) => subject === AGENT).map(({ what }) => what);
      expect(ofAgent.sort()).toEqual(["/var/lib/mesos is at least 80% full", "outdated: image ami-1 -> ami-2"]);
    });
    expect(await replace(run, AGENT)).toContain("Replaced 1 machine.");
    expect(operator.replaced.slice(1)).toEqual([AGENT]);
    expect(await props().running.terraform.changes("-refresh=false")).toEqual([]);
  });
}
