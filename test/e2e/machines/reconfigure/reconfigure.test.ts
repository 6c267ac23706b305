import { once } from "events";
import { cpSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { stripVTControlCharacters } from "util";
import { CdkCli } from "../../../../scripts/demo-app/cdk-cli";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { terraformEnvironment } from "../../../../scripts/embedded-aws/terraform-environment";
import { eventually } from "../../../support/eventually";
import { savedDirectory } from "../../../support/inputs/user-files";
import { describeMachines, Machine } from "../../../support/machine";
import { localUp } from "../../../support/machine/local-up";
import { mesosDebs } from "../../../support/machine/mesos-debs";
import { Project } from "../../../support/projects/project";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { output } from "../../../support/tools";
import { printFigure } from "../figures";
import { Watcher, writeToZooKeeper, Written } from "../watchers";

const { DCOS_INSTALLER } = process.env;
const AGENT = "agents-0001";

/**
 * A rename, which grows ZooKeeper and the masters to four voters, and shrinks them to three. Each test continues with the cluster of the
 * previous one. Other sizes, reverts, and failing voters need no machines, and are in test/cli/reconfigure and test/simulation.
 */
describeMachines("mesos-constructs reconfigure", () => {
  jest.setTimeout(3_600_000);
  const project = new Project();
  const [packages, cache] = [savedDirectory({}), savedDirectory({})];
  const cli = new CdkCli(cache);
  const write = (name: string, json: object) => writeFileSync(join(project.folder, name), JSON.stringify(json));
  const want = (numbers: number[], myIds?: number[]) => write("settings.json", { numbers, myIds, hasMarathon: !!DCOS_INSTALLER });
  const attempt = (...args: string[]) => project.run("local", "run", "--", ...args);
  const run = async (...args: string[]) => {
    const { status, stdout, stderr } = await attempt(...args);
    expect(status === 0 ? "" : `${args.join(" ")}: ${stdout.slice(-5000)}${stderr}`).toBe("");
    return stdout;
  };
  const command = (...args: string[]) => run("mesos-constructs", ...args);
  const on = (hostname: string, script: string) =>
    run("ssh", `admin@${hostname}`, `echo ${btoa(script)} | base64 -d | sudo sh -e`);
  const refusal = async () => {
    const { status, stdout, stderr } = await attempt("cdktn", "deploy", "--auto-approve");
    expect(status).toBe(1);
    // Terraform wraps its errors, and draws a colored bar before each line.
    return stripVTControlCharacters(stdout + stderr).replace(/(voters)?[\s│]+(?=\S)/g, (match) =>
      match.includes("\n") ? " " : match,
    );
  };
  const agentStarts = async () => Number(await on(AGENT, "journalctl -u mesos-agent | grep -c 'Started mesos-agent'"));
  /** The agent's ID, and the frameworks and processes of its tasks. */
  const workload = () =>
    on(AGENT, "cd /var/lib/mesos; readlink meta/slaves/latest; ls slaves/*/frameworks || true; pgrep -f '[h]ttp.server' || true");
  let writer: Watcher<Written>;
  let before: string;

  /** Kills the command as soon as the first machine counts a new member. Its Terraform keeps running. */
  async function interruptAt(hostname: string): Promise<void> {
    const wrapper = project.start("local", "run", "--", "mesos-constructs", "reconfigure", "--yes");
    const exit = once(wrapper, "exit");
    // The machines wait themselves, because a connection every few seconds would slow down the command.
    const wait = `timeout 1800 sh -c 'until grep -qs ${hostname} /etc/zookeeper/conf/zoo.cfg; do sleep 2; done'`;
    const ended = exit.then(() => Promise.reject(new Error(`reconfigure ended before it added ${hostname}`)));
    await Promise.race([on("mesos-1", wait), on("mesos-3", wait), ended]);
    process.kill(Number(output("pgrep", ["-P", String(wrapper.pid)])), "SIGKILL");
    await exit;
  }

  async function expectVoters(numbers: number[], quorum: number): Promise<void> {
    const names = numbers.map((number) => `mesos-${number}`);
    for (const name of names) {
      const files = await on(name, "cat /etc/zookeeper/conf/zoo.cfg /etc/mesos-master/quorum");
      expect([files.match(/mesos-\d/g), files.includes("weight"), files.trim().split("\n").at(-1)]).toEqual([
        names,
        false,
        `${quorum}`,
      ]);
    }
    expect((await on(AGENT, "cat /etc/mesos/zk")).match(/mesos-\d/g)).toEqual(names);
    await run("cdktn", "synth");
    expect(await command("status", "--wait", "--plan-timeout", "600")).not.toMatch(/pending change|change of voters|not checked/);
    expect(await workload()).toBe(before);
  }

  beforeAll(async () => {
    Object.assign(project.environment, terraformEnvironment(), FASTER_TERRAFORM, cli.variables, {
      XDG_CACHE_HOME: cache,
      CI: "true",
    });
    symlinkSync(join(PROJECT, "node_modules"), join(project.folder, "node_modules"));
    write("cdktf.json", { language: "typescript", app: `tsx ${join(__dirname, "app.ts")}` });
    want([1, 2, 3]);
    cpSync(mesosDebs(), packages, { recursive: true });
    [DCOS_INSTALLER ?? []].flat().forEach((path) => cpSync(path, join(packages, "dcos_generate_config.sh")));
    await localUp(project, packages);
    await command("status", "--wait");
    await on(AGENT, "apt-get install -qy python3-kazoo");
    const client = { run: (script: string) => on(AGENT, script) } as Machine;
    writer = await writeToZooKeeper(
      client,
      [1, 2, 3].map((number) => ({ privateIp: `mesos-${number}` }) as Machine),
    );
    before = await workload();
  });
  afterAll(async () => {
    await project.run("local", "down");
    project.remove();
  });

  test("a deployment refuses a renamed voter", async () => {
    want([1, 4, 3], [1, 4, 3]);
    expect(await refusal()).toContain("mesos-constructs reconfigure");
  });

  test("continues after it was killed, asks about a foreign client, and restarts the agent once", async () => {
    const starts = await agentStarts();
    const client = `from kazoo.client import KazooClient; import time; KazooClient("192.0.2.7:2181").start(); time.sleep(9999)`;
    await on(
      "mesos-2",
      `apt-get install -qy python3-kazoo; ip address add 192.0.2.7/32 dev lo; systemd-run python3 -c '${client}'`,
    );
    await interruptAt("mesos-4");
    // The killed run's Terraform keeps running, and holds the cluster while it restarts a voter.
    const { status, stdout, stderr } = await eventually(900, async () => {
      const ended = await attempt("mesos-constructs", "reconfigure", "--yes");
      expect(ended.stderr).not.toContain("a deployment has held the lock");
      return ended;
    });
    expect(status === 0 ? "" : `${stdout.slice(-5000)}${stderr}`).toBe("");
    expect(stdout).toMatch(/This run continues it[^]*finish the step of the previous run/);
    expect(stdout).toMatch(/last server of ZooKeeper's clients on [^\n]*192.0.2.7[^]*Next: delete mesos-2/);
    await expectVoters([1, 4, 3], 2);
    expect(await agentStarts()).toBe(starts + 1);
  });

  test("has lost no acknowledged write", async () => {
    const { acknowledged, lost, longestPause } = await writer.stop();
    printFigure(`reconfigure: ${acknowledged} writes, the longest pause ${longestPause.toFixed(1)} s`);
    expect([lost, acknowledged > 100]).toEqual([[], true]);
  });
});
