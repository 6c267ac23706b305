import assert from "assert";
import { mkdtempSync, readFileSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { setTimeout } from "timers/promises";
import {
  ClusterSecurity,
  ExistingHostsProps,
  MachineCertificates,
  MesosMasters,
  MesosMastersProps,
  MesosTls,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../../lib";
import { MachineConfig } from "../../../lib/machine/merge";
import { eventually } from "../eventually";
import { Certificate } from "../keys/certificate";
import { mesosDebFile } from "../machine/mesos-debs";
import { emptyStack, newHosts } from "../stacks/hosts";
import { machineConfigs } from "../stacks/machine-configs";
import { HANGS, output } from "../tools";
import { become, CLIENT_PORT, ensembleOnLoopback, Member } from "../zookeeper/members";
import { Master, MASTER_PORT, ZK_PASSWORD } from "./master";

const NUMBERS = [1, 2, 3];
const MAX_ABORTS = 6;

/** Three machines with ZooKeeper and a master, which has mutual TLS and a password for ZooKeeper. */
export function masterMachines(props: Partial<MesosMastersProps> = {}, hosts: Partial<ExistingHostsProps> = {}): MachineConfig[] {
  const stack = emptyStack();
  const nodes = newHosts(stack, NUMBERS, hosts);
  const unused = Secret.unsafePlainText("unused");

  new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, clientPort: CLIENT_PORT }),
    port: MASTER_PORT,
    tls: MesosTls.mutual(MachineCertificates.fromAuthority({ certificate: unused, privateKey: unused })),
    zkAuthentication: { username: "mesos", password: Secret.unsafePlainText(ZK_PASSWORD) },
    security: ClusterSecurity.open(),
    ...props,
  });
  return [...machineConfigs(stack).values()];
}

/** These machines' daemons on loopback addresses. ZooKeeper is real, and so is Mesos with `MESOS_DEBS`. */
export class LoopbackCluster {
  public readonly masters: readonly Master[];

  private readonly folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  private readonly members: readonly Member[];

  /** @param network the first three numbers of the addresses. Suites that run at the same time must use different ones */
  public constructor(network: string) {
    const { folder } = this;
    output("dpkg-deb", ["--extract", mesosDebFile("aventer-mesos"), folder]);
    const certificate = certificateFor(folder, network);
    this.masters = masterMachines().map((machine) => new Master({ folder, network, certificate }, machine));

    const model = ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, NUMBERS.length, network);
    this.members = model.members.map(({ hostname }) => new Member(folder, model, hostname));
  }

  public get aborts(): number {
    return this.masters.reduce((sum, { aborts }) => sum + aborts, 0);
  }

  public async start(): Promise<void> {
    await become(["follower", "follower", "leader"], this.members);
    this.masters.forEach((master) => master.start());
    await this.formed();
  }

  /** Waits until a master has recovered the registry. One abort can cause the next without end. */
  public async leader(): Promise<Master> {
    const [end, abortsBefore] = [Date.now() + HANGS, this.aborts];
    for (;;) {
      const leader = this.masters.find(({ leadsSince }) => leadsSince !== undefined);
      if (leader !== undefined) {
        return leader;
      }

      const aborts = this.aborts - abortsBefore;
      assert(aborts < MAX_ABORTS && Date.now() < end, `no master leads after ${aborts} aborts`);
      await setTimeout(300);
    }
  }

  /** Waits until all masters vote and know the leader, and returns it. */
  public async formed(): Promise<Master> {
    await this.leader();
    for (const master of this.masters) {
      await eventually(120, async () => {
        assert.equal(JSON.parse((await master.ask("/metrics/snapshot")).text)["registrar/log/recovered"], 1);
        assert.equal((await master.ask("/redirect")).status, 307);
      });
    }
    return this.leader();
  }

  /** Restarts the leader, as an apply does. For a `reboot`, the old leader stays down until its successor leads. */
  public async handOver(kind: "restart" | "reboot"): Promise<{ aborts: number; milliseconds: number }> {
    const old = await this.formed();
    const [abortsBefore, start] = [this.aborts, performance.now()];

    await old.stop();
    if (kind === "reboot") {
      await this.leader();
    }
    old.start();

    const { leadsSince = NaN } = await this.formed();
    return { aborts: this.aborts - abortsBefore, milliseconds: leadsSince - start };
  }

  public async stop(): Promise<void> {
    await Promise.all([...this.members, ...this.masters].map((daemon) => daemon.stop()));
    rmSync(this.folder, { recursive: true, force: true });
  }
}

function certificateFor(cwd: string, network: string): Certificate {
  const names = NUMBERS.map((number) => `IP:${network}.${number},DNS:${network}.${number}`).join();
  const request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=masters"];
  output("openssl", [...request, "-addext", `subjectAltName=${names}`, "-keyout", "key", "-out", "certificate"], { cwd });

  const read = (name: string) => readFileSync(join(cwd, name), "utf8");
  return { certificate: read("certificate"), privateKey: read("key") };
}
