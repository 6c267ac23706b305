import { OperatingSystem, PackageRepository, RepositoryKey, VendorKey } from "../../lib";
import { renderCloudConfig } from "../../lib/cloud-init/render";
import { renderScript } from "../../lib/in-place-update/render-script";
import { keyDownloads } from "../../lib/machine/machine-contents";
import { usesApt } from "../../lib/machine/software/repository-files";
import { VENDORS } from "../../lib/machine/software/vendors";
import { resolveVendorKeys, withVendorKeys } from "../../lib/packages/vendor-keys";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { missingTools, output, temporaryFolder } from "../support/tools";

const URL = "https://mirror.example.com/key.asc";

test("fingerprints can have spaces and lowercase letters", () => {
  expect(RepositoryKey.fromUrl(URL, { fingerprints: ["ab12 ".repeat(10)] })._key).toMatchObject({
    fingerprints: ["AB12".repeat(10)],
  });
});

test.each([[[]], [["E56151BF"]], [[`${"A".repeat(40)}] `]]])("the fingerprints %j are an error", (fingerprints) => {
  expect(() => RepositoryKey.fromUrl(URL, { fingerprints })).toThrow(/fingerprints must .*gpg --show-keys/);
});

describeUnless([...missingForSandbox, ...missingTools("gpg", "gpgv", "apt-get")], "with real apt and gpg", () => {
  const folder = temporaryFolder();
  const gpg = (args: string[], input?: string) =>
    output("gpg", ["--homedir", folder, "--batch", "--passphrase", "", ...args], { input });
  const primaries = (...args: string[]) =>
    [...gpg(["--with-colons", ...args]).matchAll(/^pub.*\nfpr:+(\w+)/gm)].map(([, key]) => key);
  let vendor: string;
  let stranger: string;
  let count = 0;

  beforeAll(() => {
    ["vendor", "stranger"].forEach((name) => gpg(["--quick-generate-key", name, "ed25519", "cert", "never"]));
    [vendor, stranger] = primaries("--list-keys");
    [vendor, stranger].forEach((key) => gpg(["--quick-add-key", key, "ed25519", "sign"]));
  });

  /** Serves a file with these keys, and a repository that the subkey of the last key signed. */
  function serving(keys: string[], sandbox = new Sandbox(`${folder}/${count++}`)): Sandbox {
    sandbox.run("mkdir", "-p", "/var/lib/apt/lists/partial", "/var/cache/apt");
    sandbox.write("/var/lib/dpkg/status", "");
    sandbox.write("/fake/real-keys", "");
    sandbox.write("/fake/key", gpg(["--armor", "--export", ...keys]));
    const release = `Date: ${new Date(0).toUTCString()}\nSHA256:\n ${output("sha256sum", [], { input: "" }).slice(0, 64)} 0 Packages\n`;
    sandbox.write("/srv/InRelease", gpg(["--clearsign", "-u", keys[keys.length - 1]], release));
    sandbox.write("/srv/Packages", "");
    return sandbox;
  }

  describe.each(
    [OperatingSystem.DEBIAN_12, OperatingSystem.UBUNTU_16_04, OperatingSystem.CENTOS_7].map((os) => [os.toString(), os] as const),
  )("on %s", (_, os) => {
    const machine = (fingerprints?: string[], version = "1.10.0-*") => {
      const key = RepositoryKey.fromUrl(URL, { fingerprints });
      const repository = usesApt(os)
        ? PackageRepository.apt({ uri: "file:/srv", suite: "./", key })
        : PackageRepository.yum({ baseurl: "file:///srv", key });
      return machineOf(os, {
        ...repository._installOn("Stack", os, [{ name: "mesos", version }]),
        services: [{ name: "mesos-master", state: "started" }],
      });
    };
    const boot = (sandbox: Sandbox, fingerprints?: string[]) =>
      sandbox.boot(renderCloudConfig(machine(fingerprints)), usesApt(os) ? "apt-get" : "yum");
    const advice = (keys: string[]) => `fingerprints: ["${keys.join('", "')}"]`;
    /** Machines that reject other keys need all keys of the file. */
    const mismatch = (served = [vendor, stranger]) =>
      `the key must be ${vendor}, got ${stranger}; verify it with its owner, then set ` +
      `{ ${advice(os === OperatingSystem.DEBIAN_12 ? [stranger] : served)} } in RepositoryKey.fromUrl()`;
    const starts = (sandbox: Sandbox) => sandbox.takeLog().filter((line) => /^(re)?start /.test(line));
    /** Whether the package manager accepts the repository's signer. yum imports every key of the file. */
    const trusts = (sandbox: Sandbox, signer: string) =>
      usesApt(os)
        ? sandbox.run("sh", "-c", "rm -f /var/lib/apt/lists/*Release; apt-get update").status === 0
        : sandbox.run("gpg", "--show-keys", keyDownloads(machine([vendor]))[0].path).stdout.includes(signer);

    test("a machine boots with any of the pinned keys", () => {
      const sandbox = serving([vendor]);
      expect(boot(sandbox, [stranger, vendor])).toMatchObject({ status: 0 });
      expect(trusts(sandbox, vendor)).toBe(true);
    });

    test.each(["instead of", "after"])("a different key %s the pinned key stops the boot", (place) => {
      const served = place === "after" ? [vendor, stranger] : [stranger];
      const sandbox = serving(served);
      const { status, stderr } = boot(sandbox, [vendor]);
      expect(stderr).toContain(`${mismatch(served)}; no service was started`);
      expect([status, starts(sandbox), trusts(sandbox, stranger)]).toEqual([1, [], false]);
    });

    test("a running machine gets the pin without a restart, and then rejects a second key until it is pinned", () => {
      const sandbox = serving([vendor]);
      boot(sandbox);
      sandbox.takeLog();
      expect(sandbox.apply(renderScript(machine([vendor])))).toMatchObject({ status: 0 });
      expect([starts(sandbox), trusts(sandbox, vendor)]).toEqual([[], true]);
      serving([vendor, stranger], sandbox);
      const { status, stderr } = sandbox.apply(renderScript(machine([vendor], "1.11.0-*")));
      expect(stderr).toContain(mismatch());
      expect([status, starts(sandbox), trusts(sandbox, stranger)]).toEqual([1, [], false]);
      expect(sandbox.apply(renderScript(machine([vendor, stranger], "1.11.0-*")))).toMatchObject({ status: 0 });
      expect(trusts(sandbox, stranger)).toBe(true);
    });

    describe("if a vendor replaces its key", () => {
      const withKeys = (keys?: Record<string, VendorKey>) =>
        withVendorKeys(machine([vendor]), resolveVendorKeys("Defaults", keys));
      const replaced = () => renderScript(withKeys({ clusterd: { fingerprints: [stranger] } }));

      beforeEach(() => {
        jest.replaceProperty(VENDORS.clusterd, "key", URL);
        jest.replaceProperty(VENDORS.clusterd, "fingerprint", vendor);
      });
      afterEach(() => jest.restoreAllMocks());

      test("a first boot prints the property that repairs the machine", () => {
        const sandbox = serving([stranger]);
        const { stderr } = sandbox.boot(renderCloudConfig(withKeys()), usesApt(os) ? "apt-get" : "yum");
        expect(stderr).toContain(`then set vendorKeys: { clusterd: { ${advice([stranger])} } } in MachineDefaults; no service`);
        expect(sandbox.apply(replaced())).toMatchObject({ status: 0 });
        expect([starts(sandbox).length, trusts(sandbox, stranger)]).toEqual([1, true]);
      });

      test("the property gives a running machine the new key without a restart", () => {
        const sandbox = serving([vendor]);
        sandbox.boot(renderCloudConfig(withKeys()), usesApt(os) ? "apt-get" : "yum");
        serving([stranger], sandbox).takeLog();
        expect(sandbox.apply(replaced())).toMatchObject({ status: 0 });
        expect([starts(sandbox), trusts(sandbox, stranger)]).toEqual([[], true]);
        expect(trusts(serving([vendor], sandbox), vendor)).toBe(false);
      });
    });

    test("a running machine gets the pin while the vendor is offline", () => {
      const sandbox = serving([vendor]);
      boot(sandbox);
      sandbox.run("sh", "-c", ": > /fake/key; rm /srv/*");
      expect(sandbox.apply(renderScript(machine([vendor])))).toMatchObject({ status: 0 });
    });
  });
});
