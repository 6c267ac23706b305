import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import {
  ClusterSecurity,
  MachineImage,
  MesosFramework,
  MesosFrameworkProps,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { newNetwork } from "../../../support/cluster";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines, vendorRepository, VendorRepository } from "../../../support/machine";
import { INTERNET } from "../../../support/machine/internet";
import { benchStack } from "../bench-stack";
import { RunningCluster, SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";

/** Frameworks by construct ID. */
type Frameworks = Record<string, Partial<MesosFrameworkProps>>;

const NODES = ["node-1"];
const STARTS = "/var/lib/mesos-framework/starts";
const SCHEDULER = 'id -un >> "${STATE_DIRECTORY:-/tmp}/starts" && exec python3 -m http.server "$PORT"';

const credential = (principal: string) => ({ principal, secret: Secret.unsafePlainText("secret") });

const clusterStack =
  (vendor: VendorRepository) =>
  (frameworks: Frameworks, { publicKey, access }: SshAccess) => {
    const stack = benchStack();
    const nodes = new NodeGroup(stack, "Node", {
      network: newNetwork(stack, { availabilityZones: ["eu-west-1a"] }),
      size: 1,
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami("ami-1"),
      keyName: new KeyPair(stack, "Operator", { keyName: "operator", publicKey }).keyName,
      sshCidrs: [`${INTERNET.operator}/32`],
      access,
    });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const masters = new MesosMasters(stack, "Masters", {
      nodes,
      zooKeeper,
      packages,
      authentication: { http: false, credentials: [credential("other")] },
      security: ClusterSecurity.open(),
    });
    const authentication = credential("batch");
    for (const [id, props] of Object.entries(frameworks)) {
      new MesosFramework(stack, id, {
        masters,
        command: ["sh", "-c", SCHEDULER],
        port: 8000,
        role: "batch",
        authentication,
        ...props,
      });
    }
    return stack;
  };

describeWithTerraform("with Terraform", () =>
  describeMachines("a framework on the machines of running masters", describeChanges),
);

function describeChanges(): void {
  let running: RunningCluster<Frameworks>;

  beforeAll(async () => {
    const vendor = await vendorRepository();
    const members = { ensemble: NODES, masters: NODES, agents: {} };
    running = await RunningCluster.startUpdated<Frameworks>({
      stack: clusterStack(vendor),
      settings: { Batch: { dataVolume: {} } },
      members,
      vendor,
    });
  });
  afterAll(() => running?.stop());

  const observe = (name: string, body: () => Promise<void>) => test(name, () => running.bench.keepingLogs(name, body));
  const onNode = async (script: string) => (await running.machine("node-1").try(script)).output.trim();
  const schedulers = () => onNode("ps -eo user:32 | grep ^framework-");
  const starts = () => running.machine("node-1").run(`cat ${STARTS}`);

  /** Applies a change that must leave the instances alone. Returns the restarted services. */
  async function apply(frameworks: Frameworks): Promise<string[]> {
    const output = await running.deploy(frameworks);
    expect(output).not.toMatch(/# aws_instance\./);
    return [...output.matchAll(/: restarting ([\w-]+)/g)].map(([, service]) => service);
  }

  observe("runs with its volume", async () => {
    await eventually(60, async () => expect(await schedulers()).toBe("framework-batch"));
    expect(await onNode("findmnt -no FSTYPE /var/lib/mesos-framework")).toBe("ext4");
  });

  observe("keeps its state after a rename, which restarts no master", async () => {
    expect(await apply({ Renamed: { dataVolume: {} } })).toEqual(["framework-renamed"]);
    expect(await schedulers()).toBe("framework-renamed");
    expect(await starts()).toBe("framework-batch\nframework-renamed\n");
  });

  observe("leaves its state and no secret when it is removed", async () => {
    expect(await apply({})).toEqual(["mesos-master"]);
    expect(await schedulers()).toBe("");
    expect(await onNode("find /etc -path '*framework-*' ! -type d; grep -rlw batch /etc/mesos*")).toBe("");
    expect(await starts()).toContain("framework-renamed");
  });

  observe("starts when it is added", async () => {
    expect((await apply({ Added: {} })).sort()).toEqual(["framework-added", "mesos-master"]);
    expect(await schedulers()).toBe("framework-added");
  });
}
