import { renderCloudConfig } from "../../lib/cloud-init/render";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { JavaRuntime } from "../../lib/packages";
import { checkDownload } from "../../lib/packages/software";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";

const { CENTOS_7, DEBIAN_12, RHEL_7, UBUNTU_16_04, UBUNTU_22_04, UBUNTU_24_04 } = OperatingSystem;
const SHA256 = "0123456789abcdef".repeat(4);
const URL = "https://mirror.example.com/OpenJDK17U-jre_x64_linux_hotspot_17.0.19_10.tar.gz";
const TOKEN = "${TfToken[FAKED.7]}";

describe("JavaRuntime.distribution()", () => {
  test.each([
    [8, UBUNTU_16_04, "amd64", "openjdk-8-jre-headless", "/usr/lib/jvm/java-8-openjdk-amd64"],
    [8, UBUNTU_24_04, "arm64", "openjdk-8-jre-headless", "/usr/lib/jvm/java-8-openjdk-arm64"],
    [17, DEBIAN_12, "amd64", "openjdk-17-jre-headless", "/usr/lib/jvm/java-17-openjdk-amd64"],
    [21, UBUNTU_22_04, "arm64", "openjdk-21-jre-headless", "/usr/lib/jvm/java-21-openjdk-arm64"],
    [8, CENTOS_7, "amd64", "java-1.8.0-openjdk-headless", "/usr/lib/jvm/jre-1.8.0"],
    [11, RHEL_7, "arm64", "java-11-openjdk-headless", "/usr/lib/jvm/jre-11"],
  ] as const)("installs Java %p on %s for %s with the package %s in %s", (version, os, architecture, name, javaHome) => {
    const java = JavaRuntime.distribution(version);
    expect(java.version).toBe(version);
    expect(java._installOn("Stack/Marathon", os, architecture)).toEqual({
      repositories: [],
      packages: [{ name }],
      downloads: [],
      javaHome,
      version,
    });
  });

  test.each(ALL_SYSTEMS)("installs only the versions that %s has", (os) => {
    const { javaVersions } = os._facts;
    const installable = Array.from({ length: 30 }, (_, version) => version + 1).filter((version) => {
      try {
        return JavaRuntime.distribution(version)._installOn("Stack/Marathon", os, "amd64");
      } catch {
        return false;
      }
    });
    expect(installable).toEqual(javaVersions);
  });

  test("rejects other versions, and names the available ones", () => {
    expect(() => JavaRuntime.distribution(8)._installOn("Stack/Marathon", DEBIAN_12, "amd64")).toThrow(
      "[Stack/Marathon] the version of Java must be 17 on Debian 12, got 8; " +
        "use JavaRuntime.distribution(17), or JavaRuntime.archive() for other versions",
    );
    expect(() => JavaRuntime.distribution(17)._installOn("Stack/Jenkins", CENTOS_7, "amd64")).toThrow(
      "the version of Java must be 8, 11 on CentOS 7, got 17; use JavaRuntime.distribution(11)",
    );
  });
});

describe("JavaRuntime.archive()", () => {
  test.each(ALL_SYSTEMS)("unpacks the archive below /opt on %s, and verifies its checksum", (os) => {
    const java = JavaRuntime.archive({ version: 17, url: URL, sha256: SHA256.toUpperCase() });
    expect(java.version).toBe(17);
    const { packages, downloads, javaHome } = java._installOn("Stack/Marathon", os, "amd64");
    expect(packages).toEqual([]);
    expect(downloads).toEqual([{ url: URL, sha256: SHA256, path: "/opt/java-17", kind: "archive" }]);
    expect(javaHome).toBe("/opt/java-17");
    expect(renderCloudConfig(machineOf(os, { downloads }))).toContain("--strip-components=1 -C /opt/java-17");
  });

  test("rejects two archives of one version on one machine", () => {
    const on = (url: string) => ({
      downloads: JavaRuntime.archive({ version: 8, url, sha256: SHA256 })._installOn("Stack/A", DEBIAN_12, "amd64").downloads,
    });
    expect(() => machineOf(DEBIAN_12, on(URL), on(`${URL}.old`))).toThrow(
      "two roles set different content for the download to /opt/java-8",
    );
    expect(() => machineOf(DEBIAN_12, on(URL), on(URL))).not.toThrow();
  });

  test("rejects an invalid URL or checksum", () => {
    expect(() => JavaRuntime.archive({ version: 8, url: "/tmp/java.tgz", sha256: SHA256 })).toThrow(
      '[JavaRuntime] the URL of the archive of Java must be an http or https URL of a file, got "/tmp/java.tgz"',
    );
    expect(() => JavaRuntime.archive({ version: 8, url: URL, sha256: "abc" })).toThrow(
      '[JavaRuntime] the SHA-256 of the archive of Java must be a checksum of 64 hexadecimal digits, got "abc"',
    );
  });
});

test.each([1.8, 0, -8, NaN])("rejects the version %p of Java", (version) => {
  const message = `[JavaRuntime] version must be a whole number, got ${version}; use a value such as 17`;
  expect(() => JavaRuntime.distribution(version)).toThrow(message);
  expect(() => JavaRuntime.archive({ version, url: URL, sha256: SHA256 })).toThrow(message);
});

describe("checkDownload()", () => {
  const check = (url: unknown, sha256: unknown) =>
    checkDownload("Stack/Traefik", "the binary of Traefik", { url: url as string, sha256: sha256 as string });

  test.each([
    "ftp://example.com/a.tgz",
    "gs://bucket/a.tgz",
    "file:///a.tgz",
    "https://example.com",
    "https://example.com/",
    "https:///a.tgz",
    "https://example.com/a b.tgz",
    "https://exa mple.com/a.tgz",
    " https://example.com/a.tgz",
    "https://example.com/a.tgz\n",
    "",
    undefined,
  ])("rejects the URL %p", (url) => {
    expect(() => check(url, SHA256)).toThrow(
      "[Stack/Traefik] the URL of the binary of Traefik must be an http or https URL of a file",
    );
  });

  test.each([SHA256.slice(1), `${SHA256}0`, `g${SHA256.slice(1)}`, `${SHA256}\n`, `sha256:${SHA256}`, "", undefined])(
    "rejects the checksum %p, and says how to get one",
    (sha256) => {
      expect(() => check(URL, sha256)).toThrow(
        /^\[Stack\/Traefik\] the SHA-256 of the binary of Traefik must be a checksum of 64 hexadecimal digits.*`sha256sum`/,
      );
    },
  );

  test("accepts http, because the checksum protects the download", () => {
    const url = "http://10.0.0.5:8081/mirror/a.tgz?version=1&os=linux";
    expect(check(url, SHA256.toUpperCase())).toEqual({ url, sha256: SHA256 });
  });

  test("does not change Terraform references", () => {
    expect(check(`https://${TOKEN}/a.tgz`, TOKEN)).toEqual({ url: `https://${TOKEN}/a.tgz`, sha256: TOKEN });
  });
});
