import { execFile, spawn } from "child_process";
import { once } from "events";
import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { promisify } from "util";
import { pythonProgram } from "../../lib/bundler/program";
import { Size } from "../../lib/core";
import { checkedReport } from "../contracts/check";
import { FAKE_CLOCK } from "../fakes/fake-clock";
import { describeUnless } from "../support/describe-unless";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { become, CLIENT_PORT, ensembleOnLoopback, Member, missingServer } from "../support/zookeeper/members";
import { Interruption, interruptingProxy, removeLock, restrict, withSession } from "../support/zookeeper/znodes";

interface Report {
  readonly version: number;
  readonly age: number;
  readonly problem?: string;
}

interface Run {
  readonly write?: { readonly version: number; readonly record?: object };
  readonly checks?: readonly object[];
  readonly healthRecord?: string;
  readonly python?: string;
  readonly prelude?: string;
}

const ADA = { holder: { run: "a1", by: "ada@laptop" } };
const BOB = { holder: { run: "b2", by: "bob@büro" } };
const SERVERS = `127.81.0.1:${CLIENT_PORT},127.81.0.2:${CLIENT_PORT},127.81.0.3:${CLIENT_PORT}`;

describeUnless(missingServer, "the record of an operation in a real ZooKeeper", () => {
  let folder: string;
  let members: Member[];

  async function run({ python, prelude = "", ...input }: Run = {}): Promise<Report> {
    const running = promisify(execFile)(pythonPath(python), ["-c", prelude + pythonProgram("cli.operation.record")]);
    running.child.stdin?.end(JSON.stringify({ checks: members[0].health, healthRecord: join(folder, "missing"), ...input }));
    return checkedReport("cli.operation.record", (await running).stdout) as Report;
  }
  const change = (statements: string) => withSession(`zk://admin:secret@${SERVERS}/`, statements);

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
    const model = ensembleOnLoopback({ heapSize: Size.mebibytes(64) }, 3, "127.81.0");
    members = model.members.map(({ hostname }) => new Member(folder, model, hostname));
    await become(["follower", "follower", "leader"], members);
  });
  beforeEach(() => removeLock(`zk://${SERVERS}/`));
  afterAll(async () => {
    await Promise.all(members.map((member) => member.stop()));
    rmSync(folder, { recursive: true, force: true });
  });

  test.each(PYTHONS)("%s writes only over the version that the command has read", async (python) => {
    expect(await run({ python })).toEqual({ version: -1, age: 0, record: {}, isWritten: false, claims: [] });
    expect(await run({ python, write: { version: -1, record: BOB } })).toEqual({
      version: 0,
      age: 0,
      isWritten: true,
      claims: [],
    });
    expect(await run({ python, write: { version: -1, record: ADA } })).toMatchObject({ isWritten: false, record: BOB });
    expect(await run({ python, write: { version: 0 } })).toMatchObject({ version: 1, isWritten: true });
    expect(await run({ python, write: { version: 0, record: ADA } })).toMatchObject({
      version: 1,
      isWritten: false,
      record: BOB,
    });
  });

  test("measures ages with ZooKeeper's clock, and lists only live claims", async () => {
    const claim = { host: "node-1", what: "restart zookeeper", since: 1 };
    await change(
      [
        `session.create("/mesos-constructs", b'{"holder": NaN}')`,
        `session.create("/mesos-constructs/claim-1", b'${JSON.stringify({ ...claim, seconds: 600 })}')`,
        `session.create("/mesos-constructs/claim-2", b'${JSON.stringify({ ...claim, seconds: 0 })}')`,
        `session.create("/mesos-constructs/claim-3", b'{"seconds": "many"}')`,
      ].join("\n"),
    );
    const { age, ...rest } = await run({ prelude: `${FAKE_CLOCK}time.now += 3600\n` });
    expect(rest).toEqual({ version: 0, record: {}, isWritten: false, claims: [claim] });
    expect(age).toBeLessThan(90);
    expect(await run({ write: { version: 0, record: ADA } })).toMatchObject({ isWritten: true, claims: [claim] });
  });

  test("prefers the deployed checks to those of the code", async () => {
    const healthRecord = join(folder, "health.json");
    writeFileSync(healthRecord, JSON.stringify({ checks: members[1].health }));
    const undeployed = { kind: "zookeeper", host: "127.81.0.9", others: [], port: CLIENT_PORT };
    expect(await run({ healthRecord, checks: [undeployed], prelude: FAKE_CLOCK })).toMatchObject({ version: -1 });
  });

  describe("if the answer to a write is lost", () => {
    async function writeThrough(interruption: Interruption): Promise<Report> {
      await run({ write: { version: -1 } });
      const proxy = await interruptingProxy(members[0].address, interruption);
      const checks = [{ kind: "zookeeper", host: "127.0.0.1", others: [], port: proxy.port }];
      return run({ checks, write: { version: 0, record: ADA }, prelude: FAKE_CLOCK }).finally(proxy.close);
    }

    test.each([true, false])("writes exactly once (delivered: %s)", async (isDelivered) => {
      expect(await writeThrough({ isDelivered })).toMatchObject({ version: 1, isWritten: true });
      expect(await run()).toMatchObject({ version: 1, record: ADA });
    });

    test("reports a conflict if a different write has won", async () => {
      const meanwhile = () => run({ write: { version: 0, record: BOB } });
      expect(await writeThrough({ isDelivered: false, meanwhile })).toMatchObject({ version: 1, isWritten: false, record: BOB });
    });

    test("does not guess if the record has changed twice", async () => {
      const meanwhile = () => run({ write: { version: 1, record: BOB } });
      expect(await writeThrough({ isDelivered: true, meanwhile })).toEqual({
        problem: "ZooKeeper's answer to a write was lost, and the record has changed again since",
      });
    });
  });

  test("uses the masters' znode and login if the root denies new znodes", async () => {
    const login = `zk://mesos:hunter2@${SERVERS}/mesos`;
    await withSession(login, `session.create("/mesos", b"")\n${restrict("/mesos", 1)}`);
    await change(restrict("/", 1));
    writeFileSync(join(folder, "zk"), `${login}\n`);
    const listen = `const server = net.createServer().listen(0, "127.0.0.1", () => console.log("%s", server.address().port))`;
    const master = spawn(process.execPath, ["-e", listen], { env: { MESOS_ZK: `file://${folder}/zk` } });
    try {
      const port = String(await once(master.stdout, "data")).trim();
      const checks = [{ kind: "mesos-master", url: `http://127.0.0.1:${port}` }];
      expect(await run({ write: { version: -1, record: ADA } })).toEqual({
        problem: "ZooKeeper denies access to the znode /mesos-constructs; create it with the ACL world:anyone:cdrwa",
      });
      expect(await run({ checks, write: { version: -1, record: ADA } })).toMatchObject({ isWritten: true });
      expect(await change(`print(session.children("/mesos"))`)).toBe("['mesos-constructs']");
      // A member of ZooKeeper finds the same record without the login.
      expect(await run()).toMatchObject({ version: 0, record: ADA });
    } finally {
      master.kill();
      await change(restrict("/", 31));
      await withSession(login, `session.delete("/mesos/mesos-constructs")`);
    }
  });

  test("passes a member that hangs, outlasts an election, and names the members if none serves", async () => {
    const modes = await Promise.all(members.map((member) => member.mode()));
    const leader = members[modes.indexOf("leader")];
    const [first, second] = members.filter((member) => member !== leader);
    expect(await first.whileFrozen(() => run({ checks: first.health, write: { version: -1 } }))).toMatchObject({ version: 0 });

    await leader.stop();
    expect(await run({ checks: leader.health, write: { version: 0 } })).toMatchObject({ version: 1, isWritten: true });

    await first.stop();
    await become([undefined], [second]);
    const { problem } = await run({ checks: leader.health, prelude: FAKE_CLOCK });
    expect(problem).toContain(`no member of ZooKeeper accepts a session (${leader.address}: Connection refused; `);
  });
});
