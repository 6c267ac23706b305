import { Testing } from "cdktf";
import { DatabaseCluster } from "../../../examples/database/stack";
import * as mesos from "../../../lib";
import { newNetwork, newStack, warnings } from "../../support/cluster";

const DEBIAN = { operatingSystem: mesos.OperatingSystem.DEBIAN_12, access: mesos.MachineAccess.systemsManager() };
const isAboutAgent = (warning: string) => warning.includes("amazon-ssm-agent");

/** The warnings about a group, a pool, and a pool with `scaling`. */
function warned(defaults: mesos.MachineDefaultsProps, content?: Partial<mesos.MachineContentProps>): string[] {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", defaults);
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack) });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
  const fixed = new mesos.MesosAgentPool(stack, "Fixed", { masters });
  const scaling = new mesos.MesosAgentPool(stack, "Scaling", { masters, scaling: mesos.AgentScaling.between(1, 2) });
  if (content !== undefined) {
    [masters, fixed, scaling].forEach((each) => new mesos.MachineContent(each, "Agent", { nodes: each.nodes, ...content }));
  }
  Testing.synth(stack, true);
  return warnings(stack).filter(isAboutAgent);
}

test.each<[string, mesos.MachineDefaultsProps]>([
  ["Debian's default image", DEBIAN],
  [
    "a lookup in Debian's account",
    { ...DEBIAN, image: mesos.MachineImage.lookup({ owner: "136693071363", name: "debian-12-*" }) },
  ],
  ["a proxy, whose settings mention the agent", { ...DEBIAN, proxy: { url: "http://proxy.example.com:3128" } }],
])("synthesis names the missing agent for each kind of nodes with %s", (_, defaults) => {
  expect(warned(defaults)).toEqual(
    Array(3).fill(expect.stringContaining("needs amazon-ssm-agent, which the image of Debian 12 lacks")),
  );
});

test.each<[string, mesos.MachineDefaultsProps]>([
  ["Ubuntu", { access: DEBIAN.access }],
  ["SSH", { ...DEBIAN, access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }) }],
  ["no access", { ...DEBIAN, access: undefined, ignoreDefaults: [mesos.DefaultSetting.ACCESS] }],
  ["the user's image", { ...DEBIAN, image: mesos.MachineImage.ami("ami-1") }],
])("it says nothing with %s", (_, defaults) => {
  expect(warned(defaults)).toEqual([]);
});

test.each<[string, Partial<mesos.MachineContentProps>]>([
  ["a package", { packages: [{ name: "amazon-ssm-agent" }] }],
  [
    "a download",
    { downloads: [{ url: "https://example.com/amazon-ssm-agent.deb", sha256: "0".repeat(64), path: "/opt/ssm.deb" }] },
  ],
  ["a script", { files: [{ path: "/opt/install", content: "snap install amazon-ssm-agent --classic\n" }] }],
])("it says nothing if the content installs the agent with %s", (_, content) => {
  expect(warned(DEBIAN, content)).toEqual([]);
});

describe("without access", () => {
  const { operatingSystem } = DEBIAN;
  const image = mesos.MachineImage.ami("ami-1");

  test("synthesis fails for each kind of nodes with Debian's image, and prints the choices", () => {
    const error = "access is required, .* images of Debian 12 lack; .*MachineAccess.ssh.*ignoreDefaults: .DefaultSetting.ACCESS.";
    expect(() => warned({ operatingSystem })).toThrow(new RegExp(`(${error}.*){3}`, "s"));
  });

  test.each([mesos.OperatingSystem.CENTOS_7, mesos.OperatingSystem.RHEL_7])("it fails for every image of %s", (system) => {
    const stack = newStack();
    new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), operatingSystem: system, image });
    expect(() => stack.runAllValidations()).toThrow("[test/Nodes] access is required");
  });

  test("it accepts Ubuntu, the user's image of Debian, and content that installs the agent", () => {
    expect(warned({})).toEqual([]);
    expect(warned({ operatingSystem, image })).toEqual([]);
    expect(warned({ operatingSystem }, { packages: [{ name: "amazon-ssm-agent" }] })).toEqual([]);
  });
});

test("the example of a database has an image with the agent", () => {
  const stack = new DatabaseCluster(Testing.app(), "database");
  expect(Testing.synth(stack, true)).toContain("ubuntu-noble");
  expect(warnings(stack).filter(isAboutAgent)).toEqual([]);
});
