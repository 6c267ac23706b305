import * as fc from "fast-check";
import { renderCloudConfig } from "../../lib/cloud-init/render";
import { isYamlSafe } from "../../lib/machine/files/formats";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { placeholder } from "../../lib/machine/placeholders";
import { anyText } from "../support/inputs/text";
import { machineOf } from "../support/stacks/one-machine";

test.each(["", "\n", "\ttab\n", "${A} %{B} $$ \"'\\", "äöü ß ✓ 漢字 각\n", "नमस्ते", "a\u00a0b", "\ue000private_ip\ue001\n"])(
  "keeps %j as text",
  (text) => {
    expect(isYamlSafe(text)).toBe(true);
  },
);

test.each([
  ["a line end of Windows", "a\r\nb"],
  ["a control character", "a\u0000b"],
  ["a deletion", "a\u007fb"],
  ["a line break of YAML 1.1", "a\u2028b"],
  ["NEL", "a\u0085b"],
  ["a byte order mark", "\ufeffa"],
  ["an emoji, which old versions of PyYAML refuse", "a😀b"],
  ["a decomposed letter, which Terraform composes", "e\u0301"],
  ["a compatible sign that Terraform replaces", "\u212b"],
  ["a mark at the beginning", "\u0303a"],
  ["a mark behind a line break, which is \\n on the way", "a\n\u0303"],
  ["a mark behind a tab, which is \\t on the way", "a\t\u030c"],
])("encodes %s with base64", (_, text) => {
  expect(isYamlSafe(text)).toBe(false);
});

test("passes the text of a machine through Terraform unchanged, even in quotes", async () => {
  await fc.assert(
    fc.property(fc.array(anyText, { maxLength: 3 }), (contents) => {
      const files = contents.map((content, i) => ({ path: `/${i}`, content }));
      const text = renderCloudConfig(machineOf(OperatingSystem.DEBIAN_12, { files }));
      expect(text.normalize("NFC")).toBe(text);
      expect(JSON.stringify(text).normalize("NFC")).toBe(JSON.stringify(text));
    }),
  );
});

test.each([placeholder("private_ip"), "${TfToken[FAKED.1]}"])(
  "rejects a file with %s and characters that need base64",
  (reference) => {
    const file = (content: string) => () =>
      machineOf(OperatingSystem.DEBIAN_12, { files: [{ path: "/etc/mesos-master/ip", content }] });
    expect(file(`${reference}\r\n`)).toThrow(
      "[Stack/Nodes/zk-1] the file /etc/mesos-master/ip contains both a Terraform reference and characters that need base64; " +
        "remove control characters, emoji, and decomposed letters, or the reference",
    );
    expect(file(`${reference}\n`)).not.toThrow();
    expect(file("\r\n")).not.toThrow();
  },
);
