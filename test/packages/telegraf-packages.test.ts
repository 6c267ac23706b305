import { OperatingSystem, PackageRepository, RepositoryKey, TelegrafPackages } from "../../lib";
import { ALL_SYSTEMS } from "../support/stacks/one-machine";

const SHA256 = "0123456789abcdef".repeat(4);
const on = (packages: TelegrafPackages, os = OperatingSystem.DEBIAN_12) => packages._installOn("Stack/Metrics", os, "arm64");

test.each(ALL_SYSTEMS)("installs the vendor's package on %s, with a key that the system can read", (os) => {
  const { repositories, packages, downloads, program } = on(TelegrafPackages.repository(), os);
  const old = [OperatingSystem.UBUNTU_16_04, OperatingSystem.CENTOS_7, OperatingSystem.RHEL_7].includes(os);
  const url = `https://repos.influxdata.com/influxdata-archive${old ? "_compat-exp2029" : ""}.key`;
  expect(repositories).toMatchObject([{ kind: os.packageFormat, key: { kind: "url", url } }]);
  expect(packages).toEqual([{ name: "telegraf" }]);
  expect(downloads).toEqual([]);
  expect(program).toBe("/usr/bin/telegraf");
});

test("uses the repositories that serve all versions of the systems", () => {
  expect(on(TelegrafPackages.repository()).repositories[0]).toMatchObject({
    uri: "https://repos.influxdata.com/debian",
    suite: "stable",
    components: ["main"],
  });
  expect(on(TelegrafPackages.repository(), OperatingSystem.CENTOS_7).repositories[0]).toMatchObject({
    baseurl: "https://repos.influxdata.com/stable/$basearch/main",
    includepkgs: ["telegraf"],
  });
});

test("verifies an old .rpm package with the key that signed it", () => {
  const keyOf = (version: string, os: OperatingSystem) => on(TelegrafPackages.repository({ version }), os).repositories[0].key;
  const compat = (name: string) => ({ kind: "url", url: `https://repos.influxdata.com/influxdata-archive_compat${name}.key` });
  expect(keyOf("1.37.0", OperatingSystem.CENTOS_7)).toMatchObject(compat(""));
  expect(keyOf("1.37.1", OperatingSystem.CENTOS_7)).toMatchObject(compat("-exp2029"));
  expect(keyOf("1.37.0", OperatingSystem.UBUNTU_16_04)).toMatchObject(compat("-exp2029"));
});

test("installs the version from the mirror", () => {
  const key = RepositoryKey.fromUrl("https://mirror.example.com/key.asc");
  const repository = PackageRepository.apt({ uri: "https://mirror.example.com/telegraf", suite: "stable", key });
  const made = on(TelegrafPackages.repository({ version: "1.39.3", repository }));
  expect(made.packages).toEqual([{ name: "telegraf", version: "1.39.3-*" }]);
  expect(made.repositories).toMatchObject([
    { uri: "https://mirror.example.com/telegraf", key: { url: key._key.kind === "url" && key._key.url } },
  ]);
});

test("downloads the archive for the machine's architecture", () => {
  expect(on(TelegrafPackages.archive({ version: "1.39.3", sha256: SHA256 }))).toEqual({
    repositories: [],
    packages: [],
    downloads: [
      {
        url: "https://dl.influxdata.com/telegraf/releases/telegraf-1.39.3_linux_arm64.tar.gz",
        sha256: SHA256,
        path: "/opt/telegraf",
        kind: "archive",
      },
    ],
    program: "/opt/telegraf/usr/bin/telegraf",
  });
  const url = "https://files.example.com/telegraf.tgz";
  expect(on(TelegrafPackages.archive({ version: "1.39.3", sha256: SHA256, url })).downloads).toMatchObject([{ url }]);
});

test.each(["1.28.5", "1.39", "latest", "v1.39.3"])("rejects the version %s", (version) => {
  expect(() => TelegrafPackages.repository({ version })).toThrow("version must be a release of Telegraf, 1.29.0 or later");
  expect(() => TelegrafPackages.archive({ version, sha256: SHA256 })).toThrow(
    "version must be a release of Telegraf, 1.29.0 or later",
  );
});

test("rejects an invalid checksum", () => {
  expect(() => on(TelegrafPackages.archive({ version: "1.39.3", sha256: "abc" }))).toThrow("the archive of Telegraf");
});
