import * as fc from "fast-check";
import { parse } from "yaml";
import { renderCloudConfig } from "../../lib/cloud-init/render";
import { mergeRoles } from "../../lib/machine/merge";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { readByPyYaml } from "../support/formats/py-yaml";
import { anyText } from "../support/inputs/text";
import { sample } from "../support/sample";
import { machineOf } from "../support/stacks/one-machine";

interface Written {
  readonly path: string;
  readonly content: string;
  readonly permissions: string;
  readonly encoding?: string;
}

/** A machine with files of these contents, as a cloud-config. */
const withFiles = (contents: readonly string[]) =>
  renderCloudConfig(
    machineOf(OperatingSystem.DEBIAN_12, {
      files: contents.map((content, i) => ({ path: `/f/${i + 1000}`, content, mode: "0640" })),
    }),
  );

/** The files that cloud-init writes: text as UTF-8, and decoded base64. */
function written(config: unknown): string[] {
  const files = (config as { write_files?: Written[] }).write_files ?? [];
  return files.map(({ content, encoding }) => {
    expect(typeof content).toBe("string");
    return Buffer.from(content, encoding === "b64" ? "base64" : "utf8").toString("utf8");
  });
}

/** Files that YAML could read as other types, or as empty. */
const WHOLE = [
  "",
  " ",
  "  ",
  "\t",
  "\n",
  "\n\n",
  " \n",
  "a\n  ",
  "\n a",
  "=",
  "<<",
  "~",
  "on",
  "1.10",
  "0640",
  "# a",
  "- a",
  "a: b",
  "|",
  "'",
  "{",
];

test("passes any text unchanged (yaml)", async () => {
  await fc.assert(
    fc.property(fc.array(anyText, { maxLength: 4 }), (contents) => {
      const config = parse(withFiles(contents), { version: "1.1" });
      expect(written(config)).toEqual(contents);
      expect((config.write_files ?? []).map(({ permissions }: Written) => permissions)).toEqual(contents.map(() => "0640"));
    }),
    { numRuns: 500, examples: [[WHOLE]] },
  );
});

test("decodes users' base64 on the machine", () => {
  const files = [{ path: "/f", content: Buffer.from([0, 255]).toString("base64"), encoding: "b64" as const }];
  const config = parse(renderCloudConfig(machineOf(OperatingSystem.DEBIAN_12, { files })), { version: "1.1" });
  expect(config.write_files).toEqual([{ path: "/f", encoding: "b64", content: "AP8=" }]);
});

test("keeps readable text readable", () => {
  const text = withFiles(['flags="${A:-b}"\n\tüñí ✓ %{x}\n', "a"]);
  expect(text).toContain('  content: |\n    flags="${A:-b}"\n    \tüñí ✓ %{x}\n');
  expect(text).not.toContain("b64");
});

test("writes no character that PyYAML 3.11 (Ubuntu 16.04) rejects", async () => {
  await fc.assert(
    fc.property(anyText, (content) => {
      // NON_PRINTABLE in its reader.py
      // eslint-disable-next-line no-control-regex -- control characters are what it looks for
      expect(withFiles([content])).not.toMatch(/[^\x09\x0A\x0D\x20-\x7E\x85\xA0-\uD7FF\uE000-\uFFFD]/);
    }),
  );
});

describe("PyYAML, which cloud-init reads with,", () => {
  test("reads any text unchanged", () => {
    const documents = [WHOLE, ...sample(fc.array(anyText, { minLength: 5, maxLength: 5 }), 120)];
    const read = readByPyYaml(documents.map(withFiles));
    for (const [index, contents] of documents.entries()) {
      expect(read[index]).not.toHaveProperty("error");
      expect(written((read[index] as { config: unknown }).config)).toEqual(contents);
    }
  });

  test("reads every host name as text", () => {
    const label = fc.oneof(
      fc.constantFrom("on", "no", "null", "123", "0755", "0x1f", "1e3", "2001-12-14"),
      fc.stringMatching(/^[0-9a-f]([0-9e-]{0,8}[0-9])?$/),
    );
    const names = sample(label, 200);
    const documents = names.map((hostname) =>
      renderCloudConfig(
        mergeRoles("Stack/n", OperatingSystem.DEBIAN_12, { hostname, fqdn: `${hostname}.1`, privateIp: "10.0.0.1" }, []),
      ),
    );
    expect(readByPyYaml(documents)).toMatchObject(names.map((hostname) => ({ config: { hostname, fqdn: `${hostname}.1` } })));
  });

  test("reads package names and versions as text", () => {
    const packages = ["1.10-*", "1e3", "1.11.0-0.9.0*", "2001-12-14"].map((version, i) => ({ name: `p${i}`, version }));
    const [read] = readByPyYaml([renderCloudConfig(machineOf(OperatingSystem.DEBIAN_12, { packages }))]);
    expect(read).toMatchObject({ config: { packages: packages.map(({ name, version }) => [name, version]) } });
  });
});
