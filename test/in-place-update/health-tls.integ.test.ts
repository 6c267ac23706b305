import { mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { HealthTls, MesosMasterHealth } from "../../lib/machine/health-check";
import { FakeServer, PORT } from "../fakes/health/fake-server";
import { startMaster } from "../fakes/health/masters";
import { Certificate, newCertificate } from "../support/keys/certificate";
import { PYTHONS } from "../support/programs/pythons";
import { health } from "../support/programs/run-health";

// Other suites run at the same time, so each uses its own addresses.
const URL = `https://localhost:${PORT}`;
const folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
const right = newCertificate(["localhost"]);
const wrong = newCertificate(["elsewhere.example.internal"]);
const servers: FakeServer[] = [];
afterEach(() => Promise.all(servers.splice(0).map((server) => server.stop())));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The files of a master on its machine. */
function files(
  name: string,
  { certificate, privateKey }: Certificate,
  authority = certificate,
): Required<Omit<HealthTls, "downgrade" | "needsNoAuthority">> {
  const path = (file: string) => join(folder, `${name}-${file}.pem`);
  const tls = { verify: true, authority: path("authority"), certificate: path("certificate"), key: path("key") };
  writeFileSync(tls.authority, authority);
  writeFileSync(tls.certificate, certificate);
  writeFileSync(tls.key, privateKey);
  return tls;
}

const OWN = files("right", right);
const OTHER = files("wrong", wrong);

async function master(certificate: Certificate | undefined, ca?: string): Promise<void> {
  servers.push(await startMaster("127.0.0.1", PORT, { leader: `localhost:${PORT}`, certificate, ca }, []));
}

async function ask(tls: HealthTls, python = "python3"): Promise<string> {
  const check: MesosMasterHealth = {
    kind: "mesos-master",
    service: "mesos-master",
    url: URL,
    others: [],
    names: ["localhost"],
    members: ["localhost"],
    quorum: 1,
    tls,
  };
  const is = `mesos-master on machine-1 is not healthy after 0 seconds: GET ${URL}/metrics/snapshot: `;
  return (await health("wait", [check], "mesos-master", { python })).replace(is, "not: ");
}

describe.each(PYTHONS)("with %s, a master with TLS", (python) => {
  test("is healthy if its certificate has its name", async () => {
    await master(right);
    expect(await ask(OWN, python)).toBe("");
  });

  test("gets a client certificate if it requires one", async () => {
    await master(right, right.certificate);
    expect(await ask(OWN, python)).toBe("");
    expect(await ask({ verify: true, authority: OWN.authority }, python)).not.toBe("");
  });

  test("is unhealthy if its certificate has a different name", async () => {
    await master(wrong);
    expect(await ask(OTHER, python)).toMatch(/^not: .*(localhost|name)/i);
    expect(await ask({ verify: false }, python)).toBe("");
  });

  test("is unhealthy if a different authority signed its certificate", async () => {
    await master(right);
    expect(await ask(OTHER, python)).toMatch(/^not: certificate verify failed/);
  });

  test("is healthy without TLS during the switch, even before this machine has its certificate", async () => {
    await master(undefined);
    expect(await ask({ ...OWN, downgrade: true }, python)).toBe("");
    expect(await ask({ ...OWN, key: "/nonexistent", downgrade: true }, python)).toBe("");
  });

  test("is unhealthy if it does not use TLS", async () => {
    await master(undefined);
    expect(await ask(OWN, python)).toMatch(/^not: (wrong version number|unknown protocol|http request)/);
  });
});

test("names a missing file", async () => {
  await master(right);
  expect(await ask({ ...OWN, authority: "/nowhere/authority.pem" })).toBe(
    "not: /nowhere/authority.pem: no such file or directory",
  );
});
