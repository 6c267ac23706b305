import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import * as mesos from "../../lib";
import { keyDownloads } from "../../lib/machine/machine-contents";
import { Vendor, VENDORS } from "../../lib/machine/software/vendors";
import { resolveVendorKeys, withVendorKeys } from "../../lib/packages/vendor-keys";
import { newNetwork, newStack } from "../support/cluster";
import { newHosts } from "../support/stacks/hosts";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";

const [NEW, NEWER] = ["AB12".repeat(10), "CD34".repeat(10)];
const MOVED = "https://keys.example.com/2029.asc";

test("each key of each vendor's packages has a name that replaces it", () => {
  const packages = [
    mesos.MesosPackages.clusterd(),
    mesos.MesosPackages.mesosphere({ version: "1.11.0" }),
    mesos.DockerEngine.vendor(),
    mesos.JenkinsPackages.stable(),
    mesos.Sysdig.vendor(),
    mesos.TelegrafPackages.repository(),
    mesos.TelegrafPackages.repository({ version: "1.30.0" }),
  ];
  const replaced = ALL_SYSTEMS.flatMap((os) =>
    packages
      .filter((each) => !("_distribution" in each) || each._distribution === os._facts.mesosVendor)
      .map((each) => machineOf(os, each._installOn("Role", os, "amd64")))
      .flatMap((machine) =>
        Object.keys(VENDORS).filter((name) => {
          const keys = resolveVendorKeys("Defaults", { [name]: { fingerprints: [NEW] } });
          return keyDownloads(withVendorKeys(machine, keys)).some(
            ({ pin }) => pin?.fingerprints === NEW && pin.advice.includes(name),
          );
        }),
      ),
  );
  expect(new Set(replaced)).toEqual(new Set(Object.keys(VENDORS)));
});

describe("vendorKeys", () => {
  const keysOf = ({ _machines }: mesos.INodes) =>
    keyDownloads(_machines.builders[0].config).map(({ url, pin }) => `${url} ${pin?.fingerprints}`);
  const builtIn = ({ key, fingerprint }: Vendor) => `${key} ${fingerprint}`;

  function mastersOn(scope: Construct, nodes: mesos.INamedNodes): mesos.MesosMasters {
    const zooKeeper = new mesos.ZooKeeperEnsemble(scope, "ZooKeeper", { nodes });
    return new mesos.MesosMasters(scope, "Masters", { nodes, zooKeeper, security: mesos.ClusterSecurity.open() });
  }

  function stackWith(vendorKeys: Record<string, mesos.VendorKey>): TerraformStack {
    const stack = newStack();
    new mesos.MachineDefaults(stack, "Defaults", { vendorKeys });
    return stack;
  }

  test("reaches groups, pools, and pools with scaling, and leaves other vendors' keys", () => {
    const stack = stackWith({ clusterd: { fingerprints: ["ab12 ".repeat(10)] } });
    const masters = mastersOn(stack, new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack) }));
    const fixed = new mesos.MesosAgentPool(stack, "Fixed", { masters, docker: mesos.DockerEngine.vendor() });
    const scaling = new mesos.MesosAgentPool(stack, "Scaling", { masters, scaling: mesos.AgentScaling.between(1, 2) });
    const clusterd = `${VENDORS.clusterd.key} ${NEW}`;
    expect([masters, fixed, scaling].map(({ nodes }) => keysOf(nodes))).toEqual([
      [clusterd],
      [builtIn(VENDORS.dockerForUbuntu), clusterd],
      [clusterd],
    ]);
  });

  test("reaches existing hosts, with a new address", () => {
    const stack = stackWith({ clusterd: { url: MOVED, fingerprints: [NEW, NEWER] } });
    expect(keysOf(mastersOn(stack, newHosts(stack, [1])).nodes)).toEqual([`${MOVED} ${NEW},${NEWER}`]);
  });

  test("merges with outer scopes, and the innermost key wins", () => {
    const stack = stackWith({ clusterd: { fingerprints: [NEW] }, dockerForUbuntu: { fingerprints: [NEW] } });
    const masters = mastersOn(stack, new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack) }));
    const team = new Construct(stack, "Team");
    new mesos.MachineDefaults(team, "Defaults", { vendorKeys: { clusterd: { fingerprints: [NEWER] } } });
    const { nodes } = new mesos.MesosAgentPool(team, "Agents", { masters, docker: mesos.DockerEngine.vendor() });
    expect(keysOf(nodes)).toEqual([`${VENDORS.dockerForUbuntu.key} ${NEW}`, `${VENDORS.clusterd.key} ${NEWER}`]);
  });

  test.each<[Record<string, object>, string]>([
    [{ clustered: { fingerprints: [NEW] } }, 'got "clustered"; did you mean clusterd?'],
    [{ constructor: { fingerprints: [NEW] } }, "the names in vendorKeys must be among clusterd, "],
    [{ clusterd: { fingerprints: [] } }, "[test/Defaults] vendorKeys.clusterd.fingerprints must not be empty"],
    [{ clusterd: { fingerprints: ["49ACA59E"] } }, "vendorKeys.clusterd.fingerprints must be 40 hexadecimal digits"],
    [{ clusterd: { url: MOVED } }, "fingerprints is required"],
    [{ clusterd: { url: "http://example.com/key", fingerprints: [NEW] } }, "vendorKeys.clusterd.url must be an https URL"],
  ])("%j is an error", (keys, message) => {
    expect(() => stackWith(keys as Record<string, mesos.VendorKey>)).toThrow(message);
  });
});
