import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { Cluster } from "../cluster";
import { printFigure } from "../figures";
import { runningTask, sandboxFile, sandboxPath } from "../tasks";
import { Formed, Observe } from "./proof";
import { Topology } from "./topologies";

/** Cuts the power of leaders, reboots everything and replaces a voter. The tests build on each other. */
export function survivesOutages(topology: Topology, observe: Observe): void {
  /** No other member may be restarted while one is gone. */
  const mustNotBeRestarted = async ({ cluster, health }: Formed, gone: Machine) => {
    const groups = [
      { members: cluster.ensemble, service: "zookeeper" },
      { members: cluster.masters, service: "mesos-master" },
    ];
    const others = groups
      .filter(({ members }) => members.includes(gone))
      .flatMap(({ members, service }) => members.filter((member) => member !== gone).map((member) => [member, service] as const));
    expect(others.length).toBeGreaterThan(0);
    // What the others do without the one that is gone they may do a moment after somebody else leads.
    const waited = await Promise.all(others.map(([member, service]) => health.ask(member, "wait", service, 120)));
    expect(waited).toEqual(others.map(() => ""));
    for (const line of await Promise.all(others.map(([member, service]) => health.ask(member, "can-restart", service, 0)))) {
      expect(line).toContain(`${gone.hostname}.mesos.example.internal:`);
      expect(line).toMatch(
        /must not be restarted now: of the other (members|masters), only \S+ (is serving|has recovered) \(.*\), but the quorum is 2$/,
      );
    }
  };

  /** Cuts the power of the machine that leads something, and watches another one take over while a task goes on. */
  const survives = (what: string, leaderOf: (cluster: Cluster) => Promise<Machine | undefined>) => async (formed: Formed) => {
    const { cluster } = formed;
    const before = await cluster.registeredAgents();
    const task = await runningTask(cluster, `survives-${what}`);
    const another = (than?: Machine) =>
      eventually(300, async () => {
        const now = await leaderOf(cluster);
        if (now === undefined || now === than) {
          throw new Error(`nothing else leads ${what}`);
        }
        return now;
      });
    const killed = await another();
    await killed.cutPower();
    const cut = Date.now();
    await another(killed);
    printFigure(`${topology.name}: another leads ${what} ${((Date.now() - cut) / 1000).toFixed(1)} s after the power cut`);
    await eventually(300, async () => {
      expect(await cluster.registeredAgents()).toEqual(before.map(({ id }) => expect.objectContaining({ id, active: true })));
    });
    await task.stillRuns();
    await mustNotBeRestarted(formed, killed);

    await killed.powerOn();
    await cluster.formed(600);
    expect((await cluster.registeredAgents()).map(({ id }) => id)).toEqual(before.map(({ id }) => id));
    await task.stillRuns();
    await task.finish();
  };

  observe(
    "survives the loss of the machine that leads ZooKeeper",
    survives("ZooKeeper", (cluster) => cluster.memberThatIs("leader")),
  );

  observe(
    "survives the loss of the machine that leads Mesos",
    survives("Mesos", (cluster) => cluster.leadingMaster()),
  );

  observe("recovers its state after all machines reboot at once", async ({ cluster }) => {
    const before = await cluster.registeredAgents();
    const [ssd] = cluster.agents;
    const path = await sandboxPath(ssd, "first", "result");
    expect(path).toContain(`/slaves/${before.find(({ hostname }) => hostname.startsWith(ssd.hostname))?.id}/frameworks/`);
    const result = await sandboxFile(ssd, "first", "result");
    // The registry of the masters has nothing of an agent that the agent would not bring again: a weight is theirs alone.
    const weights = [{ role: "web", weight: 2 }];
    const weightsUrl = async () => `http://${(await cluster.leadingMaster())?.privateIp}:5050/weights`;
    const [master] = cluster.masters;
    await master.run(`curl -sf -X PUT -d '${JSON.stringify(weights)}' ${await weightsUrl()}`);
    const start = Date.now();
    const { machines } = cluster.bench;
    await Promise.all(machines.map((machine) => machine.reboot()));
    await cluster.formed(600);
    printFigure(
      `${topology.name}: whole again ${((Date.now() - start) / 1000).toFixed(1)} s after all machines were told to reboot`,
    );
    expect((await cluster.registeredAgents()).map(({ id }) => id)).toEqual(before.map(({ id }) => id));
    expect(JSON.parse(await master.run(`curl -sf ${await weightsUrl()}`))).toEqual(weights);
    // The path has the ids of agent and framework.
    expect(await sandboxPath(ssd, "first", "result")).toBe(path);
    expect(await sandboxFile(ssd, "first", "result")).toBe(result);
    const restarted = await Promise.all(machines.map((machine) => machine.cloudInit()));
    expect(restarted.flatMap(({ errors }) => errors)).toEqual([]);
  });

  observe("accepts a replaced voter as the same member, with the current configuration", async ({ cluster, vendor }) => {
    const agents = (await cluster.registeredAgents()).map(({ id }) => id);
    const voter = (await cluster.memberThatIs("follower")) as Machine;
    const myid = await voter.run("cat /var/lib/zookeeper/myid");
    // A file on each volume, and the identity of its file system.
    const volumes = "findmnt -rno TARGET,UUID -t ext4 | grep ^/var/lib/ | sort";
    const targets = "findmnt -rno TARGET -t ext4 | grep ^/var/lib/";
    await voter.run(`${targets} | while read -r target; do touch $target/kept-by-the-volume; done`);
    const kept = await voter.run(volumes);
    expect(kept).toContain("/var/lib/zookeeper ");

    const current = plannedVpc(topology.stack(vendor, { maxClientCnxns: 77 }));
    const userData = current.machines.find(({ hostname }) => hostname === voter.hostname)?.userData ?? "";
    await voter.run("touch /etc/of-the-old-root-disk");
    await voter.replace(userData);
    await cluster.formed(600);

    expect(await voter.run("[ ! -e /etc/of-the-old-root-disk ] && cat /etc/zookeeper/conf/zoo.cfg")).toContain(
      "maxClientCnxns=77\n",
    );
    expect(await voter.run("cat /var/lib/zookeeper/myid")).toBe(myid);
    expect(await cluster.mode(voter)).toBe("follower");
    expect(await voter.run(volumes)).toBe(kept);
    await voter.run(`${targets} | while read -r target; do [ -e $target/kept-by-the-volume ] || exit 1; done`);
    const nodes = async (member: Machine) => Number(/^Node count: (\d+)$/m.exec(await cluster.srvr(member))?.[1]);
    await eventually(120, async () => {
      const [own, leaders] = [await nodes(voter), await nodes((await cluster.memberThatIs("leader")) as Machine)];
      expect(own).toBeGreaterThan(5);
      expect(own).toBe(leaders);
    });
    expect((await cluster.registeredAgents()).map(({ id }) => id)).toEqual(agents);
  });
}
