import { execFile } from "child_process";
import { once } from "events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { AddressInfo, createServer } from "net";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { promisify } from "util";
import { gunzipSync } from "zlib";
import { MachineReport, parseReport, VoterData } from "../../../cli/health/reports";
import { pythonProgram } from "../../../lib/bundler/program";
import { checked } from "../../contracts/check";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";

/** Compressed files that ZooKeeper 3.8 has written, and LevelDB 1.23 with the keys and the metadata of Mesos' `log/leveldb.cpp`. */
const SAMPLES: Record<string, Record<string, string>> = JSON.parse(readFileSync(join(__dirname, "voter-data.json"), "utf8"));

/** A member that runs, and answers nothing. */
const server = createServer((socket) =>
  socket
    .on("error", () => undefined)
    .resume()
    .end(),
);
let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "voter-data-"));
  await once(server.listen(0, "127.0.0.1"), "listening");
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

type Files = Record<string, Buffer | string>;

const filesOf = (sample: string): Record<string, Buffer> =>
  Object.fromEntries(
    Object.entries(SAMPLES[sample]).map(([path, content]) => [path, gunzipSync(Buffer.from(content, "base64"))]),
  );

/** What a machine reports with these files in the directories of its ZooKeeper and its master. */
async function dataOf(python: string, files: Files): Promise<Array<VoterData | null | undefined>> {
  const root = mkdtempSync(join(folder, "machine-"));
  const all = {
    ...files,
    "etc/zookeeper/conf/zoo.cfg": `tickTime=2000\ndataDir=${root}\n`,
    "etc/mesos-master/work_dir": `${root}\n`,
    systemctl: "#!/bin/sh\necho ActiveState=active\n",
    "program.py": pythonProgram("cli.status.machine").replace(/\/etc\/(zookeeper|mesos-master)/g, `${root}$&`),
  };
  for (const [path, content] of Object.entries(all)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), content, { mode: 0o755 });
  }
  const { port } = server.address() as AddressInfo;
  const checks = [
    { kind: "zookeeper", service: "zookeeper", host: "127.0.0.1", port },
    { kind: "mesos-master", service: "mesos-master", url: `http://127.0.0.1:${port}` },
  ];
  const running = promisify(execFile)(pythonPath(python), [join(root, "program.py")], { env: { PATH: root } });
  running.child.stdin?.end(JSON.stringify({ checks, record: join(root, "none"), certificates: [], services: [] }));
  // The report repeats the checks, which are incomplete here.
  const report = { ...parseReport<MachineReport>((await running).stdout), checks: [] };
  const { services } = checked("cli.status.machine", "report", report);
  expect(services.map(({ data }) => data?.isMounted)).toEqual([false, false]);
  return services.map(({ data }) => data);
}

const positionsOf = async (python: string, files: Files) => (await dataOf(python, files)).map((data) => data?.position);

describe.each(PYTHONS)("with %s, a member without a quorum reports the position of", (python) => {
  test.each([
    ["a member with data", [[2, 2, 2], null]],
    ["a member that never had a quorum", [null, null]],
    ["a log of several blocks", [null, [4]]],
    ["a compressed table", [null, [42]]],
    ["a table and a newer log", [null, [13]]],
    ["an empty replica", [null, null]],
    ["a replica that catches up", [null, null]],
  ])("%s", async (sample, positions) => {
    expect(await positionsOf(python, filesOf(sample))).toEqual(positions);
  });

  test("logs that a crash has cut off", async () => {
    const files = { ...filesOf("a member with data"), ...filesOf("a log of several blocks") };
    const cut = (path: string, length: number) => ({ [path]: files[path].subarray(0, length) });
    const zooKeeper = "version-2/log.200000001";
    const logs = { ...cut(zooKeeper, files[zooKeeper].indexOf("/app")), ...cut("replicated_log/000004.log", 35_000) };
    expect(await positionsOf(python, { ...files, ...logs })).toEqual([[2, 2, 1], [3]]);
  });

  test("its data, with the times of ZooKeeper's transactions instead of those of the files", async () => {
    const start = Date.now() - 1000;
    const files = { ...filesOf("a member with data"), ...filesOf("a log of several blocks") };
    const log = files["version-2/log.200000001"];
    expect((await dataOf(python, files))[0]?.began).toBeNull();
    const [zooKeeper, master] = await dataOf(python, { ...files, "version-2/log.100000001": log });
    // The file's header has 16 bytes, and the time of an entry follows 32 more.
    const began = Number(log.readBigInt64BE(48));
    expect([zooKeeper?.began, Number(zooKeeper?.written) > began, Number(zooKeeper?.written) < start]).toEqual([
      began,
      true,
      true,
    ]);
    expect(master?.written).toBeGreaterThan(start);
  });

  test.each(["a compressed table", "an empty replica"])("%s, without the time of a restart", async (sample) => {
    expect((await dataOf(python, filesOf(sample)))[1]?.written).toBeNull();
  });

  test("damaged files as unknown, and not as empty", async () => {
    const files = { "version-2/currentEpoch": "?", "replicated_log/CURRENT": "", "replicated_log/000005.ldb": "?" };
    expect(await positionsOf(python, files)).toEqual([[], []]);
  });
});
