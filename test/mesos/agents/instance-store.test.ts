import {
  AgentScaling,
  Capacity,
  DockerEngine,
  ImageProvider,
  MachineContent,
  MarathonConstraint,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosReservation,
  MesosResources,
  NodeGroup,
  Size,
} from "../../../lib";
import { renderScript } from "../../../lib/in-place-update/render-script";
import { instanceStoreOf, WITHOUT_INSTANCE_STORE } from "../../../lib/machine/instance-type";
import { application, marathonWithAccess, WEB } from "../../marathon/applications/applications";
import { CAPABLE } from "../../marathon/files/loading";
import { Synthesized, warnings } from "../../support/cluster";
import { newHosts } from "../../support/stacks/hosts";
import { userData, withMasters } from "../clusters";

const LOCAL = { instanceStore: true, instanceType: "m6id.large" };
const UNIT = "data-volume-instance-store.service";
const scaling = AgentScaling.between(1, 3);

function newPool(props: Partial<MesosAgentPoolProps> = {}) {
  const { stack, masters } = withMasters();
  const pool = new MesosAgentPool(stack, "Agents", { masters, ...LOCAL, ...props });
  return { stack, pool, machine: pool.nodes._machines.builders[0].config };
}

test.each([{ size: 2 }, { scaling }])("puts the work directory and all images on the local disks (%#)", (props) => {
  const { machine } = newPool({ ...props, docker: DockerEngine.vendor(), imageProviders: [ImageProvider.DOCKER] });
  const flag = (name: string) => machine.files.find(({ path }) => path === `/etc/mesos-agent/${name}`)?.content;
  expect(flag("work_dir")).toBe("/var/lib/instance-store/mesos\n");
  expect(flag("docker_store_dir")).toBe("/var/lib/instance-store/mesos/store/docker\n");
  expect(flag("attributes/instance_store")).toBe("true\n");
  expect(machine.volumes).toEqual([]);
  expect(machine.units.find(({ name }) => name === UNIT)?.content).toContain("start /var/lib/instance-store docker containerd\n");
  const waiting = machine.dropIns.filter(({ content }) => content.includes(`Requires=${UNIT}`)).map(({ unit }) => unit);
  expect(waiting).toEqual(["containerd.service", "docker.service", "mesos-agent.service"]);
  // Stopping the unit for a restart of the agent would stop Docker.
  expect(machine.restartTriggers.flatMap(({ setupUnits }) => setupUnits)).not.toContain(UNIT);
});

test("mounts the disks at the first boot and in updates, and creates no volume", () => {
  const { stack, machine } = newPool();
  const synthesized = Synthesized.of(stack);
  expect(userData(synthesized, "Agents/Nodes")).toContain(`systemctl start ${UNIT}`);
  expect(renderScript(machine)).toContain(`/${UNIT} systemctl reload ${UNIT}`);
  expect(Object.keys(synthesized.resources("aws_ebs_volume")).filter((path) => path.startsWith("Agents"))).toEqual([]);
  expect(JSON.stringify(synthesized.resource("aws_instance", "Agents/Nodes/instance").lifecycle)).toContain(
    "instanceStore needs local NVMe disks",
  );
});

test.each<[Partial<MesosAgentPoolProps>, string]>([
  [{ instanceType: undefined }, 'instanceType must have local NVMe disks for instanceStore, got "t3.medium"'],
  [
    { instanceType: undefined, scaling, capacity: Capacity.spot({ instanceTypes: ["m6id.large", "m6i.large"] }) },
    'instanceTypes of capacity must have local NVMe disks for instanceStore, got "m6i.large"',
  ],
  [{ workDirVolume: {} }, "workDirVolume cannot be combined with instanceStore"],
  [{ workDir: "/data" }, "workDir cannot be combined with instanceStore"],
  [{ mountDisks: [{ deviceName: "/dev/sdp", mountPoint: "/data" }] }, "mountDisks cannot be combined with instanceStore"],
  [{ attributes: { instance_store: "no" } }, 'attributes.instance_store must be "true"'],
])("rejects a wrong combination (%#)", (props, message) => {
  expect(() => newPool(props)).toThrow(message);
});

test("checks the nodes that it gets", () => {
  const { stack, masters, network } = withMasters();
  const create = (id: string, nodes: MesosAgentPoolProps["nodes"]) => () =>
    new MesosAgentPool(stack, id, { masters, nodes, instanceStore: true });
  expect(create("A", newHosts(stack, [1]))).toThrow("instanceStore is not available for existing hosts");
  expect(create("B", new NodeGroup(stack, "Shared", { network }))).toThrow("instanceType of test/Shared must have local");
});

test("rejects a data volume for Docker", () => {
  const { stack, pool } = newPool({ docker: DockerEngine.vendor() });
  const volumes = [{ deviceName: "/dev/sdp", mountPoint: "/var/lib/docker" }];
  new MachineContent(stack, "Images", { nodes: pool.nodes, volumes });
  expect(pool.node.validate().join()).toContain("data volumes must not overlap");
});

test("knows which types have local disks, and their size", () => {
  const withDisks = ["m6id.large", "c5ad.large", "x2iedn.xlarge", "z1d.large", "i4i.large", "g5.xlarge", "trn1.2xlarge"];
  const without = ["m6i.large", "c7i-flex.large", "t4g.small", "g5g.xlarge", "inf2.xlarge", "hpc7a.12xlarge"];
  expect([...withDisks, ...without].filter((type) => WITHOUT_INSTANCE_STORE.test(type))).toEqual(without);
  const gigabytes = (type: string) => Math.round((instanceStoreOf(type)?.toBytes() ?? NaN) / 1e9);
  expect(["m6id.large", "m5d.4xlarge", "i4i.xlarge", "g5.xlarge"].map(gigabytes)).toEqual([118, 600, 937, NaN]);
});

test("advises a larger type for more disk", () => {
  const resources = MesosResources.parse("disk:400000");
  expect(warnings(newPool({ resources }).stack).join()).toContain("use a larger type in `instanceType`");
  expect(warnings(newPool({ resources, instanceType: "m6id.2xlarge" }).stack)).toEqual([]);
});

test("places tasks by the size of the local disks", () => {
  const errors = (instanceType: string) => {
    const { stack, masters, application: app } = application({ ...WEB, disk: Size.gibibytes(200) });
    new MesosAgentPool(stack, "Agents", { masters, ...LOCAL, instanceType });
    return app.node.validate().join();
  };
  expect(errors("m6id.large")).toContain("a larger type in `instanceType`");
  expect(errors("m6id.2xlarge")).toBe("");
});

describe("persistent volumes", () => {
  function errors(hasOtherPool: boolean, constraints?: MarathonConstraint[]): string {
    const container = { volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }] };
    const { stack, masters, application: app } = application({ ...WEB, container, constraints }, undefined, CAPABLE);
    new MesosAgentPool(stack, "Local", { masters, ...LOCAL });
    if (hasOtherPool) {
      new MesosAgentPool(stack, "Other", { masters });
    }
    return app.node.validate().join();
  }

  test("of applications must avoid the pool", () => {
    expect(errors(false)).toMatch(/cannot be in test\/Local, because a stop erases .*; add a matching fixed pool/);
    expect(errors(true)).toContain('add the constraint MarathonConstraint.unlike("instance_store", "true")');
    expect(errors(true, [MarathonConstraint.unlike("instance_store", "true")])).toBe("");
  });

  test("of reservations must avoid the pool", () => {
    const { stack, masters } = marathonWithAccess();
    const [agent] = new MesosAgentPool(stack, "Local", { masters, ...LOCAL }).nodes.hostnames;
    const volumes = [{ id: "data", containerPath: "data", size: Size.gibibytes(1) }];
    const reservation = new MesosReservation(stack, "Data", { masters, agent, role: "db", volumes });
    expect(reservation.node.validate().join()).toContain("volumes cannot be on an agent of test/Local");
  });
});
