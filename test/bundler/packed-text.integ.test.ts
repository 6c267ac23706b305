import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { bzip2 } from "../../lib/bundler/bzip2";
import { selfExtracting } from "../../lib/bundler/packed-text";
import { pythonProgram } from "../../lib/bundler/program";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { inFolder } from "../support/tools";

const PROGRAM = pythonProgram("team.release");
const PACKED = selfExtracting(PROGRAM);

function extracted(python: string, lines: readonly string[]): string {
  return inFolder((folder) => {
    execFileSync(pythonPath(python), ["-", `${folder}/text`], { input: lines.join("\n") });
    return readFileSync(`${folder}/text`, "utf8");
  });
}

const noise = (count: number) =>
  Array.from({ length: count }, (_, index) => createHash("sha256").update(String(index)).digest().toString("latin1")).join("");

describe.each(PYTHONS)("%s extracts", (python) => {
  test("the program of a team", () => {
    expect(extracted(python, PACKED)).toBe(PROGRAM);
  });

  test.each([
    ["one byte", "a"],
    ["a text that repeats itself", "ab".repeat(200)],
    ["runs of each length", Array.from({ length: 520 }, (_, index) => "xy"[index % 2].repeat(index)).join("")],
    ...[1, 2, 3, 4, 500].map((count) => [`noise (${count})`, noise(count)]),
  ])("%s", (_, text) => {
    expect(extracted(python, selfExtracting(text))).toBe(text);
  });
});

test("a packed program is a sixth shorter than with gzip and base64, and has nothing that JSON or a template escapes", () => {
  expect(JSON.stringify(PACKED).length).toBeLessThan((gzipSync(PROGRAM).toString("base64").length * 5) / 6);
  expect(PACKED.join("")).not.toMatch(/["\\{}]/);
});

test.each([0, 900_000])("bzip2() refuses %d bytes", (length) => {
  expect(() => bzip2(Buffer.alloc(length, "ab"))).toThrow("requires 1 to 899000 bytes");
});
