import { spawnSync } from "child_process";
import { createHash } from "crypto";
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { OperatingSystem } from "../../lib";
import { machineFiles } from "../../lib/machine/machine-contents";
import { AptRepository, SigningKey } from "../../lib/machine/machine-fragment";
import { aptKeyPath, dearmor } from "../../lib/machine/software/repository-files";
import { VendorKey } from "../fakes/vendors/vendor-key";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { missingTools, output } from "../support/tools";

const { DEBIAN_12, UBUNTU_14_04, UBUNTU_16_04 } = OperatingSystem;
const ACCEPTED = "accepted";

const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");
const pinOf = (...keys: VendorKey[]): SigningKey => ({
  kind: "url",
  url: "https://vendor.example/key.asc",
  fingerprints: keys.map(({ fingerprint }) => fingerprint),
});

/** This computer's apt with its own folders, and with the files that a machine gets for one repository. */
class Apt {
  public readonly root = mkdtempSync(join(tmpdir(), "apt-"));

  /** @param published the key that the machine has downloaded */
  public constructor(signer: VendorKey, key: SigningKey, published?: string, os = DEBIAN_12) {
    const vendor: AptRepository = {
      kind: "apt",
      name: "vendor",
      uri: `copy:${this.root}/vendor`,
      suite: "./",
      components: [],
      key,
    };
    for (const { path, content, mode, encoding } of machineFiles(machineOf(os, { repositories: [vendor] }))) {
      const text = content.replaceAll("/etc/apt/", `${this.root}/etc/apt/`);
      this.write(path, encoding === "b64" ? Buffer.from(content, "base64") : text, mode);
    }
    if (published !== undefined) {
      this.write(aptKeyPath("vendor", os), published);
    }
    this.publish("vendor", signer);
    ["var/lib/apt/lists/partial", "var/cache/apt/archives/partial", "etc/apt/preferences.d"].forEach((folder) =>
      mkdirSync(join(this.root, folder), { recursive: true }),
    );
    this.write("status", "");
    this.write("apt.conf", `Dir "${this.root}";\nDir::State::status "${this.root}/status";\nAPT::Sandbox::User "root";\n`);
  }

  public write(path: string, content: string | Buffer, mode = "0644"): void {
    mkdirSync(dirname(join(this.root, path)), { recursive: true });
    writeFileSync(join(this.root, path), content, { mode: parseInt(mode, 8) });
  }

  /** Writes a repository with one package of the same name. */
  public publish(name: string, signer: VendorKey): void {
    const deb = "the bytes of a package";
    const list = `Package: ${name}\nVersion: 1\nArchitecture: all\nFilename: ./a.deb\nSize: ${deb.length}\nSHA256: ${sha256(deb)}\n`;
    const release = `Date: Wed, 01 Jan 2020 00:00:00 UTC\nSHA256:\n ${sha256(list)} ${list.length} Packages\n`;
    this.write(`${name}/a.deb`, deb);
    this.write(`${name}/Packages`, list);
    this.write(`${name}/InRelease`, signer.gpg(["--clearsign"], release));
  }

  public edit(path: string, from: string, to: string): void {
    this.write(path, readFileSync(join(this.root, path), "utf8").replace(from, to));
  }

  /** Reads the repositories, and downloads a package. Returns apt's output if it refuses. */
  public download(name = "vendor"): string {
    const env = { PATH: process.env.PATH, LC_ALL: "C", APT_CONFIG: join(this.root, "apt.conf") };
    const script = `rm -f *.deb; exec 2>&1; apt-get -qq update; apt-get -qq download ${name}`;
    const { status, stdout } = spawnSync("sh", ["-c", script], { cwd: this.root, env, encoding: "utf8" });
    return status === 0 ? ACCEPTED : stdout;
  }
}

describeUnless(missingTools("apt-get", "apt-key", "gpg", "gpgv"), "apt on a machine", () => {
  let key: VendorKey;
  let withSubkey: VendorKey;
  let other: VendorKey;
  const roots: string[] = [];
  const apt = (...args: ConstructorParameters<typeof Apt>) => {
    const created = new Apt(...args);
    roots.push(created.root);
    return created;
  };

  beforeAll(() => {
    // The packets of RSA keys have lengths of two bytes.
    [key, withSubkey, other] = [
      new VendorKey({ algorithm: "rsa2048" }),
      new VendorKey({ signsWithSubkey: true }),
      new VendorKey(),
    ];
  });
  afterAll(() => {
    [key, withSubkey, other].forEach((each) => each?.remove());
    roots.forEach((root) => rmSync(root, { recursive: true }));
  });

  test.each<[string, () => ConstructorParameters<typeof Apt>]>([
    ["a valid key", () => [key, pinOf(key), key.valid]],
    ["an expired key", () => [key, pinOf(key), key.expired]],
    ["an expired subkey", () => [withSubkey, pinOf(withSubkey), withSubkey.expired]],
    ["an expired key in the stack", () => [key, { kind: "text", armored: key.expired }]],
    ["an expired key in a binary file", () => [key, { kind: "text", armored: key.expired }, undefined, UBUNTU_16_04]],
    ["an expired key between other text", () => [key, pinOf(key), `Our key:\n\n${key.expired}\nIt expires.\n`]],
    ["an expired key beside a revoked one", () => [key, pinOf(key, other), other.revoked(other.valid) + key.expired]],
  ])("accepts a pin of %s, also in a later update", (_, given) => {
    const machine = apt(...given());
    expect([machine.download(), machine.download()]).toEqual([ACCEPTED, ACCEPTED]);
  });

  test.each<[string, () => ConstructorParameters<typeof Apt>, RegExp]>([
    ["a revoked key", () => [key, pinOf(key), key.revoked(key.valid)], /REVKEYSIG/],
    ["a key that is expired and revoked", () => [key, pinOf(key), key.revoked(key.expired)], /REVKEYSIG/],
    ["an expired key with a separate revocation", () => [key, pinOf(key), key.expired + key.revocation], /REVKEYSIG/],
    [
      "an expired subkey of a revoked key",
      () => [withSubkey, pinOf(withSubkey), withSubkey.revoked(withSubkey.expired)],
      /REVKEYSIG/,
    ],
    ["a subkey that is expired and revoked", () => [withSubkey, pinOf(withSubkey), withSubkey.withRevokedSubkey()], /REVKEYSIG/],
    ["a different key", () => [other, pinOf(key), other.valid], /public key is not available/],
    [
      "a different expired key in the same file",
      () => [other, pinOf(key), key.expired + other.expired],
      /public key is not available/,
    ],
    [
      "an expired key without a pin",
      () => [key, { kind: "url", url: "https://vendor.example/key.asc" }, key.expired],
      /EXPKEYSIG/,
    ],
  ])("refuses %s", (_, given, error) => {
    expect(apt(...given()).download()).toMatch(error);
  });

  test.each([
    ["index", "InRelease", "2020", /BADSIG/],
    ["list of packages", "Packages", "all", /Hash Sum mismatch/],
    ["package", "a.deb", "bytes", /Hash Sum mismatch/],
  ])("refuses an altered %s of an expired key", (_, file, word, error) => {
    const machine = apt(key, pinOf(key), key.expired);
    machine.edit(`vendor/${file}`, word, [...word].reverse().join(""));
    expect(machine.download()).toMatch(error);
  });

  test.each<[string, string, () => [VendorKey, string], RegExp]>([
    ["accepts its valid key", "other.asc", () => [other, other.valid], /^accepted$/],
    ["refuses its expired key", "other.asc", () => [other, other.expired], /EXPKEYSIG/],
    ["refuses its expired key in a file with the pinned file's name", "vendor.asc", () => [other, other.expired], /EXPKEYSIG/],
    ["refuses the expired key that the stack pins for a different one", "other.asc", () => [key, key.expired], /EXPKEYSIG/],
  ])("for a repository of the user, %s", (_, file, given, result) => {
    const [signer, published] = given();
    const machine = apt(key, pinOf(key), key.expired);
    machine.publish("own", signer);
    machine.write(file, published);
    appendFileSync(
      join(machine.root, "etc/apt/sources.list"),
      `deb [signed-by=${machine.root}/${file}] copy:${machine.root}/own ./\n`,
    );
    expect(machine.download("own")).toMatch(result);
    expect(machine.download("vendor")).toBe(ACCEPTED);
  });

  // Ubuntu 24.04 rejects weak keys only if this answer shows that gpgv can.
  test("passes on gpgv's answer to other questions", () => {
    const verifier = join(apt(key, pinOf(key), key.expired).root, "etc/apt/mesos-constructs-gpgv");
    const answerOf = (program: string) => {
      const { status, stderr } = spawnSync(program, ["--assert-pubkey-algo"], { encoding: "utf8" });
      return { status, stderr };
    };
    expect(answerOf(verifier)).toEqual(answerOf("gpgv"));
  });

  test("accepts only the pinned key among the global ones of Ubuntu 14.04", () => {
    const machine = apt(key, { kind: "text", armored: key.expired }, undefined, UBUNTU_14_04);
    machine.write("other.gpg", Buffer.from(dearmor(other.expired), "base64"));
    machine.publish("own", other);
    const setting = readFileSync(join(machine.root, "etc/apt/apt.conf.d/01mesos-constructs-gpgv"), "utf8");
    const verifier = /^Dir::Bin::gpg "(.*)";$/m.exec(setting)?.[1];
    // These are the arguments of apt 1.0.
    const keyrings = [aptKeyPath("vendor", UBUNTU_14_04), "/other.gpg"]
      .map((path) => `--keyring ${machine.root}${path}`)
      .join(" ");
    const statusOf = (name: string) =>
      output("sh", [
        "-c",
        `${verifier} --ignore-time-conflict --status-fd 3 ${keyrings} ${machine.root}/${name}/InRelease 3>&1 || true`,
      ]);
    expect(statusOf("vendor")).toContain("] GOODSIG ");
    expect(statusOf("own")).toContain("] EXPKEYSIG ");
  });
});
