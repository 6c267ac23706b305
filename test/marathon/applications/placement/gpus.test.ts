import { TerraformStack } from "cdktf";
import { JenkinsMesos, MachineImage, MarathonPod, MesosAgentPool, MesosMasters, MetronomeJob } from "../../../../lib";
import { nvidiaGpusOf } from "../../../../lib/machine/instance-type";
import { LEAST } from "../../../jenkins/jenkinses";
import { withMasters } from "../../../mesos/clusters";
import { metronomeWithAccess as withMetronome } from "../../../metronome/jobs/jobs";
import { warnings } from "../../../support/cluster";
import { application, Options, WEB } from "../applications";

const GPUS = { instanceType: "g5.2xlarge", image: MachineImage.ami("ami-1"), nvidiaGpus: {}, attributes: { kind: "gpu" } };
const ENABLED = { enableFeatures: ["gpu_resources"] };
const NO_CAPABILITY = "cannot use test/Gpus, because the masters offer agents with GPUs only to frameworks with the capability";

const aboutGpus = (stack: TerraformStack) =>
  warnings(stack)
    .filter((text) => text.includes("cannot use test/Gpus"))
    .join();

function placed(options: Partial<Options>, marathonOptions: object = {}, pool: object = {}) {
  const cluster = application({ ...WEB, ...options }, undefined, { options: marathonOptions });
  cluster.pool("Gpus", { ...GPUS, ...pool });
  return { errors: cluster.application.node.validate().join(), warnings: warnings(cluster.stack).join() };
}

describe("an application without gpus, whose only pool has GPUs", () => {
  test.each(["g5.2xlarge", "g99.large"])("gets no offers from %s by default", (instanceType) => {
    const found = placed({}, {}, { instanceType });
    expect(found).toEqual({ errors: "", warnings: expect.stringContaining(NO_CAPABILITY) });
    expect(found.warnings).toMatch(/add gpu_resources to options.enableFeatures .* and set options.gpuSchedulingBehavior/);
  });

  test("runs only while all GPUs are in use if Marathon restricts them", () => {
    expect(placed({}, ENABLED)).toEqual({ errors: "", warnings: expect.stringContaining("keeps agents with free GPUs") });
  });

  test("runs after following the advice", () => {
    const found = placed({}, { ...ENABLED, gpuSchedulingBehavior: "unrestricted" });
    expect(found).toEqual({ errors: "", warnings: expect.not.stringContaining("GPU") });
  });
});

test("a pod with gpus needs Marathon's feature", () => {
  const { stack, marathon, pool } = application();
  pool("Gpus", GPUS);
  const definition = { id: "/pod", containers: [{ name: "main", resources: { gpus: 1 } }] };
  const errors = new MarathonPod(stack, "Pod", { marathon, definition }).node.validate();
  expect(errors.join()).toContain("GPU_RESOURCES; add gpu_resources to options.enableFeatures");
});

test.each([
  [{}, NO_CAPABILITY],
  [{ gpuSchedulingBehavior: "unrestricted" }, /^$/],
])("a job on Metronome with the options %j", (options, expected) => {
  const { stack, metronome, masters } = withMetronome(undefined, { options });
  new MesosAgentPool(stack, "Gpus", { masters, ...GPUS });
  expect(new MetronomeJob(stack, "Job", { metronome, id: "job", cmd: "true" }).node.validate()).toEqual([]);
  expect(aboutGpus(stack)).toMatch(expected);
});

describe("a template of Jenkins that matches only agents with GPUs", () => {
  const agentTemplates = [{ label: "gpu", attributes: { kind: "gpu" } }];

  test.each([
    [{}, /cannot use test\/Gpus.*set flags.filterGpuResources of the masters to false/],
    [{ filterGpuResources: false }, /^$/],
  ])("with the masters' flags %j", (flags, expected) => {
    const { stack, masters } = withMasters({ flags });
    new MesosAgentPool(stack, "Gpus", { masters, ...GPUS });
    new MesosAgentPool(stack, "Others", { masters });
    expect(new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, agentTemplates }).node.validate()).toEqual([]);
    expect(aboutGpus(stack)).toMatch(expected);
  });

  test("gets a warning with imported masters, whose flags are unknown", () => {
    const { stack, zooKeeper, network } = withMasters();
    const masters = MesosMasters.fromMesosMastersAttributes(stack, "Old", { zooKeeper, network, securityGroupId: "sg-1" });
    new MesosAgentPool(stack, "Gpus", { masters, ...GPUS });
    expect(new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, agentTemplates }).node.validate()).toEqual([]);
    expect(warnings(stack).join()).toContain(NO_CAPABILITY);
  });
});

describe("the GPUs of an instance type", () => {
  test("limit an application", () => {
    expect(placed({ gpus: 4 }, ENABLED).errors).toContain("gpus of the application /web/server must be at most 1,");
    expect(placed({ gpus: 4 }, ENABLED, { instanceType: "g5.12xlarge" }).errors).toBe("");
  });

  test.each([
    [{ instanceType: "m6i.xlarge" }, "do not start, because the instance type has no Nvidia GPU"],
    [{ nvidiaGpus: { nvidiaGpuDevices: [0, 1] } }, "nvidiaGpuDevices must be indices below 1"],
  ])("must fit %j", (pool, warning) => {
    expect(placed({}, ENABLED, pool).warnings).toContain(warning);
  });

  test("are unknown for new families and sizes", () => {
    const types = ["g4ad.xlarge", "inf2.xlarge", "g5.16xlarge", "g5g.16xlarge", "g4dn.metal", "g6f.large", "p9.48xlarge"];
    expect(types.map(nvidiaGpusOf)).toEqual([0, 0, 1, 2, 8, undefined, undefined]);
  });
});
