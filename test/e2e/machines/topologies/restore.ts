import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import {
  ClusterSecurity,
  MachineAccess,
  MachineImage,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { newNetwork } from "../../../support/cluster";
import { eventually } from "../../../support/eventually";
import { Bench, buildPackagesLayer, Machine, VendorRepository } from "../../../support/machine";
import { plannedVpc } from "../../../support/plan/planned-vpc";
import { benchStack } from "../bench-stack";
import { Cluster } from "../cluster";
import { mirror } from "../software/mirror";
import { Observe } from "./proof";
import { Topology } from "./topologies";

const NODES = ["node-1", "node-2", "node-3"];
const snapshotOf = (kind: "a" | "b", index: number) => `snap-0000000${kind}${index}`;

/** The cluster of `SEPARATE` in a new stack, with a different network, domain, host names, ZooKeeper IDs, and layout. */
function newCluster(vendor: VendorRepository) {
  const stack = benchStack({}, "restored");
  const network = newNetwork(stack, { cidrBlock: "10.30.0.0/16", domainName: "restored.example.internal" });
  const machines = {
    operatingSystem: OperatingSystem.UBUNTU_16_04,
    image: MachineImage.ami("ami-1"),
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  };
  const nodes = new NodeGroup(stack, "Nodes", { network, ...machines, hostnamePrefix: "node" });
  const from = (kind: "a" | "b") => ({
    snapshotIds: Object.fromEntries(NODES.map((name, index) => [name, snapshotOf(kind, index)])),
  });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128), dataVolume: from("a") });
  const packages = MesosPackages.mesosphere({ version: "1.11.0", repository: mirror(vendor) });
  new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    packages,
    zkPath: "/mesos/bench",
    workDirVolume: from("b"),
    security: ClusterSecurity.open(),
  });
  return stack;
}

/** Prints the result of a call of a ZooKeeper client, which repeats it during an election. */
const zooKeeper = (member: Machine, call: string) =>
  eventually(120, () =>
    member.run(
      `python3 -c 'from kazoo.client import KazooClient; client = KazooClient("${member.privateIp}"); client.start(); print(client.${call})'`,
    ),
  );

async function askLeader(cluster: Cluster, path: string, options = ""): Promise<string> {
  return eventually(120, async () => {
    const leader = (await cluster.leadingMaster()) as Machine;
    return leader.run(
      `curl -sSf --max-time 60 -H 'Content-Type: application/json' ${options} http://${leader.privateIp}:5050${path}`,
    );
  });
}

/** Destroys the cluster, so it must be the last test. */
export function provesRestore(_: Topology, observe: Observe): void {
  observe(
    "is restored in a new stack from snapshots of different moments, with its znodes, quotas, and weights",
    async ({ vendor, cluster }) => {
      const folder = mkdtempSync(join(tmpdir(), "snapshots-"));
      const takeSnapshots = async (index: number) => {
        for (const [kind, machine] of [
          ["a", cluster.ensemble[index]],
          ["b", cluster.masters[index]],
        ] as const) {
          await machine.cutPower();
          await machine.copyVolume(join(folder, snapshotOf(kind, index)));
        }
      };
      let bench: Bench | undefined;
      try {
        await zooKeeper(cluster.ensemble[0], 'create("/early", b"before-all-snapshots")');
        await askLeader(cluster, "/weights", `-X PUT -d '[{"role": "services", "weight": 5}]'`);
        // The first members miss the later changes, like members that are down during a backup.
        await takeSnapshots(0);
        const config = { role: "dev", limits: { cpus: { value: 3 } } };
        await askLeader(
          cluster,
          "/api/v1",
          `-d '${JSON.stringify({ type: "UPDATE_QUOTA", update_quota: { force: true, quota_configs: [config] } })}'`,
        );
        await zooKeeper(cluster.ensemble[1], 'create("/late", b"after-the-first-snapshot")');
        await takeSnapshots(1);
        await takeSnapshots(2);
        await cluster.bench.stop();

        bench = await Bench.start(plannedVpc(newCluster(vendor)), {
          vendor,
          image: await buildPackagesLayer(),
          snapshots: folder,
        });
        const restored = new Cluster(bench, { ensemble: NODES, masters: NODES, agents: {} });
        await bench.powerOn();
        await bench.keepingLogs("restored cluster", async () => {
          await restored.formed(600);
          const [first] = restored.ensemble;
          expect(await zooKeeper(first, 'get("/early")')).toContain("before-all-snapshots");
          expect(await zooKeeper(first, 'get("/late")')).toContain("after-the-first-snapshot");
          await eventually(120, async () => {
            expect(JSON.parse(await askLeader(restored, "/weights"))).toEqual([{ role: "services", weight: 5 }]);
            const { get_quota: quota } = JSON.parse(await askLeader(restored, "/api/v1", `-d '{"type": "GET_QUOTA"}'`));
            expect(quota.status.configs).toMatchObject([config]);
          });
        });
      } finally {
        await bench?.stop();
        rmSync(folder, { recursive: true });
      }
    },
  );
}
