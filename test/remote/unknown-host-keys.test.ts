import * as mesos from "../../lib";
import { newNetwork, newStack, Synthesized } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

const KEY = "ssh-ed25519 AAAA";

/** Each kind of machines. The named ones are host-1 and host-2. */
const MACHINES = {
  group(access: mesos.MachineAccess, stack = newStack()) {
    new mesos.NodeGroup(stack, "Hosts", { network: newNetwork(stack), access, size: 2, hostnamePrefix: "host" });
  },
  hosts(access: mesos.MachineAccess) {
    newHosts(emptyStack(), [1, 2], { access });
  },
  pool(access: mesos.MachineAccess, stack = newStack()) {
    new mesos.NodePool(stack, "Pool", { network: newNetwork(stack), access, size: 2 });
  },
  scaling(access: mesos.MachineAccess, stack = newStack()) {
    const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
    const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: mesos.ClusterSecurity.open() });
    new mesos.MesosAgentPool(stack, "Pool", { masters, access, scaling: mesos.AgentScaling.between(1, 2) });
  },
};

const create = (kind: keyof typeof MACHINES, options?: mesos.SshAccessOptions) => () =>
  MACHINES[kind](mesos.MachineAccess.ssh(options));

describe.each(["group", "hosts"] as const)("the named machines of %s", (kind) => {
  test.each<mesos.SshAccessOptions | undefined>([
    undefined,
    { strictHostKeyChecking: true },
    { hostKeys: {}, bastion: { host: "bastion.example.com", hostKey: KEY } },
  ])("refuse the options %j", (options) => {
    expect(create(kind, options)).toThrow(
      "[test/Hosts] access must verify the host keys of host-1, host-2, or SSH allows man-in-the-middle attacks; list them in " +
        "`hostKeys` or set `hostCertificateAuthority` in MachineAccess.ssh(), or accept any key with `strictHostKeyChecking: false`",
    );
  });

  test("need a key each", () => {
    expect(create(kind, { hostKeys: { "host-1": KEY } })).toThrow("must verify the host keys of host-2,");
    expect(create(kind, { hostKeys: { "host-1": KEY, "host-2": KEY } })).not.toThrow();
  });
});

test.each(["pool", "scaling"] as const)("hostKeys are not enough for %s", (kind) => {
  expect(create(kind, { hostKeys: { "pool-0001": KEY, "pool-0002": KEY } })).toThrow(
    /^\[test\/Pool.*the host keys of a pool, .*; set `hostCertificateAuthority` .*`strictHostKeyChecking: false`/,
  );
});

test.each(["group", "hosts", "pool", "scaling"] as const)("%s accepts an authority, and the opt-out", (kind) => {
  expect(create(kind, { hostCertificateAuthority: KEY })).not.toThrow();
  expect(create(kind, { strictHostKeyChecking: false })).not.toThrow();
});

test("the opt-out changes nothing in the stack, and the listed keys are still verified", () => {
  const [strict, lenient] = [{}, { strictHostKeyChecking: false }].map((options) => {
    const stack = newStack();
    MACHINES.group(mesos.MachineAccess.ssh({ hostKeys: { "host-1": KEY, "host-2": KEY }, ...options }), stack);
    return JSON.stringify(Synthesized.of(stack).json);
  });
  expect(lenient).toBe(strict);
  expect(lenient).toContain(`"host_key":"${KEY}"`);
});
