import { spawnSync } from "child_process";
import { mkdtempSync, readFileSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { MesosArchiveProps, MesosPackages, OperatingSystem, ZooKeeperPackages } from "../../lib";
import { Software } from "../../lib/packages/software";
import { missingLibrary, programWithLibrary, putProgram } from "../support/builds/mesos-build";

const FILE = { url: "https://files.example.com/build.tar.gz", sha256: "5a".repeat(32) };
const PROGRAM = join(__dirname, "../../programs/installed/software/check-mesos-archive.sh");

type Files = Record<string, string | Buffer | undefined>;

/** Checks an unpacked archive as an update does. Returns the exit status and the output. */
function check({ downloads: [download] }: Software, files: Files): string {
  const command = ("check" in download && download.check) || "";
  const folder = mkdtempSync(join(tmpdir(), "unpacked-"));
  try {
    Object.entries(files).forEach(([path, content]) => content === undefined || putProgram(folder, path, content));
    const script = command.replace("/usr/local/sbin/check-mesos-archive", `sh ${PROGRAM}`);
    const { status, stdout, stderr } = spawnSync("sh", ["-c", script, "check", folder], { encoding: "utf8" });
    return `${status} ${stdout}${stderr}`.trim();
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe("the check of a Mesos archive", () => {
  const daemon = `#!/bin/sh\n[ "$1" = --version ] && echo mesos 1.11.0 || echo "  directory. (default: /usr/local/libexec/mesos)"`;
  const mesos = (props: Partial<MesosArchiveProps>, files: Files) =>
    check(MesosPackages.archive({ version: "1.11.0", ...FILE, ...props })._installOn("test", OperatingSystem.DEBIAN_12), {
      "sbin/mesos-master": daemon,
      "sbin/mesos-agent": daemon,
      "libexec/mesos/mesos-fetcher": programWithLibrary(),
      "lib/libmissing.so.1": missingLibrary(),
      "lib/libmesos.so": Buffer.concat([missingLibrary(), Buffer.from("Java_org_apache_mesos_Log_initialize")]),
      ...files,
    });
  // Byte 18 of an ELF file names the processor.
  const foreign = readFileSync("/bin/ls").fill(process.arch === "x64" ? 0xb7 : 0x3e, 18, 19);
  const newer = Buffer.from(readFileSync("/bin/ls", "latin1").replace("GLIBC_2.17", "GLIBC_9.99"), "latin1");

  test("accepts a matching build", () => {
    expect(mesos({ javaBindings: true }, {})).toBe("0");
  });

  test.each<[string, Partial<MesosArchiveProps>, Files]>([
    ["sbin/mesos-agent is built for a..64, but this machine is a..64", {}, { "sbin/mesos-agent": foreign }],
    ["libexec/mesos/mesos-fetcher needs libmissing.so.1, ", {}, { "lib/libmissing.so.1": undefined }],
    ["sbin/mesos-agent needs GLIBC_9.99, ", {}, { "sbin/mesos-agent": newer }],
    ["sbin/mesos-master is missing", {}, { "sbin/mesos-master": undefined }],
    ["mesos-master cannot run: broken", {}, { "sbin/mesos-master": "#!/bin/sh\necho broken; exit 1" }],
    ["version is 1.1.0, but mesos-master reports mesos 1.11.0", { version: "1.1.0" }, {}],
    ["prefix is /opt/mesos, but Mesos is built for /usr/local", { prefix: "/opt/mesos" }, {}],
    ["tls is true, but lib/libmesos.so is built without it", { tls: true }, {}],
  ])("reports: %s", (message, props, files) => {
    expect(mesos(props, files)).toMatch(new RegExp(`^1 ${message}`));
  });
});

describe("a ZooKeeper archive", () => {
  const release = (version: string) =>
    ZooKeeperPackages.archive({ version, ...FILE })._installOn("test", OperatingSystem.DEBIAN_12);

  test.each([
    ["3.4.8", "zookeeper-3.4.8.jar"],
    ["3.9.5", "lib/zookeeper-3.9.5.jar"],
  ])("of version %s must contain %s", (version, jar) => {
    expect(check(release(version), { [jar]: "" })).toBe("0");
    expect(check(release(version), { "pom.xml": "" })).toContain(`1 ${jar} is missing`);
    expect(release(version).classPath).toContain(`/opt/zookeeper/${jar}`);
  });

  test.each(["3.3.6", "3.9", "3.9.5$(id)"])("rejects the version %s", (version) => {
    expect(() => release(version)).toThrow("version must be a version of ZooKeeper");
  });
});
