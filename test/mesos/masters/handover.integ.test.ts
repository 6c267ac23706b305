import { describeUnless } from "../../support/describe-unless";
import { eventually } from "../../support/eventually";
import { LoopbackCluster } from "../../support/masters/loopback-cluster";
import { Master } from "../../support/masters/master";
import { PYTHONS } from "../../support/programs/pythons";
import { health } from "../../support/programs/run-health";
import { missingTools } from "../../support/tools";
import { missingServer } from "../../support/zookeeper/members";

const missing = [...missingServer, ...missingTools("dpkg-deb", "/usr/lib/python3/dist-packages/kazoo/client.py")];

describeUnless(missing, "three masters with TLS and a password for ZooKeeper", () => {
  let cluster: LoopbackCluster;
  beforeAll(async () => {
    cluster = new LoopbackCluster("127.94.0");
    await cluster.start();
  });
  afterAll(() => cluster.stop());

  test.each(["restart", "reboot"] as const)("elect a leader that does not abort after a %s", async (kind) => {
    expect(await cluster.handOver(kind)).toMatchObject({ aborts: 0 });
  });

  test("have more time to read the registry only after an abort", async () => {
    const master = await cluster.formed();
    const timeoutAfter = async (signal: NodeJS.Signals) => {
      await master.stop(signal);
      master.start();
      await cluster.formed();
      return JSON.parse((await master.ask("/flags")).text).flags.registry_fetch_timeout;
    };

    expect(await timeoutAfter("SIGABRT")).toMatch(/^(75secs|1\.25mins)$/);
    expect(await timeoutAfter("SIGTERM")).toBe("15secs");
  });

  test("report a leader that cannot write as unhealthy, and allow the restart that repairs it", async () => {
    const ask = (command: string, master: Master, python?: string) => health(command, master.health, "mesos-master", { python });
    const write = async (master: Master) => (await master.ask("/weights", [{ role: "web", weight: 2 }])).status;
    const leader = await cluster.formed();
    const followers = cluster.masters.filter((master) => master !== leader);
    expect(await ask("wait", leader)).toBe("");

    await Promise.all(followers.map((master) => master.stop()));
    expect(await write(leader)).toBe(500);
    followers.forEach((master) => master.start());
    await cluster.formed();
    expect(await write(leader)).toBe(500);

    for (const python of PYTHONS) {
      expect([await ask("is-stuck", leader, python), await ask("is-stuck", followers[0], python)]).toEqual(["yes\n", "no\n"]);
    }
    expect(await ask("wait", leader)).toMatch(/it leads, but cannot write its registry .*Registrar aborting/);
    expect(await ask("wait", followers[0])).toBe("");
    expect(await ask("ready", leader)).toContain("cannot write its registry");
    expect(await ask("can-restart", leader)).toBe("");

    await cluster.handOver("restart");
    await eventually(60, async () => expect(await ask("wait", leader)).toBe(""));
    expect(await write(await cluster.leader())).toBe(200);
  });
});
