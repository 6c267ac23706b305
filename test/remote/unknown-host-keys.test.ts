import { App } from "cdktf";
import { MachineAccess, MachineImage, NodeGroup, NodePool, SshAccessOptions, ZooKeeperEnsemble } from "../../lib";
import { newNetwork, newStack, warnings } from "../support/cluster";
import { emptyStack, newHosts } from "../support/stacks/hosts";

const KEY = "ssh-ed25519 AAAA";
const image = MachineImage.ami("ami-1");

/** Warnings about two groups, a pool, and hosts with the same access. */
function warningsFor(access: MachineAccess): string[] {
  const stack = newStack();
  const network = newNetwork(stack);
  new NodeGroup(stack, "Masters", { network, image, access, size: 2, hostnamePrefix: "master" });
  new NodeGroup(stack, "Others", { network, image, access, size: 1, hostnamePrefix: "other" });
  new NodePool(stack, "Agents", { network, image, access, size: 2 });
  if (access._ssh !== undefined) {
    newHosts(stack, [1, 2], { access });
  }
  return warnings(stack);
}

const warningsForSsh = (options: SshAccessOptions) => warningsFor(MachineAccess.ssh(options));

test("warns once about access without host keys", () => {
  const warning =
    "test/Masters: SSH does not verify the host keys of any machine, which allows man-in-the-middle attacks; " +
    "set `hostKeys` or `hostCertificateAuthority` in MachineAccess.ssh()";
  expect(warningsForSsh({})).toEqual([warning]);
  expect(warningsForSsh({ hostKeys: {}, bastion: { host: "bastion.example.com", hostKey: KEY } })).toEqual([warning]);
});

test("warns about each access object in each app", () => {
  const access = MachineAccess.ssh();
  const hosts = (stack = emptyStack(), way = access, first = 1) =>
    newHosts(stack, [first], { access: way }, `Hosts${first}`).node.path;
  const stack = emptyStack();
  const paths = [hosts(stack), hosts(stack, MachineAccess.ssh(), 2)];
  hosts(stack, access, 3);
  expect(warnings(stack).map((line) => line.split(":")[0])).toEqual(paths);
  const app = new App();
  const [one, two] = ["one", "two"].map((id) => emptyStack(id, app));
  [one, two].forEach((each, index) => hosts(each, access, index + 1));
  expect([one, two].map((each) => warnings(each).length)).toEqual([1, 0]);
});

test("lists machines without a host key, and pools", () => {
  expect(warningsForSsh({ hostKeys: { "master-1": KEY, "other-1": KEY } })).toEqual([
    "test/Masters: SSH does not verify the host keys of master-2, which allows man-in-the-middle attacks; add their keys to `hostKeys`",
    "test/Agents: SSH does not verify the host keys of pools, which allows man-in-the-middle attacks; set `hostCertificateAuthority`",
    "test/Hosts: SSH does not verify the host keys of host-1, host-2, which allows man-in-the-middle attacks; add their keys to `hostKeys`",
  ]);
});

test("does not warn about an authority, hosts with known keys, and Systems Manager", () => {
  expect(warningsForSsh({ hostCertificateAuthority: KEY })).toEqual([]);
  expect(warningsFor(MachineAccess.systemsManager())).toEqual([]);
  const stack = emptyStack();
  newHosts(stack, [1, 2], { access: MachineAccess.ssh({ hostKeys: { "host-1": KEY, "host-2": KEY } }) });
  expect(warnings(stack)).toEqual([]);
});

test("warns about dedicated machines of a component", () => {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), image, access: MachineAccess.ssh() });
  expect(warnings(stack)).toEqual([expect.stringMatching(/^test\/ZooKeeper\/Nodes: SSH does not verify the host keys/)]);
});
