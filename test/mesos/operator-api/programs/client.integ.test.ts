import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Secret } from "../../../../lib";
import { FakeAgent } from "../../../fakes/mesos/fake-agent";
import { FakeMesos } from "../../../fakes/mesos/fake-mesos";
import { certificateOf, newAuthority } from "../../../support/keys/certificate";
import { PYTHONS } from "../../../support/programs/pythons";
import { partsOf, runLocally } from "../../../support/steps/setting-scripts";
import { weightScripts } from "../masters-with-access";

const OPERATOR = { principal: "operator", secret: Secret.fromParameter("/mesos/operator") };

const SCRIPT = weightScripts().set;
const SET = "weight of role services: 1 -> 2";

describe("programs", () => {
  let mesos: FakeMesos;

  beforeEach(async () => {
    mesos = await FakeMesos.start();
  });
  afterEach(() => mesos.stop());

  const run = (options: Parameters<typeof runLocally>[2] = {}) => runLocally(SCRIPT, mesos.port, options);

  test("ask another master if the local one does not respond", async () => {
    expect(await run({ masters: { hosts: ["127.0.0.2", "127.0.0.1"] } })).toEqual({ status: 0, lines: [SET] });
  });

  test("wait for a leader and its registry", async () => {
    mesos.cannedResponses["GET /redirect"] = [[503, "No leader elected"]];
    mesos.cannedResponses["POST /api/v1"] = [[503, "Master has not finished recovery"]];
    expect(await run()).toEqual({ status: 0, lines: [SET] });
    expect(mesos.changes).toHaveLength(1);
  });

  test("find the new leader after a change", async () => {
    mesos.cannedResponses["PUT /weights"] = [[307, ""], [503, ""], "nothing"];
    expect(await run({ input: { seconds: 12 } })).toEqual({ status: 0, lines: [SET] });
    expect(mesos.weights).toEqual({ services: 2 });
  });

  test("do not take an empty answer for an empty list", async () => {
    mesos.weights.services = 2;
    mesos.cannedResponses["GET /weights"] = [[200, ""]];
    expect(await runLocally(weightScripts().remove, mesos.port)).toMatchObject({ status: 0 });
    expect(mesos.weights).toEqual({ services: 1 });
  });

  test("report the reason after a timeout", async () => {
    mesos.cannedResponses["GET /redirect"] = Array.from({ length: 9 }, () => [503, "No leader elected"] as const);
    const { status, lines } = await run({ input: { seconds: 3 } });
    expect([status, lines]).toEqual([
      1,
      ["found no leading master: 127.0.0.1 reports no leader; timed out after 3 seconds; apply again to retry"],
    ]);
  });

  test("give the advice of their caller", async () => {
    mesos.cannedResponses["GET /redirect"] = Array.from({ length: 9 }, () => [503, "No leader elected"] as const);
    const { lines } = await run({ input: { seconds: 3, again: "try again" } });
    expect(lines).toEqual([expect.stringMatching(/; try again to retry$/)]);
  });

  test("print a manual command if a removal fails", async () => {
    mesos.weights.services = 2;
    const remove = (input: object) => runLocally(weightScripts().remove, mesos.port, { input });
    mesos.cannedResponses["GET /redirect"] = Array.from({ length: 9 }, () => [503, "No leader elected"] as const);
    const left = expect.stringContaining(
      "weight of role services was not removed, and the next apply tries again; " +
        'to remove it now, send PUT /weights [{"role":"services","weight":1}] to the leading master, or to give up, run terraform state rm',
    );
    expect(await remove({ seconds: 1 })).toEqual({
      status: 1,
      lines: ["found no leading master: 127.0.0.1 reports no leader; timed out after 1 seconds", left],
    });
    mesos.cannedResponses["GET /redirect"] = [];
    mesos.cannedResponses["PUT /weights"] = [[403, ""]];
    const { status, lines } = await remove({});
    expect([status, lines.slice(1)]).toEqual([1, [expect.stringMatching(/Mesos denied access to/), left]]);
    // Runs the printed command.
    await fetch(`http://127.0.0.1:${mesos.port}/weights`, { method: "PUT", body: '[{"role":"services","weight":1}]' });
    expect(mesos.weights).toEqual({ services: 1 });
  });

  test("change the state only once if a response is lost", async () => {
    mesos.lostResponses = 1;
    expect(await run()).toEqual({ status: 0, lines: [SET] });
    expect(mesos.changes).toHaveLength(1);
  });

  test("send a request only once if Mesos does not show the change", async () => {
    mesos.ignoresChanges = true;
    const { status, lines } = await run({ input: { seconds: 3 } });
    expect(status).toBe(1);
    expect(lines.at(-1)).toMatch(
      /^Mesos accepted the change, but it is not visible to an unauthenticated client: weight of role services: 1 -> 2; timed out/,
    );
    expect(mesos.changes).toHaveLength(1);
  });

  test.each([
    [
      "//evil.example.com:5050",
      /127\.0\.0\.1 redirects to \/\/evil\.example\.com:5050, which is not a configured master; expected one of 127\.0\.0\.1/,
    ],
    ["https://127.0.0.1:5050", /redirects to https:\/\/127\.0\.0\.1:5050, which is not a configured master/],
    ["//127.0.0.1:5050/master/state", /redirects to .*, which is not a configured master/],
  ])("do not follow a redirect to %s", async (location, message) => {
    mesos.leaderLocation = location;
    const { status, lines } = await run();
    expect([status, lines.join()]).toEqual([1, expect.stringMatching(message)]);
  });

  test("print the request, the response, and a fix", async () => {
    mesos.cannedResponses["PUT /weights"] = [[400, "Failed to validate: Unknown role 'services'"]];
    const { status, lines } = await run();
    expect([status, lines[1]]).toEqual([
      1,
      `PUT http://127.0.0.1:${mesos.port}/weights [{"role": "services", "weight": 2.0}]: Mesos returned 400: Failed to validate: Unknown role 'services'; see the log of the leading master`,
    ]);
    mesos.cannedResponses["PUT /weights"] = [[403, ""]];
    expect((await run()).lines[1]).toMatch(
      /\/weights .*: Mesos denied access to an unauthenticated client; the masters' ACLs must allow updateWeights and viewRoles$/,
    );
  });

  test.each(PYTHONS)("authenticate as the operator without printing the secret (%s)", async (python) => {
    mesos.login = 'operator:s\u00e4\\cr"et';
    const { set } = weightScripts({ authentication: { operator: OPERATOR } });
    expect(partsOf(set).input.masters.operator).toBe("/etc/mesos-constructs/operator.json");
    const operator = join(tmpdir(), `operator-${process.pid}.json`);
    const as = (secret: string) => {
      writeFileSync(operator, JSON.stringify({ principal: "operator", secret }));
      return runLocally(set, mesos.port, { python, masters: { operator } });
    };
    try {
      expect(await as('s\u00e4\\cr"et')).toEqual({ status: 0, lines: [SET] });
      const { status, lines } = await as("wrong");
      expect([status, lines]).toEqual([
        1,
        [expect.stringMatching(/Mesos rejected the principal operator; set authentication\.operator to a credential/)],
      ]);
    } finally {
      rmSync(operator);
    }
    const without = await runLocally(set, mesos.port, { masters: { operator } });
    expect([without.status, without.lines]).toEqual([
      1,
      [expect.stringMatching(/^cannot read the operator's credential: .*operator-.*; see systemctl status secrets\.service/)],
    ]);
  });
});

describe("with TLS", () => {
  let folder: string;
  let mesos: FakeMesos;
  const file = (name: string) => join(folder, name);

  /** Creates two authorities, each with a certificate for localhost. */
  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), "tls-"));
    const [a] = ["a", "b"].map((name) => {
      const authority = newAuthority();
      const { certificate, privateKey } = certificateOf(authority, ["localhost"]);
      writeFileSync(file(`${name}-ca.pem`), authority.certificate);
      writeFileSync(file(`${name}.pem`), certificate);
      writeFileSync(file(`${name}.key`), privateKey);
      return { ca: authority.certificate, cert: certificate, key: privateKey };
    });
    mesos = await FakeMesos.start(new FakeAgent([]), { ...a, requestCert: true, rejectUnauthorized: true });
    mesos.leaderLocation = `//localhost:${mesos.port}`;
  });
  afterAll(async () => {
    await mesos.stop();
    rmSync(folder, { recursive: true });
  });

  const run = (python: string, host: string, authority: string, own = authority) => {
    const tls = { authority: file(`${authority}-ca.pem`), certificate: file(`${own}.pem`), key: file(`${own}.key`) };
    mesos.weights.services = 1;
    return runLocally(SCRIPT, mesos.port, { python, masters: { scheme: "https", hosts: [host], tls }, input: { seconds: 30 } });
  };

  test.each(PYTHONS)("programs accept only certificates for the master's name from the right authority (%s)", async (python) => {
    expect(await run(python, "localhost", "a")).toEqual({ status: 0, lines: [SET] });
    for (const { status, lines } of [await run(python, "127.0.0.1", "a"), await run(python, "localhost", "b", "a")]) {
      expect([status, lines]).toEqual([
        1,
        // There is no retry, because the certificate will not change.
        [expect.stringMatching(/its certificate must match that host name and be signed by the CA in \S+-ca\.pem$/)],
      ]);
    }
  });

  test("programs name a missing certificate", async () => {
    const { status, lines } = await run("python3", "localhost", "none");
    expect([status, lines]).toEqual([1, [expect.stringMatching(/^cannot use the certificates of this machine, .*none-ca\.pem/)]]);
  });
});
