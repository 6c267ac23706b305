import * as fc from "fast-check";
import { placeholder, hasTerraformReference, fillPlaceholders, volumeIdPlaceholder } from "../../lib/machine/placeholders";
import { anyText } from "../support/inputs/text";

test("replaces placeholders by name", () => {
  const text = `ip=${placeholder("private_ip")} disk=${placeholder(volumeIdPlaceholder("mesos-master"))}`;
  const values: Record<string, string> = { private_ip: "10.0.0.1", "volume:mesos-master": "vol1" };
  expect(fillPlaceholders(text, (name) => values[name])).toBe("ip=10.0.0.1 disk=vol1");
});

test("keeps unknown placeholders", () => {
  expect(fillPlaceholders(placeholder("x"), () => undefined)).toBe(placeholder("x"));
});

test("does not replace placeholders inside inserted text", () => {
  expect(fillPlaceholders(placeholder("a"), (name) => (name === "a" ? `$&$1${placeholder("b")}` : "b"))).toBe(
    `$&$1${placeholder("b")}`,
  );
});

test("finds no placeholders in users' texts", async () => {
  await fc.assert(
    fc.property(anyText, (text) => {
      expect(fillPlaceholders(text, () => "wrong")).toBe(text);
      expect(hasTerraformReference(text)).toBe(false);
      expect(hasTerraformReference(`${text}${placeholder("private_ip")}${text}`)).toBe(true);
    }),
  );
});

test("recognizes users' Terraform references", () => {
  expect(hasTerraformReference("a ${TfToken[FAKED.7]} b")).toBe(true);
});
