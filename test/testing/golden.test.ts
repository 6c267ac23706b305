import { cpSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { SynthesizedCluster } from "../../lib/testing";
import { expectGolden, unusedPrograms } from "../support/golden";
import { temporaryFolder } from "../support/tools";
import { bookStack } from "./book-stack";

const cluster = SynthesizedCluster.fromStack(bookStack());
const folder = temporaryFolder();
const golden = join(folder, "golden");
const machine = join(golden, "book/centos7070.txt");

const compare = () => expectGolden("book", cluster, golden);
const update = () => {
  process.env.UPDATE_GOLDEN = "1";
  try {
    compare();
  } finally {
    delete process.env.UPDATE_GOLDEN;
  }
};
const edit = (path: string, change: (text: string) => string) => writeFileSync(path, change(readFileSync(path, "utf8")));

beforeAll(() => {
  expect(update).toThrow("golden files written");
  cpSync(golden, join(folder, "written"), { recursive: true });
});
beforeEach(() => {
  rmSync(golden, { recursive: true });
  cpSync(join(folder, "written"), golden, { recursive: true });
});

test("accepts the written files, which contain each program once", () => {
  expect(compare).not.toThrow();
  expect(readdirSync(join(golden, "programs"))).toEqual([
    expect.stringMatching(/^mesos-agent-identity-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-constructs-gpgv-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-handover-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-keep-alive-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-launcher-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-log-limit-[0-9a-f]{8}$/),
    expect.stringMatching(/^mesos-output-limit-[0-9a-f]{8}$/),
    expect.stringMatching(/^mount-data-volume-[0-9a-f]{8}$/),
  ]);
  expect(readFileSync(machine, "utf8")).toMatch(
    /^ {2}\/usr\/local\/sbin\/mount-data-volume \(0755\): see programs\/mount-data-volume-[0-9a-f]{8}$/m,
  );
});

test("fails with the lines that differ", () => {
  edit(machine, (text) => text.replace("/etc/mesos-master/quorum: 2", "/etc/mesos-master/quorum: 3"));
  expect(compare).toThrow(/golden files differ \(.*\): book\/centos7070\.txt\n[^]*- .*quorum: 3[^]*\+ .*quorum: 2/);
});

test("fails if a file is missing", () => {
  rmSync(join(golden, "book/cluster.txt"));
  expect(compare).toThrow(/cluster\.txt[^]*no such file/);
});

test("fails if there is a file of a removed machine", () => {
  writeFileSync(join(golden, "book/gone-1.txt"), "");
  expect(compare).toThrow(/gone-1\.txt[^]*no such file/);
});

test("fails after it updates files, and accepts them then", () => {
  edit(machine, () => "");
  writeFileSync(join(golden, "book/gone-1.txt"), "");
  expect(update).toThrow("golden files written, review them and run again:\nbook/centos7070.txt\nbook/gone-1.txt");
  expect(existsSync(join(golden, "book/gone-1.txt"))).toBe(false);
  expect(compare).not.toThrow();
});

test("finds unused programs", () => {
  writeFileSync(join(golden, "programs/old-01234567"), "");
  expect(unusedPrograms(golden)).toEqual(["old-01234567"]);
});
