import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { SynthesizedCluster } from "../../lib/testing";
import { Goldens } from "../support/golden";
import { applyPatch, patchOf } from "../support/golden/patch";
import { temporaryFolder } from "../support/tools";
import { bookStack } from "./book-stack";

const cluster = SynthesizedCluster.fromStack(bookStack());
const folder = temporaryFolder();
const golden = join(folder, "golden");
const machine = join(golden, "book/centos7070.txt");
const program = join(golden, "texts/mount-data-volume/book-agent-####.txt");

const compare = () => new Goldens(golden).expect("book", cluster);
const update = () => {
  const goldens = new Goldens(golden);
  process.env.UPDATE_GOLDEN = "1";
  try {
    goldens.expect("book", cluster);
  } finally {
    goldens.save(["book"]);
    delete process.env.UPDATE_GOLDEN;
  }
};
const edit = (path: string, change: (text: string) => string) => writeFileSync(path, change(readFileSync(path, "utf8")));

beforeAll(() => {
  mkdirSync(golden);
  expect(update).toThrow("golden files written");
  cpSync(golden, join(folder, "written"), { recursive: true });
});
beforeEach(() => {
  rmSync(golden, { recursive: true });
  cpSync(join(folder, "written"), golden, { recursive: true });
});

test("accepts the written files, which contain each text once", () => {
  expect(compare).not.toThrow();
  expect(new Goldens(golden).outdatedFiles()).toEqual([]);
  expect(readdirSync(join(golden, "texts/mount-data-volume"))).toEqual(["book-agent-####.txt"]);
  expect(readFileSync(machine, "utf8")).toContain("/mount-data-volume (0755): see texts/mount-data-volume/book-agent-####.txt\n");
  expect(readFileSync(join(golden, "book/centos7071.txt"), "utf8")).toMatch(/^Like book\/centos7070\.txt, except:\n/);
});

test("fails with the lines that differ", () => {
  edit(machine, (text) => text.replace("/etc/mesos-master/quorum: 2", "/etc/mesos-master/quorum: 3"));
  expect(compare).toThrow(/golden files differ \(.*\): book\/centos7070\.txt[^]*- .*quorum: 3[^]*\+ .*quorum: 2/);
});

test("a changed byte of a shared text fails with its line, and not with the whole text", () => {
  edit(program, (text) => text.replace("#!/", "#! /"));
  expect(compare).toThrow(/- .*#! .*\n.*\+ .*#!/);
  expect(compare).not.toThrow(/mkfs/);
});

test("fails if a file is missing", () => {
  rmSync(join(golden, "book/cluster.txt"));
  expect(compare).toThrow(/cluster\.txt[^]*no such file/);
  rmSync(program);
  expect(compare).toThrow("texts/mount-data-volume/book-agent-####.txt is missing");
});

test("fails if there is a file of a removed machine", () => {
  writeFileSync(join(golden, "book/gone-1.txt"), "");
  expect(compare).toThrow(/gone-1\.txt[^]*no such file/);
});

test("fails after it updates files, and accepts them then", () => {
  edit(join(golden, "book/cluster.txt"), () => "");
  writeFileSync(join(golden, "book/gone-1.txt"), "");
  expect(update).toThrow("golden files written, review them and run again:\nbook/cluster.txt\nbook/gone-1.txt");
  expect(existsSync(join(golden, "book/gone-1.txt"))).toBe(false);
  expect(compare).not.toThrow();
});

test("finds a text that no machine has", () => {
  writeFileSync(join(golden, "texts/unused"), "");
  expect(new Goldens(golden).outdatedFiles()).toEqual(["texts/unused"]);
});

test("a patch gives the exact text, also if lines repeat", async () => {
  const lines = fc.array(fc.constantFrom("", "a", "+b", "-c", " d"), { maxLength: 20 });
  await fc.assert(fc.property(lines, lines, (base, text) => void expect(applyPatch(base, patchOf(base, text))).toEqual(text)));
});
