import { MachineFile } from "../../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import { placeholder } from "../../../lib/machine/placeholders";
import { UserData } from "../../../lib/nodes/aws/user-data";
import { MachineBuilder } from "../../../lib/nodes/machine-builder";
import { MACHINE } from "../../support/stacks/one-machine";
import { synthesized, TOKEN } from "../../support/terraform/references";
import { configured, LIMIT, userData } from "./user-data.fixtures";

const REFERENCE = "${local.address}";

/** Size of a template after Terraform has removed its escapes. */
const bytesOf = (template: string) => Buffer.byteLength(template.replaceAll("$${", () => "${"));

/** A file that fills the user data up to a size, if its end has the given length. */
function fileFor(bytes: number, end = "\n", lengthOfEnd = end.length): MachineFile {
  const empty = userData({ path: "/etc/a", content: "x\n" }).plain as string;
  return { path: "/etc/a", content: `${"x".repeat(bytes - bytesOf(empty) - lengthOfEnd + 2)}${end}` };
}

test("user data is a readable cloud-config with references", () => {
  const data = userData({ path: "/etc/mesos-master/ip", content: `${placeholder("private_ip")}\n` });
  expect(data.plain).toMatch(/^#cloud-config\n/);
  expect(synthesized(data.plain as string)).toContain(`content: |\n    ${REFERENCE}\n`);
  expect(data.compressed).toBeUndefined();
  expect(data.validate()).toEqual([]);
});

test("a machine without components has user data", () => {
  const machine = new MachineBuilder({ path: "Stack/n", operatingSystem: OperatingSystem.DEBIAN_12, machine: MACHINE });
  const data = new UserData(machine, "");
  expect(data.plain).toContain("hostname: zk-1\n");
  expect(data.validate()).toEqual([]);
});

test("user data is compressed above 16,384 bytes", () => {
  const fits = userData(fileFor(LIMIT));
  expect(bytesOf(fits.plain as string)).toBe(LIMIT);
  expect(fits.compressed).toBeUndefined();
  const more = userData(fileFor(LIMIT + 1));
  expect(more.plain).toBeUndefined();
  expect(more.compressed).toMatch(/^\$\{sensitive\(base64gzip\("#cloud-config\\n.*"\)\)\}$/);
  expect([fits.validate(), more.validate()]).toEqual([[], []]);
});

test("the limit counts bytes, not characters", () => {
  const { content } = fileFor(LIMIT);
  const file = (last: string) => ({ path: "/etc/a", content: `${last}${content.slice(1)}` });
  expect(userData(file("x")).plain).toBeDefined();
  expect(userData(file("é")).plain).toBeUndefined();
});

test.each([
  ["a placeholder", placeholder("private_ip"), 15],
  ["a value that is known after apply", TOKEN, 64],
])("%s counts with its longest value", (_, reference, longest) => {
  const at = (bytes: number) => userData(fileFor(bytes, `${reference}\n`, longest + 1));
  expect(synthesized(at(LIMIT).plain as string)).toContain("local.address");
  expect(at(LIMIT + 1).plain).toBeUndefined();
});

test("escapes do not count, because the machine does not get them", () => {
  const { content } = fileFor(LIMIT);
  const data = userData({ path: "/etc/a", content: `${"${".repeat(1000)}${content.slice(2000)}` });
  expect(data.plain).toContain("$${".repeat(1000));
  expect(bytesOf(data.plain as string)).toBe(LIMIT);
});

test("many references count as text that does not compress", () => {
  const tokens = Array.from({ length: 500 }, (_, i) => `\${TfToken[TOKEN.${i}]}`).join("\n");
  expect(userData({ path: "/etc/a", content: tokens }).validate()).toHaveLength(1);
  expect(userData({ path: "/etc/a", content: Array.from({ length: 500 }, () => TOKEN).join("\n") }).validate()).toEqual([]);
});

test("rejects a role that conflicts with another one, and stays unchanged", () => {
  const machine = configured({ path: "/etc/a", content: "a\n" });
  const data = new UserData(machine, "");
  const before = data.plain;
  const role = { name: "Stack/Other", configure: () => ({ files: [{ path: "/etc/a", content: "b\n" }] }) };
  expect(() => machine.addRole(role)).toThrow(
    "[Stack/Nodes/zk-1] two roles set different content for the file /etc/a: Stack/Role and Stack/Other",
  );
  expect(data.plain).toBe(before);
});

test("includes roles that are added later", () => {
  const machine = configured();
  const data = new UserData(machine, "");
  expect(data.plain).not.toContain("/etc/b");
  machine.addRole({ name: "Stack/Other", configure: () => ({ files: [{ path: "/etc/b", content: "b\n" }] }) });
  expect(data.plain).toContain("/etc/b");
});
