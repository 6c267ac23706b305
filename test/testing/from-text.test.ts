import { readFileSync } from "fs";
import { join } from "path";
import { gunzipSync } from "zlib";
import { Instance } from "@cdktf/provider-aws/lib/instance";
import { TerraformStack, TerraformVariable } from "cdktf";
import { MachineContent, ZooKeeperEnsemble } from "../../lib";
import { keyCommandLines, keyCommands, putFile } from "../../lib/in-place-update/commands";
import { keyDownloads, machineFiles } from "../../lib/machine/machine-contents";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { SynthesizedCluster } from "../../lib/testing";
import { readMachineScript } from "../../lib/testing/from-text/machine-script";
import { newNetwork, newStack } from "../support/cluster";
import { machineOf } from "../support/stacks/one-machine";

test("reads a stack of ae4495f3 as that version did", () => {
  const file = join(__dirname, "../released/stack-without-descriptions.json.gz");
  const { stack, machines, table } = JSON.parse(gunzipSync(readFileSync(file)).toString());
  const cluster = SynthesizedCluster.fromJson(JSON.stringify(stack));
  expect([cluster.machines.map(({ text }) => text), cluster.table]).toEqual([machines, table]);
  // Stacks of the first release have no manifests either.
  const locals = Object.entries(stack.locals).filter(([name]) => name.startsWith("mesos_text_"));
  const older = SynthesizedCluster.fromJson(JSON.stringify({ ...stack, locals: Object.fromEntries(locals) }));
  expect(older.machines.map(({ hostnames }) => hostnames)).toEqual([["agents-0001", "agents-0002"], ["host-1"]]);
  expect(older.table).toBe(table);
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

/** Reads the commands that older scripts of existing hosts have after `first_boot`. */
function read(fragment: MachineFragment) {
  const machine = machineOf(OperatingSystem.UBUNTU_16_04, fragment);
  const commands = [...machineFiles(machine).map(putFile), ...keyDownloads(machine).flatMap(keyCommands)];
  return { ...readMachineScript(`\nfirst_boot\n${commands.join("\n")}`, machine.fqdn), machine };
}

test.each([
  ["with text", "a\nb\n"],
  ["without content", ""],
  ["with only a line break", "\n"],
  ["without a line break at the end", "a"],
  ["with the end of a here-document", "END\nEND_2\nput 0644 /etc/b <<'END'\n"],
  ["with text like a command", "directory 0755 root /srv\nSERVICES='other'\nfirst_boot\n"],
  ["with characters that a shell cannot pass", "a\u0000b\r\n"],
])("reads a file %s", (_, content) => {
  const { files, directories, services } = read({ files: [{ path: "/etc/a file", content, mode: "0600" }] });
  expect(files).toEqual([{ path: "/etc/a file", content, mode: "0600", base64: false }]);
  expect([directories, services]).toEqual([[], {}]);
});

test("reads binary files as base64", () => {
  const content = Buffer.from([0xff, 0xfe, 0]).toString("base64");
  expect(read({ files: [{ path: "/etc/key", content, encoding: "b64" }] }).files[0]).toMatchObject({ content, base64: true });
});

test("reads the download of repository keys as commands", () => {
  const key = { kind: "url" as const, url: "https://example.com/it's.asc" };
  const repository = { kind: "apt" as const, name: "mesos", uri: "http://example.com", suite: "./", components: [], key };
  const { commands, machine } = read({ repositories: [repository] });
  expect(commands).toEqual(["signing_key /etc/apt/keyrings/mesos.gpg https://example.com/it's.asc gpg --dearmor"]);
  expect(keyCommandLines(keyDownloads(machine))).toEqual(commands);
});
