import { OperatingSystem } from "../../lib/machine/operating-system";
import { MarathonPackages, MesosPackages } from "../../lib/packages";
import { mirror } from "../support/inputs/example-fragments";
import { machineOf } from "../support/stacks/one-machine";

const { CENTOS_7, DEBIAN_12, UBUNTU_16_04, UBUNTU_24_04 } = OperatingSystem;
const SHA256 = "a".repeat(64);
const url = "https://mirror.example.com/marathon.tgz";
const archive = (version: string) => MarathonPackages.archive({ version, url, sha256: SHA256 });
const mesosphere = (version: string) => MarathonPackages.mesosphere({ version });

test.each([
  [mesosphere("1.3.5"), "confDirectory", "/usr/bin/marathon"],
  [mesosphere("1.4.13-1.0.685.ubuntu1604"), "confDirectory", "/usr/bin/marathon"],
  [mesosphere("1.5.0"), "environmentFile", "/usr/share/marathon/bin/marathon"],
  [archive("1.4.13"), "sourcedFile", "/opt/marathon/bin/start"],
  [archive("1.11.24"), "environmentFile", "/opt/marathon/bin/marathon"],
])("the start script of %j reads options from its %s", (packages, form, program) => {
  expect(packages._optionForm).toBe(form);
  expect(packages._installOn("Stack/Marathon", UBUNTU_16_04, "marathon").program).toBe(program);
});

test("uses one repository file for Marathon and Mesos", () => {
  const repository = mirror(UBUNTU_16_04, "text");
  const marathon = MarathonPackages.mesosphere({ version: "1.4.13", repository })._installOn(
    "Stack/Marathon",
    UBUNTU_16_04,
    "marathon",
  );
  const mesos = MesosPackages.mesosphere({ version: "1.1.0", repository })._installOn("Stack/Mesos", UBUNTU_16_04);
  expect(machineOf(UBUNTU_16_04, marathon, mesos).repositories).toMatchObject([{ packages: ["marathon", "mesos"] }]);
  expect(marathon.packages).toEqual([{ name: "marathon", version: "1.4.13-*" }]);
});

test("unpacks the archive separately for each service", () => {
  expect(archive("1.11.24")._installOn("Stack/Marathon", DEBIAN_12, "marathon-batch")).toEqual({
    repositories: [],
    packages: [],
    downloads: [{ url, sha256: SHA256, path: "/opt/marathon-batch", kind: "archive" }],
    program: "/opt/marathon-batch/bin/marathon",
    directory: "/opt/marathon-batch",
  });
});

test("rejects operating systems without the package", () => {
  expect(() => mesosphere("1.4.13")._installOn("Stack/Marathon", UBUNTU_24_04, "marathon")).toThrow(
    /\[Stack\/Marathon\] MarathonPackages.mesosphere\(\) requires .*CentOS 7.*Ubuntu 24.04.*MarathonPackages.archive\(\)/,
  );
});

test.each(["1.2.9", "2.0.0", "latest", "1.4", "1.4.13 ", ""])("rejects the version %j", (version) => {
  expect(() => mesosphere(version)).toThrow(/\[MarathonPackages\] version must be from 1.3.0/);
});

test("marks only the vendor's own repository as discontinued", () => {
  expect(mesosphere("1.4.13")._isDiscontinued).toBe(true);
  expect(MarathonPackages.mesosphere({ version: "1.4.13", repository: mirror(CENTOS_7, "text") })._isDiscontinued).toBe(false);
  expect(archive("1.4.13")._isDiscontinued).toBe(false);
});

test("rejects an invalid checksum", () => {
  expect(() => MarathonPackages.archive({ version: "1.11.24", url, sha256: "974b48fb9ecc5457fc9e6c03009a0d81685b75cd" })).toThrow(
    /the archive of Marathon/,
  );
});
