import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import {
  ClusterSecurity,
  DefaultSetting,
  MachineDefaults,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  NodeGroup,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { MAX_SMALL_POOL } from "../../../../lib/nodes/large-pools";
import { newNetwork, newStack, Synthesized } from "../../../support/cluster";
import { describeWithAws } from "../../../support/embedded-aws";
import { Terraform } from "../../../support/terraform/terraform";

const AGENT = "agents-0002";

function cluster(props: Partial<MesosAgentPoolProps> = {}) {
  const stack = newStack();
  new MachineDefaults(stack, "Defaults", { ignoreDefaults: [DefaultSetting.ACCESS] });
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "Zk", { nodes }),
    security: ClusterSecurity.open(),
    deletionProtection: false,
  });
  new MesosAgentPool(stack, "Agents", { masters, size: MAX_SMALL_POOL + 1, workDirVolume: { finalSnapshot: false }, ...props });
  return Synthesized.of(stack).json;
}

describeWithAws("a deployed large pool", (aws) => {
  const folder = mkdtempSync(join(tmpdir(), "terraform-"));
  let terraform: Terraform;

  async function ofAgent(wanted: string) {
    const [{ name, values }] = (await terraform.resources()).filter(({ type, index }) => type === wanted && index === AGENT);
    return { address: `${wanted}.${name}["${AGENT}"]`, values };
  }

  /** One option for each of these resources of the agent. */
  const options = (option: string, ...types: string[]) =>
    Promise.all(types.map(async (type) => `${option}=${(await ofAgent(type)).address}`));

  /** Saves a plan, and returns what it does to instances. */
  async function plannedInstances(...flags: string[]): Promise<string[]> {
    const changes = await terraform.changes("-refresh=false", ...flags);
    return changes
      .filter(({ address }) => address.startsWith("aws_instance."))
      .map(({ address, change }) => `${address.split('"')[1]}: ${change.actions.join(" and ")}`);
  }

  /** The same kind of plan as that of the command `replace`. */
  async function replace(...types: string[]): Promise<void> {
    const targets = await options("-target", ...types, "aws_volume_attachment");
    expect(await plannedInstances(...(await options("-replace", ...types)), ...targets)).toEqual([`${AGENT}: delete and create`]);
    await terraform.run("apply", "plan");
  }

  beforeAll(async () => {
    terraform = new Terraform(folder, aws());
    terraform.writeJson(cluster({ size: 3 }));
    await terraform.apply();
  });
  beforeEach(() => terraform.writeJson(cluster()));
  afterAll(() => rmSync(folder, { recursive: true }));

  test("keeps the machines that it had as a small pool", async () => {
    expect(await terraform.apply()).not.toMatch(/^aws_\S+: Destroying/m);
    expect(aws().machines()).toHaveLength(MAX_SMALL_POOL + 2);
  });

  test("refuses to replace only a volume", async () => {
    const { status, errors } = await terraform.try("plan", ...(await options("-replace", "aws_ebs_volume")));
    const message = errors.replace(/\s+/g, " ");

    expect(status).toBe(1);
    expect(message.match(/Error: /g)).toHaveLength(1);
    expect(message).toContain(`mesos-constructs replace ${AGENT} --volume mesos-agent`);
    expect(message).toContain(`-replace='${(await ofAgent("aws_instance")).address}'`);
  });

  test("gets additional volumes without a new instance", async () => {
    terraform.writeJson(cluster({ mountDisks: [{ deviceName: "/dev/sdp", mountPoint: "/data", size: Size.gibibytes(10) }] }));
    expect(await plannedInstances()).toEqual([]);
  });

  test("replaces a volume together with its instance, which gets the user data of a small pool", async () => {
    const volumeId = async () => String((await ofAgent("aws_ebs_volume")).values.id).replace("-", "");
    const userData = () =>
      aws()
        .machines()
        .flatMap((machine) => (machine.userData.includes(`hostname: ${AGENT}`) ? machine.userData : []));
    const [oldId, [oldText]] = [await volumeId(), userData()];

    await replace("aws_instance", "aws_ebs_volume");

    expect(await volumeId()).not.toBe(oldId);
    expect(userData()).toEqual([oldText.replaceAll(oldId, await volumeId())]);
  });

  test("replaces an instance together with its interface", async () => {
    await replace("aws_network_interface");

    const [instance, networkInterface] = [await ofAgent("aws_instance"), await ofAgent("aws_network_interface")];
    expect(instance.values.primary_network_interface_id).toBe(networkInterface.values.id);
  });

  test("becomes a small pool, and loses only its last machine", async () => {
    terraform.writeJson(cluster({ size: MAX_SMALL_POOL }));
    expect(await plannedInstances()).toEqual(["agents-0021: delete"]);
  });

  test("can be destroyed", async () => {
    await terraform.run("destroy", "-auto-approve", "-refresh=false");
    expect(aws().machines()).toEqual([]);
  });
});
