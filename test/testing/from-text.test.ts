import { Instance } from "@cdktf/provider-aws/lib/instance";
import { TerraformStack, TerraformVariable } from "cdktf";
import { MachineContent, ZooKeeperEnsemble } from "../../lib";
import { VERSION, VERSION_OUTPUT } from "../../lib/contracts/stack/version";
import { putFile } from "../../lib/in-place-update/commands";
import { MachineFile } from "../../lib/machine/machine-fragment";
import { SynthesizedCluster } from "../../lib/testing";
import { readStoredFiles } from "../../lib/testing/from-text/stored-files";
import { newNetwork, newStack } from "../support/cluster";

describe("a stack of a different version", () => {
  function readWith(output: object, command = "mkdir /var/lib/mesos-constructs") {
    const instance = { user_data: `#cloud-config\nruncmd: [${command}]\n` };
    return SynthesizedCluster.fromJson(JSON.stringify({ resource: { aws_instance: { instance } }, output }));
  }

  test("is refused with its version", () => {
    expect(() => readWith({ [VERSION_OUTPUT]: { value: { version: "0.4.0", format: 2 } } })).toThrow(
      `must be synthesized with mesos-constructs ${VERSION}, got "0.4.0"; synthesize it again, or read it with the version`,
    );
  });

  test("is refused if it has the library's machines, and records no version", () => {
    expect(() => readWith({})).toThrow(`must be synthesized with mesos-constructs ${VERSION}; synthesize it again`);
  });

  test("is not inferred from a user's instance that runs the command", () => {
    expect(() => readWith({}, "npx mesos-constructs status")).not.toThrow();
  });
});

test.each([
  ["an override", (instance: Instance, text: string) => instance.addOverride("user_data", text)],
  [
    "an override of the stack",
    (instance: Instance, text: string) =>
      instance.cdktfStack.addOverride(`resource.aws_instance.${instance.friendlyUniqueId}.user_data`, text),
  ],
  ["its property", (instance: Instance, text: string) => (instance.userData = text)],
])("shows user data that %s has replaced, instead of the description", (_, replace) => {
  const stack = newStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const [instance] = stack.node.findAll().filter((each) => each instanceof Instance);
  replace(instance, "#cloud-config\nhostname: own\nfqdn: own.example\nruncmd: [echo mesos-constructs]\n");
  expect(SynthesizedCluster.fromStack(stack).machines.map(({ name, files }) => [name, files])).toEqual([["own", []]]);
});

test("the description of a machine with replaced user data can refer to a different stack", () => {
  const stack = newStack();
  const other = new TerraformStack(stack.node.root, "other");
  const { nodes } = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack), size: 1 });
  const content = new TerraformVariable(other, "team", {}).stringValue;
  new MachineContent(stack, "Own", { nodes, files: [{ path: "/etc/team", content }] });
  const [instance] = stack.node.findAll().filter((each) => each instanceof Instance);
  instance.userData = instance.userDataBase64 = "";
  stack.prepareStack();
  expect(JSON.stringify(stack.toTerraform().locals)).not.toContain("${var.team}");
});

function readStored(file: MachineFile) {
  return readStoredFiles(putFile(file));
}

test.each([
  ["with text", "a\nb\n"],
  ["without content", ""],
  ["with only a line break", "\n"],
  ["without a line break at the end", "a"],
  ["with the end of a here-document", "END\nEND_2\nput 0644 /etc/b <<'END'\n"],
  ["with text like a command", "directory 0755 root /srv\nSERVICES='other'\nfirst_boot\n"],
  ["with characters that a shell cannot pass", "a\u0000b\r\n"],
])("reads a stored file %s", (_, content) => {
  expect(readStored({ path: "/etc/a file", content, mode: "0600" })).toEqual([
    { path: "/etc/a file", content, mode: "0600", base64: false },
  ]);
});

test("reads binary files as base64", () => {
  const content = Buffer.from([0xff, 0xfe, 0]).toString("base64");
  expect(readStored({ path: "/etc/key", content, encoding: "b64" })[0]).toMatchObject({ content, base64: true });
});
