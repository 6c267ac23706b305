import { FakeCluster } from "../../fakes/operations/fake-cluster";
import { FakeVolumes } from "../../fakes/operations/fake-volumes";
import { failEachRead } from "../../support/faults/failing-reads";
import { deployed } from "../deployed-stack";
import { followStatus, RESTORE, SERVICES, startEmpty, statusOf } from "./lost-quorum";

let cluster: FakeCluster;

beforeAll(async () => {
  cluster = await FakeCluster.start();
  cluster.deploy(deployed({ agents: { size: 1 }, backup: {} }));
});
afterAll(() => cluster.stop());

const LOSSES: Record<string, (volumes: FakeVolumes) => void> = {
  "two lost volumes": (volumes) => volumes.destroy("node-2", "node-3"),
  "members that started empty": startEmpty,
  "three lost volumes": (volumes) => {
    volumes.backUp(...SERVICES);
    volumes.destroy("node-1", "node-2", "node-3");
  },
};

function prepare(loss: string): FakeVolumes {
  cluster.reset();
  const volumes = new FakeVolumes(cluster);
  LOSSES[loss](volumes);
  return volumes;
}

async function expectRecovery(volumes: FakeVolumes): Promise<void> {
  await followStatus(cluster);
  expect(volumes.violations).toEqual([]);
  expect(SERVICES.flatMap((service) => volumes.positions(service))).toEqual(Array(6).fill([5, 5, 100]));
  expect((await statusOf(cluster)).healthy).toBe(true);
}

const restore = () => cluster.run(...RESTORE.split(" "), "--yes");

describe.each(Object.keys(LOSSES))("with %s", (loss) => {
  test.each(["a failure", "an interruption"])("`status` leads to a healthy cluster after %s at any event", async (fault) => {
    prepare(loss);
    expect((await restore()).status).toBe(0);
    for (const position of [...cluster.events.keys()]) {
      const volumes = prepare(loss);
      cluster.onEvent = () => {
        if (cluster.events.length === position + 1 && fault === "a failure") {
          throw new Error("injected");
        }
        if (cluster.events.length === position + 1) {
          cluster.interrupt();
        }
      };
      expect(await restore()).toMatchObject({
        status: 1,
        stderr: expect.stringMatching(/Before you deploy|Continue with/),
      });
      await expectRecovery(volumes);
    }
  });

  test("a failed read does not count as a success, and loses no data", () =>
    failEachRead(cluster, async (read) => {
      const volumes = prepare(loss);
      const { status } = await read.run(...RESTORE.split(" "), "--yes");
      if (status === 0) {
        expect((await statusOf(cluster)).recovery).toBeUndefined();
      }
      await expectRecovery(volumes);
    }));
});

test("does not take the first volume of a backup for a survivor", async () => {
  const volumes = prepare("three lost volumes");
  cluster.onEvent = (event) => (event === "update" ? cluster.interrupt() : undefined);
  await restore();
  cluster.onEvent = () => undefined;
  // Terraform has created only the volumes of a member that was behind.
  SERVICES.forEach((service) => (volumes.volumeOf("node-1", service).position = [2, 2, 1]));
  ["node-2", "node-3"].forEach((name) =>
    SERVICES.forEach((service) => Reflect.deleteProperty(cluster.machine(name).volumeIds, service)),
  );
  await expectRecovery(volumes);
});
