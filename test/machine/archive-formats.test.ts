import { MetronomeService, OperatingSystem } from "../../lib";
import { allPackages } from "../../lib/machine/machine-contents";
import { Download } from "../../lib/machine/machine-fragment";
import { cluster, SHA256, smallCluster } from "../marathon/marathons";
import { machineOf } from "../support/stacks/one-machine";

const { CENTOS_7, DEBIAN_12 } = OperatingSystem;

const machineWith = (file: string, os = DEBIAN_12, kind: Download["kind"] = "archive") =>
  machineOf(os, { downloads: [{ url: `https://example.com/${file}`, sha256: SHA256, path: "/opt/a", kind }] });

test.each([
  ["a.tgz", DEBIAN_12, []],
  ["a.ZIP?signature=a.b", DEBIAN_12, ["unzip"]],
  ["get.php?file=a.zip&mirror=1", DEBIAN_12, ["unzip"]],
  ["a.tgz?instead-of=a.zip", DEBIAN_12, []],
  ["a.tar.xz", DEBIAN_12, ["xz-utils"]],
  ["a.txz", CENTOS_7, ["xz"]],
  ["a.tar.bz2", CENTOS_7, ["bzip2"]],
  ["a.tar.zst", DEBIAN_12, ["zstd"]],
])("machines install the unpacker for %s on %s", (file, os, tools) => {
  expect(allPackages(machineWith(file, os)).map(({ name }) => name)).toEqual(["curl", ...tools]);
});

test.each(["a.deb", "a.rpm", "a.jar", "a.7z"])("%s is an error as an archive, but not as a file", (file) => {
  expect(() => machineWith(file)).toThrow("the url for /opt/a must be a tar or zip archive");
  expect(allPackages(machineWith(file, DEBIAN_12, "file"))).toEqual([{ name: "curl" }]);
});

test("the book's Metronome is unpacked from its zip file", () => {
  const made = smallCluster();
  const url = "https://files.example.com/metronome-0.1.9.zip";
  new MetronomeService(made.stack, "Metronome", { masters: made.masters, archive: { version: "0.1.9", url, sha256: SHA256 } });
  const machine = cluster(made).machine("master-1");
  expect(machine.downloads).toContain(`/opt/mesosphere/metronome: unpacked from ${url}, SHA-256 ${SHA256}`);
  expect(machine.packages).toContain("unzip");
});
