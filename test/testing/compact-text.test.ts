import { Testing } from "cdktf";
import * as fc from "fast-check";
import { SynthesizedCluster } from "../../lib";
import { compacted } from "../../lib/testing/printing/compact-text";
import { expandText } from "../support/formats/expand-text";
import { IS_LONG_RUN } from "../support/long-run";
import { twoClusters } from "../support/stacks/shared-subnets";

const linesOf = (text: string) => text.split("\n");

/** The lines after the legend. */
const compactLines = (lines: readonly string[]) => linesOf(compacted(lines.join("\n"))).slice(4);

const SETTINGS = Array.from({ length: 40 }, (_, index) => `    SETTING_${index}=on`);

function machine(name: string, ...files: string[]): string[] {
  return [`# machine ${name}`, "", "files", "  /etc/settings:", `    HOST=${name}`, ...SETTINGS, ...files, ""];
}

describe("a similar machine", () => {
  const differences = (first: string[], second: string[]) =>
    compactLines([...machine("web-1", ...first), ...machine("web-2", ...second)]).filter((line) => line.startsWith("~"));
  const REFERENCE = "~ machine web-2 is like machine web-1";

  test("has one line if only its name differs", () => {
    expect(differences([], [])).toEqual([REFERENCE]);
  });

  test.each([
    ["a changed value", ["  /etc/id: 1"], ["  /etc/id: 2"], ["~ !   /etc/id: 2"]],
    ["a missing file", ["  /etc/old:", "    a", "    b"], [], ["~ --  /etc/old:"]],
    ["a changed line", ["    a"], ["    b"], ["~     /etc/settings:", "~ -     a", "~ +     b"]],
    ["a new line", [], ["    a"], ["~     /etc/settings:", "~       SETTING_39=on", "~ +     a"]],
    ["a line about the first machine", ["  /etc/leader: web-1"], ["  /etc/leader: web-1"], ["~ =   /etc/leader: web-1"]],
  ])("shows %s below its headings", (_, first, second, expected) => {
    expect(differences(first, second)).toEqual([REFERENCE, "~   files", ...expected]);
  });

  test("matches no lines of different files", () => {
    const changes = differences(["  /etc/a:", "    one", "    two"], ["  /etc/a:", "    one", "  /etc/b:", "    two"]);
    expect(changes.slice(2)).toEqual(["~     /etc/a:", "~ -     two", "~ +   /etc/b:", "~ +     two"]);
  });

  test("renames only whole words", () => {
    expect(differences(["  /etc/peer: web-10"], ["  /etc/peer: web-10"])).toEqual([REFERENCE]);
  });
});

test("a heading and its only line share a line", () => {
  expect(compactLines(["a:", "  tags:", "    Name: a", "b:", "  one", "  two"])).toEqual([
    "a: → tags: → Name: a",
    "b:",
    "  one",
    "  two",
  ]);
});

test.each([
  [["  /a.conf:", "    [Unit]", "    After=b"], "  /a.conf: → [Unit] · After=b"],
  [["    PrivateTmp=yes", "    ProtectHome=yes"], "    PrivateTmp=yes · ProtectHome=yes"],
  [["  [inputs.disk.tags]", '  cluster = "a"'], '  [inputs.disk.tags] · cluster = "a"'],
  [["zones:", "  - a", "  - b"], "zones: → - a · - b"],
  [['"rules": [', "  {}", "],"], '"rules": [ → {} ],'],
])("short lines that belong together share a line: %j", (lines, joined) => {
  expect(compactLines(lines)).toEqual([joined]);
  expect(expandText(`\n${joined}`)).toBe(lines.join("\n"));
});

test("a large machine that differs too much appears in full", () => {
  const large = (name: string, order: number) =>
    machine(name, ...Array.from({ length: 3000 }, (_, index) => `    line ${(index * order) % 3000}`));
  const lines = [...large("web-1", 1), ...large("web-2", 1237)];
  expect(compactLines(lines)).toEqual(lines);
});

test("hostile texts expand to exactly their original", async () => {
  const word = fc.constantFrom(
    ...[
      "a",
      "b",
      "a-1",
      "a-2",
      "a.b",
      "a/b",
      "",
      " ",
      ":",
      ": ",
      "=",
      "~",
      "~ ",
      "\\",
      " → ",
      "→",
      " is like ",
      " is like",
      " in ",
    ],
    ...["# ", "files", "$&", "(", " (x)", "/*", "[", "\r", "\u2028", "- ", "--", "! ", "+ ", "😀", "__proto__"],
    ...[" · ", "·", " [", "]", "],", "[Unit]", "After=", "PrivateTmp=", '"a",'],
  );
  const words = fc.array(word, { maxLength: 3 }).map((parts) => parts.join(""));
  const line = fc.tuple(fc.constantFrom("  ", "  ", "    ", "    ", "      ", ""), words).map((parts) => parts.join(""));
  const heading = fc.oneof(
    words.map((name) => [`# machine ${name}`, "files", `  /etc/${name}:`]),
    words.map((name) => [`  /etc/${name}:`]),
    fc.tuple(words, words).map(([scope, id]) => [`${scope}/${id} (type):`]),
    fc.constantFrom(["# resources"], ["# settings"], ["    a:"], ["    b:"]),
  );
  // Blocks become references only if they share most of their lines.
  const edits = fc.array(fc.tuple(fc.nat(30), fc.nat(2), fc.array(line, { maxLength: 2 })), { maxLength: 3 });
  const blocks = fc.array(fc.tuple(heading, edits), { minLength: 2, maxLength: 8 });
  let references = 0;
  await fc.assert(
    fc.property(fc.array(line, { minLength: 20, maxLength: 40 }), blocks, (common, copies) => {
      const lines = copies.flatMap(([first, changes]) => {
        const copy = [...common];
        changes.forEach(([index, removed, added]) => copy.splice(index, removed, ...added));
        return [...first, ...copy];
      });
      const text = ["# resources", ...lines].join("\n");
      const compact = compacted(text);
      references += Number(/^~ [^a-z]/m.test(compact));
      expect(expandText(compact)).toBe(text);
    }),
    { numRuns: IS_LONG_RUN ? 10_000 : 200 },
  );
  expect(references).toBeGreaterThan(10);
});

describe("two similar clusters", () => {
  const { staging, production } = twoClusters(Testing.app());
  const { text, compactText } = SynthesizedCluster.fromStack(staging, production);

  /** The lines that an edit of the text adds to the compact text, and the number of lines that it removes. */
  function effectOf(edited: string) {
    const [before, after] = [linesOf(compactText), linesOf(compacted(edited))];
    const [old, current] = [new Set(before), new Set(after)];
    return { added: after.filter((line) => !old.has(line)), removed: before.filter((line) => !current.has(line)).length };
  }

  test("take at most a quarter of the lines, and lose nothing", () => {
    expect(linesOf(compactText).length).toBeLessThanOrEqual(linesOf(text).length / 4);
    expect(expandText(compactText)).toBe(text);
  });

  test("show a change of all six masters once", () => {
    expect(effectOf(text.replaceAll("tickTime=2000", "tickTime=3000"))).toEqual({ added: ["    tickTime=3000"], removed: 1 });
  });

  test("show a change of one cluster in one line", () => {
    expect(effectOf(text.replace(/max_size: 5$/m, "max_size: 8"))).toEqual({ added: ["~ !   max_size: 8"], removed: 1 });
    expect(effectOf(text.replace("max_size: 50", "max_size: 80"))).toEqual({ added: ["  max_size: 80"], removed: 1 });
  });
});
