import { execFileSync, spawnSync } from "child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { dirname, join } from "path";
import { program } from "../../../lib/bundler/program";
import { describeUnless } from "../../support/describe-unless";
import { missingTools } from "../../support/tools";

/** The name, the version, and further fields of a package. */
type Deb = readonly [string, string, string?];

const INSTALLED: Deb[] = [
  ["libssl", "1"],
  ["linux-image", "1"],
  ["zookeeper", "1"],
  ["libzookeeper-java", "1", "Source: zookeeper"],
  ["plugin", "1"],
  ["old-tool", "1"],
];
const OFFERED: Deb[] = [
  ["libssl", "2"],
  ["linux-image", "2", "Depends: linux-image-2"],
  ["linux-image-2", "2"],
  ["zookeeper", "2"],
  ["libzookeeper-java", "2", "Source: zookeeper"],
  ["plugin", "2", "Depends: zookeeper (>= 2)"],
  ["old-tool", "2", "Conflicts: zookeeper"],
];

const missing = [
  ...(process.getuid?.() === 0 ? [] : ["not root"]),
  ...missingTools("apt-get", "apt-ftparchive", "dpkg-deb", "gpg", "gpgv"),
];

describeUnless(missing, "reboot --upgrade with the real apt", () => {
  const root = mkdtempSync(join(tmpdir(), "upgrade-"));
  const env = { PATH: process.env.PATH, APT_CONFIG: `${root}/apt.conf`, DPKG_ROOT: root, DPKG_ADMINDIR: `${root}/var/lib/dpkg` };
  const sh = (script: string) => execFileSync("sh", ["-ec", script], { env, encoding: "utf8", stdio: "pipe" });

  function put(path: string, text: string): void {
    mkdirSync(dirname(root + path), { recursive: true });
    writeFileSync(root + path, text);
  }

  function build(folder: string, debs: readonly Deb[]): void {
    for (const [name, version, fields] of debs) {
      const control = [
        `Package: ${name}`,
        `Version: ${version}`,
        "Architecture: all",
        "Maintainer: none",
        "Description: none",
        fields ?? [],
      ];
      put("/build/DEBIAN/control", `${control.flat().join("\n")}\n`);
      sh(`mkdir -p ${root}/${folder} && dpkg-deb -Znone -b ${root}/build ${root}/${folder}/${name}.deb`);
    }
  }

  function run(command: string) {
    const functions = program(
      "installed/software/retry.sh",
      "update/software/apt.sh",
      "update/software/downloads.sh",
      "cli/reboot/upgrade.sh",
      "cli/reboot/apt.sh",
    );
    const fakeFunctions = ["log", "mask_temporarily", "remove_temporary_masks", "sleep"].map((name) => `${name}() { :; }`);
    const input = [
      `set -eu; NEW=${root}/new ATTEMPT=${root}/new/log STATE=${root}/state CONTROLLED=zookeeper`,
      `trap 'printf %s "\${fix-}" >&2; rm -rf "$NEW"' EXIT; mkdir -p "$NEW"`,
      "fail() { echo $*; exit 1; }",
      ...fakeFunctions,
    ];
    const moved = functions.replace(/\/(etc\/apt|var\/lib\/dpkg)\b/g, `${root}$&`);
    return spawnSync("sh", { input: [...input, moved, command].join("\n"), env, encoding: "utf8" });
  }

  const versions = () => sh("dpkg-query -W -f='${Package}=${Version} '");

  beforeAll(() => {
    put("/apt.conf", `Dir "${root}";\nDPkg::Options { "--root=${root}"; "--log=/dev/null"; };\nAPT::Sandbox::User "root";\n`);
    put("/var/lib/dpkg/status", "");
    put("/etc/apt/sources.list", `deb [trusted=yes] file:${root}/offered ./\n`);
    // The stack's own pin allows every revision of its version.
    put("/etc/apt/preferences.d/mesos-constructs", "Package: zookeeper\nPin: version *\nPin-Priority: 1001\n");
    sh(`cd ${root}; mkdir -p new etc/apt/apt.conf.d var/log/apt var/cache/apt/archives/partial var/lib/apt/lists/partial`);
    build("installed", INSTALLED);
    build("offered", OFFERED);
    sh(
      `dpkg --root=${root} --log=/dev/null -i ${root}/installed/*.deb; cd ${root}/offered; apt-ftparchive packages . > Packages`,
    );
  });
  afterAll(() => rmSync(root, { recursive: true }));

  test("counts the updates, and names those of the stack", () => {
    const before = versions();
    expect(run("print_updates")).toMatchObject({ status: 0, stdout: "updates 3 held libzookeeper-java zookeeper end\n" });
    expect(versions()).toBe(before);
  });

  test("installs new kernels, and neither changes nor removes the stack's packages", () => {
    expect(run("install_updates")).toMatchObject({ status: 0, stderr: "" });
    expect(versions()).toBe("libssl=2 libzookeeper-java=1 linux-image=2 linux-image-2=2 old-tool=1 plugin=1 zookeeper=1 ");
  });

  describe("a vendor's key that has expired on the machine", () => {
    const [list, key] = ["/etc/apt/sources.list.d/vendor.list", "/etc/apt/keyrings/vendor.asc"];
    const gpg = (day: string, words: string) =>
      sh(`gpg --homedir ${root}/gpg --batch --quiet --passphrase '' --faked-system-time ${day}T000000! ${words}`);
    const keys = { expired: "", renewed: "", foreign: "" };
    let fingerprint: string;

    function newKey(name: string, lifetime: string): string {
      gpg("20200101", `--quick-generate-key ${name} ed25519 sign ${lifetime}`);
      return gpg("20200101", `--armor --export ${name}`);
    }

    beforeAll(() => {
      sh(`mkdir -m 700 ${root}/gpg`);
      keys.expired = newKey("vendor", "30d");
      [, fingerprint] = /^fpr:+(\w+)/m.exec(gpg("20200101", "--with-colons --list-keys")) as RegExpExecArray;
      build("vendor", [["libssl", "3"]]);
      sh(`cd ${root}/vendor; apt-ftparchive packages . > Packages; apt-ftparchive release . > ../Release`);
      gpg("20200102", `--clearsign --output ${root}/vendor/InRelease ${root}/Release`);
      gpg("20200103", `--quick-set-expire ${fingerprint} never`);
      keys.renewed = gpg("20200103", "--armor --export vendor");
      keys.foreign = newKey("foreign", "never");
    });
    beforeEach(() => {
      put(list, `deb [signed-by=${root}${key},${fingerprint}] file:${root}/vendor ./\n`);
      put(key, keys.expired);
      put("/state/files", `${root}${list}\n`);
      put(`/state/downloads/${(root + key).replaceAll("/", "_")}`, `file:${root}/published.asc\n`);
    });
    afterAll(() => sh(`gpgconf --homedir ${root}/gpg --kill all; rm ${root}${list}`));

    test("is renewed, so that its repository provides updates", () => {
      put("/published.asc", keys.renewed);
      expect(run("print_updates")).toMatchObject({ status: 0, stdout: expect.stringMatching(/^updates 1 /) });
      expect(sh(`cat ${root}${key}`)).toBe(keys.renewed);
    });

    test.each(["expired", "foreign"] as const)("leaves out only its repository if the published key is %s", (published) => {
      put("/published.asc", keys[published]);
      expect(run("print_updates")).toMatchObject({ status: 0, stdout: expect.stringMatching(/^expired vendor\nupdates 0 /) });
      expect(sh(`cat ${root}${key}`)).toBe(keys.expired);
    });

    test("does not hold back other updates, also without a URL of the key", () => {
      build("offered", [["libssl", "2.1"]]);
      sh(`rm -r ${root}/state/downloads; cd ${root}/offered; apt-ftparchive packages . > Packages`);
      expect(run("install_updates")).toMatchObject({ status: 0, stderr: "" });
      expect(versions()).toContain("libssl=2.1 ");
    });

    test("stops the command if the stack does not manage the repository", () => {
      put("/state/files", "");
      expect(run("print_updates")).toMatchObject({ status: 1, stderr: expect.stringContaining("renew that key, or remove") });
    });
  });

  test("does not take an unreachable repository for one without updates", () => {
    put("/etc/apt/sources.list.d/gone.list", "deb [trusted=yes] http://127.0.0.1:1/ ./\n");
    put("/etc/apt/apt.conf.d/once", 'Acquire::Retries "0";\n');
    expect(run("print_updates")).toMatchObject({ status: 1, stderr: expect.stringContaining("W: Failed to fetch") });
  });
});
