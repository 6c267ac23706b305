import { eventually } from "../../../support/eventually";
import { Machine } from "../../../support/machine";
import { masterMachines } from "../../../support/masters/loopback-cluster";
import { Observe } from "./proof";

/** What systemd does after the exit of a master that shares its machine with ZooKeeper. */
export function handsOver(observe: Observe): void {
  observe("a master deletes its znodes before the machine's ZooKeeper stops", async ({ cluster }) => {
    const [machine, leader] = (await Promise.all([
      cluster.memberThatIs("follower"),
      cluster.memberThatIs("leader"),
    ])) as Machine[];
    const znodes = async () => Number(/^Node count: (\d+)$/m.exec(await cluster.srvr(leader))?.[1]);
    const time = async (event: string, unit: string) =>
      Number(await machine.run(`systemctl show --value -p ${event}TimestampMonotonic ${unit}`));
    const before = await znodes();

    // As at a shutdown, systemd has both jobs at once. In the other order, it would begin the first before it knows the second.
    await machine.run("systemctl stop mesos-master zookeeper");
    expect(await znodes()).toBeLessThanOrEqual(before - 2);
    expect(await time("InactiveEnter", "mesos-master")).toBeLessThan(await time("ActiveExit", "zookeeper"));

    await machine.run("systemctl start zookeeper mesos-master");
    await cluster.formed(600);
  });

  observe("the drop-in for TLS extends the time for the registry after an abort", async ({ cluster }) => {
    const leader = await cluster.leadingMaster();
    const [machine] = cluster.masters.filter((master) => master !== leader);
    const dropIn = masterMachines()[0].dropIns.find(({ name }) => name === "fetch-timeout.conf");
    const folder = "/run/systemd/system/mesos-master.service.d";
    const hasTimeout = (pattern: RegExp) =>
      eventually(120, async () => {
        expect(await cluster.get(machine, "/flags")).toHaveProperty(
          "flags.registry_fetch_timeout",
          expect.stringMatching(pattern),
        );
      });
    await machine.run(`mkdir -p ${folder}\ncat > ${folder}/tls.conf <<'END'\n${dropIn?.content}END\nsystemctl daemon-reload`);

    await machine.run("systemctl kill --kill-who=main --signal=ABRT mesos-master");
    await hasTimeout(/^(75secs|1\.25mins)$/);

    await machine.run("systemctl restart mesos-master");
    await hasTimeout(/^15secs$/);

    await machine.run(`rm -r ${folder}; systemctl daemon-reload; systemctl restart mesos-master`);
    await cluster.formed(600);
  });
}
