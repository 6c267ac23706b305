import { execFile } from "child_process";
import { once } from "events";
import { mkdirSync, mkdtempSync, writeFileSync } from "fs";
import { createServer } from "net";
import { basename, dirname, join } from "path";
import { Size } from "../../../lib";
import { pythonProgram } from "../../../lib/bundler/program";
import { describeUnless } from "../../support/describe-unless";
import { pythonPath, PYTHONS } from "../../support/programs/pythons";
import { temporaryFolder } from "../../support/tools";
import { become, CLIENT_PORT, ensembleOnLoopback, Member, missingServer } from "../../support/zookeeper/members";
import { restrict, withSession } from "../../support/zookeeper/znodes";

const IP = "127.95.0.1";
const OWN = `${IP}:2505`;
const SERVER = `${IP}:${CLIENT_PORT}`;
const LOGIN = "mesos:p@ss word";

/** Prints deletions and pauses. Only the test of the time limit has one. */
const SPY = `
delete = ZooKeeperSession.delete
def spy(session, path):
  delete(session, path)
  print(path.split("/", 2)[2])
ZooKeeperSession.delete = spy
time.sleep = lambda seconds: sys.stdout.write("pause %s\\n" % seconds)
LIMIT_SECONDS = 0
`;

const replica = (address: string) => `log-replica(1)@${address}`;
const info = (address: string) => JSON.stringify({ hostname: "master", pid: `master@${address}` });
const znodesOf = (...addresses: string[]): Record<string, string> =>
  Object.fromEntries(
    addresses.flatMap((address, index) => [
      [`log_replicas/${index}`, replica(address)],
      [`json.info_${index}`, info(address)],
    ]),
  );

const HANDED_OVER = ["log_replicas/0", "pause 1", "json.info_0", "pause 1"];
const gaveUp = (reason: string) => [expect.stringContaining(`leaving the master's remaining znodes to expire: ${reason}`)];

interface Machine {
  readonly znodes?: Record<string, string>;
  /** Files by their path below /etc. `URL` stands for the masters' URL, and `PATH` for its path. */
  readonly files?: Record<string, string>;
  readonly env?: Record<string, string>;
  readonly patch?: string;
}

describeUnless(missingServer, "after the exit of a master", () => {
  let member: Member;
  afterAll(() => member.stop());
  const folder = temporaryFolder();
  beforeAll(async () => {
    member = new Member(folder, ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, 1, "127.95.0"), IP);
    await become(["standalone"], [member]);
  });

  describe.each(PYTHONS)("the program for %s", (python) => {
    /** Creates protected znodes and the files. The result runs the program, and returns its lines. */
    async function prepare({ znodes = znodesOf(OWN), files, env = {}, patch = SPY }: Machine) {
      const etc = mkdtempSync(join(folder, "etc"));
      const top = `/${basename(etc)}`;
      const url = `zk://${LOGIN}@${SERVER}${top}`;
      const statements = [
        ...[top, `${top}/log_replicas`].flatMap((path) => [`session.create("${path}", b"")`, restrict(path, 1)]),
        ...Object.entries(znodes).map(
          ([name, data]) => `session.create("${top}/${name}", ${JSON.stringify(data)}.encode("latin-1"))`,
        ),
      ];
      await withSession(url, statements.join("\n"));

      for (const [path, text] of Object.entries({ "mesos/zk": "URL\n", "mesos-master/ip": `${IP}\n`, ...files })) {
        const values: Record<string, string> = { "/etc": etc, URL: url, PATH: top };
        mkdirSync(dirname(join(etc, path)), { recursive: true });
        writeFileSync(
          join(etc, path),
          text.replace(/\/etc|URL|PATH/, (name) => values[name]),
        );
      }

      const script = pythonProgram("installed.handover").replaceAll("/etc/", `${etc}/`).replace("if __name__", `${patch}\n$&`);
      return () =>
        new Promise<string[]>((resolve) => {
          execFile(pythonPath(python), ["-c", script, "2505"], { env }, (_, stdout, stderr) =>
            resolve((stdout + stderr).split("\n").filter(Boolean)),
          );
        });
    }
    const run = async (machine: Machine) => (await prepare(machine))();

    test("deletes only its own znodes, the replica's first, and pauses after each", async () => {
      const others = ["127.95.0.11:2505", `${IP}:25051`, `${IP}:250`, `${IP}:2506`];
      const handOver = await prepare({ znodes: { ...znodesOf(OWN, ...others), note: info(OWN) } });
      expect(await handOver()).toEqual(HANDED_OVER);
      expect(await handOver()).toEqual([]);
    });

    const advertised = znodesOf("127.95.0.7:2507", OWN);
    test.each<[string, Machine]>([
      [
        "an advertised address",
        { znodes: advertised, files: { "mesos-master/advertise_ip": "127.95.0.7\n", "mesos-master/advertise_port": "2507\n" } },
      ],
      [
        "that address in variables",
        { znodes: advertised, env: { LIBPROCESS_ADVERTISE_IP: "127.95.0.7", MESOS_ADVERTISE_PORT: "2507" } },
      ],
      ["no configured address", { znodes: znodesOf(OWN, "192.0.2.1:2505"), files: { "mesos-master/ip": "" } }],
      ["a URL in an adopted file", { files: { "mesos/zk": "", "mesos-master/zk": "file:///etc/own\n", own: "URL/" } }],
      ["a member of ZooKeeper that is down", { files: { "mesos/zk": `zk://${LOGIN}@127.95.0.2:${CLIENT_PORT},${SERVER}PATH` } }],
    ])("finds them with %s", async (_, machine) => {
      expect(await run(machine)).toEqual(HANDED_OVER);
    });

    test.each([
      ["info_0", `\n\x02id\x10\xff\x01"\x16master@${OWN}*\x06master`],
      ["0", `master@${OWN}`],
    ])("reads the old format of the znode %s", async (name, data) => {
      expect(await run({ znodes: { [name]: data } })).toEqual([name, "pause 1"]);
    });

    test("deletes nothing if a newer process or a new machine listens at the address", async () => {
      const successor = createServer((socket) => socket.destroy()).listen(2505, IP);
      await once(successor, "listening");
      const lines = await run({}).finally(() => successor.close());
      expect(lines).toEqual(gaveUp(`a master may still run at ${OWN}`));
    });

    test("keeps the znode of a master that starts during the pause", async () => {
      const create = `session.create("/" + path.split("/")[1] + "/json.info_1", b'${info(OWN)}')`;
      expect(await run({ patch: SPY.replace("  print(", `  ${create}\n$&`) })).toEqual(HANDED_OVER);
    });

    test.each<[string, Machine]>([
      ["several masters have its address", { znodes: znodesOf(OWN, OWN) }],
      ["ZooKeeper refuses access", { files: { "mesos/zk": `zk://mesos:new@${SERVER}PATH` } }],
      ["no member of ZooKeeper accepts a session", { files: { "mesos/zk": `zk://127.95.0.2:${CLIENT_PORT}PATH` } }],
    ])("deletes nothing if %s", async (reason, machine) => {
      expect(await run(machine)).toEqual(gaveUp(reason));
    });

    test("ends at its time limit if ZooKeeper hangs", async () => {
      const handOver = await prepare({ patch: "ZK_ANSWER_SECONDS = 3600" });
      expect(await member.whileFrozen(handOver)).toEqual(gaveUp("not finished after 5 seconds"));
    });
  });
});
