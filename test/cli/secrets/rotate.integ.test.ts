import { createPrivateKey, X509Certificate } from "crypto";
import { checkLocation } from "../../../cli/aws/location";
import { ClusterMachine } from "../../../cli/cluster/cluster-machine";
import { createSecrets } from "../../../cli/commands/create-secrets/create-secrets";
import { FileReport, Reports, SecretsReport } from "../../../cli/commands/rotate/machine-secrets";
import { Fleet, replaceAuthority } from "../../../cli/commands/rotate/new-authority";
import { changedPasswords, checkChanges } from "../../../cli/commands/rotate/passwords";
import { checkComplete } from "../../../cli/commands/rotate/scope";
import { Store, StoredCertificates } from "../../../cli/commands/rotate/stored-certificates";
import { NoAnswer } from "../../../cli/health/reading";
import { certificatesIn, isSignedBy, newAuthority, newKey } from "../../../cli/secrets/certificates";
import { keyName, Secrets } from "../../../cli/secrets/generated";
import { outputOf } from "../../../cli/subprocess/subprocess";

jest.setTimeout(300_000);
beforeAll(() => jest.spyOn(process.stderr, "write").mockReturnValue(true));
afterAll(() => jest.restoreAllMocks());

const AUTHORITY = "/c/tls/authority";
const AGENT = "/c/tls/a.example/mesos-slave/certificate";
const API = "/c/frameworks/marathon/certificate";
const SECRETS: Secrets = new Map([
  [AUTHORITY, { kind: "authority" }],
  [AGENT, { kind: "certificate", authority: AUTHORITY, names: ["a.example"] }],
  [API, { kind: "certificate", authority: AUTHORITY, names: ["*.example"] }],
]);

/** Mesosphere's packages have this name for the agent. */
const AGENT_FILE: FileReport = {
  path: "/etc/mesos/tls/mesos-slave/certificate.pem",
  readers: [],
  changed: false,
  disjoint: false,
  secrets: [{ name: AGENT, kind: "pem", changed: false }],
};

const machine = { fqdn: "a.example", hostname: "a", nodes: {} } as ClusterMachine;
const reports = (report: Partial<SecretsReport>): Reports =>
  new Map([
    [
      machine,
      {
        files: [],
        services: [],
        isInterrupted: false,
        withOldAuthority: [],
        withOldCertificate: [],
        ...report,
      },
    ],
  ]);

/** A Parameter Store, and machines that fail a test if old and new files could not work together. */
class World implements Store, Fleet {
  public installed: ReadonlyMap<string, string>;
  public executors: string[] = [];

  public constructor(public readonly values: Map<string, string>) {
    this.installed = new Map(values);
  }

  public read = async (names: readonly string[]) => new Map([...this.values].filter(([name]) => names.includes(name)));
  public inspect = async () =>
    reports({ files: [AGENT_FILE], withOldAuthority: this.executors, withOldCertificate: this.executors });
  public confirmLock = async () => undefined;
  public stored = () => StoredCertificates.read(this, SECRETS, AUTHORITY);

  public async write(name: string, value: string, overwrite: boolean): Promise<void> {
    expect({ overwrite, fitsInParameter: value.length <= 4096 }).toEqual({
      overwrite: this.values.has(name),
      fitsInParameter: true,
    });
    this.values.set(name, value);
  }

  public async remove(names: readonly string[]): Promise<void> {
    names.forEach((name) => this.values.delete(name));
  }

  public async update(): Promise<void> {
    const versions = [this.installed, this.values];
    for (const name of [AGENT, API]) {
      const key = createPrivateKey(String(this.values.get(keyName(name, "certificate"))));
      expect(new X509Certificate(String(this.values.get(name))).checkPrivateKey(key)).toBe(true);
      const trusts = versions.flatMap((server) =>
        versions.map((client) => isSignedBy(String(server.get(name)), String(client.get(AUTHORITY)))),
      );
      expect(trusts).not.toContain(false);
    }
    this.installed = new Map(this.values);
  }

  public async rotate(): Promise<unknown[]> {
    const stored = await this.stored();
    stored.checkNext();
    await stored.renew(stored.due, false);
    return [...(await replaceAuthority(stored, this, () => undefined)).values()];
  }
}

describe("a new authority", () => {
  const first = new Map<string, string>();
  beforeAll(() => createSecrets(new World(first), SECRETS, () => undefined));

  function expectReplaced({ values, installed }: World): void {
    expect([...values.keys()].sort()).toEqual([...first.keys()].sort());
    expect([...first.keys()].filter((name) => installed.get(name) === first.get(name))).toEqual([keyName(API, "certificate")]);
    const [authority, ...others] = certificatesIn(String(installed.get(AUTHORITY)));
    expect(others).toEqual([]);
    expect(new X509Certificate(authority).checkPrivateKey(createPrivateKey(String(values.get(`${AUTHORITY}-key`))))).toBe(true);
  }

  test("signs a renewed certificate only after all machines trust it", async () => {
    const world = new World(new Map(first));
    const stored = await world.stored();
    const isNew = (name: string) => isSignedBy(String(world.values.get(name)), String(world.values.get(`${AUTHORITY}-next`)));
    await stored.begin();
    await stored.move([API]);
    await stored.renew([AGENT, API], false);
    expect([AGENT, API].map(isNew)).toEqual([false, true]);
    await stored.dropOld();
    await stored.renew([AGENT], false);
    expect(isNew(AGENT)).toBe(true);
  });

  test("leaves the old one, its key, and the agent's certificate to running executors", async () => {
    const world = Object.assign(new World(new Map(first)), { executors: ["web.1"] });
    expect(await world.rotate()).toEqual([["web.1"]]);
    for (const name of [AGENT, `${AUTHORITY}-key`]) {
      expect(world.values.get(name)).toBe(first.get(name));
    }
    const log: string[] = [];
    await createSecrets(world, SECRETS, (line) => log.push(line));
    expect(log).toEqual([]);
    world.executors = [];
    expect(await world.rotate()).toEqual([]);
    expectReplaced(world);
  });

  test("can be the user's, if it has its key and fits into the parameter", async () => {
    const key = await newKey();
    const own = (...args: string[]) =>
      outputOf("openssl", (file) => ["req", "-x509", "-key", file(key), "-subj", "/CN=Company", ...args]);
    const withNext = (certificate: string, nextKey = key) =>
      new World(new Map([...first, [`${AUTHORITY}-next`, certificate], [`${AUTHORITY}-next-key`, nextKey]]));
    await expect(withNext(await newAuthority(await newKey())).rotate()).rejects.toThrow("-next-key does not belong to");
    await expect(withNext(await own("-addext", `nsComment=${"x".repeat(1600)}`)).rotate()).rejects.toThrow("in 4096 bytes");
    const certificate = await own();
    await expect(withNext(certificate + certificate).rotate()).rejects.toThrow("one certificate in PEM format, got 2");
    await expect(withNext(String(first.get(AGENT))).rotate()).rejects.toThrow("-next is no self-signed CA certificate");
    await expect(withNext(certificate, "text").rotate()).rejects.toThrow("-next-key is no unencrypted private key");
    const world = withNext(certificate);
    await world.rotate();
    expect(world.installed.get(AUTHORITY)).toBe(certificate);
    await expect(world.rotate()).rejects.toThrow(`is your own CA; store the new one as ${AUTHORITY}-next`);
  });
});

describe("changed secrets", () => {
  const file = (path: string, name: string, kind: string | null, changed = true): FileReport => ({
    path,
    readers: [],
    changed,
    disjoint: false,
    secrets: [{ name, kind, changed }],
  });

  test("need an interruption if servers and clients share them", () => {
    const files = [
      ...[file("/server", "agents", "json"), file("/client", "agents", "json", false), file("/jaas", "quorum", "jaas")],
      ...[file("/jenkins", "administrator", null), file("/a.pem", "authority", "pem"), file("/b.pem", "authority", "pem")],
    ];
    expect(changedPasswords(reports({ files }))).toEqual({
      all: ["agents", "quorum", "administrator"],
      shared: ["agents", "quorum"],
      digests: [],
    });
  });

  test.each(["zkUrl", "marathonZkUrl", "marathonZkVariable"])("in %s need new ACLs first", (kind) => {
    const changed = reports({ files: [file("/zk", "digest", kind)] });
    expect(() => checkChanges(changed, false)).toThrow(/digest would lock its service out of its znodes[^]*setAcl/);
    expect(() => checkChanges(changed, true)).not.toThrow();
  });

  test("cannot swap the authority in one step", () => {
    const files = [{ ...file("/etc/mesos/tls/mesos-agent/authority.pem", "authority", "pem"), disjoint: true }];
    expect(() => checkChanges(reports({ files }), true)).toThrow("their tasks would end");
  });
});

test("refuses the credentials of a different account than the machines'", () => {
  const machines = [{ account: "111111111111", region: "eu-west-1" }, undefined];
  expect(() => checkLocation(machines, "account 111111111111, eu-west-1")).not.toThrow();
  expect(() => checkLocation(machines, "account 222222222222, eu-west-1")).toThrow("the machines are in account 111111111111");
});

test("refuses a new authority if no master lists the agents", () => {
  const health = { cluster: { machines: [], command: String }, masters: [{ report: new NoAnswer(new Error("x")) }] };
  expect(() => checkComplete(health as never, false)).toThrow("no master answered");
});
