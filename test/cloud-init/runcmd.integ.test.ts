import { spawnSync } from "child_process";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { runWithFakes } from "../fakes/fake-commands";
import { rendered, runcmdScript } from "../support/formats/cloud-config";
import { mesosFor, zooKeeperFor } from "../support/inputs/example-fragments";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";

const FRAGMENT: MachineFragment = {
  packages: [{ name: "first" }, { name: "second", version: "1.0-*" }],
  directories: [
    { path: "/etc/mesos-master", mode: "0755", owner: "root", purge: true },
    { path: "/etc/zookeeper/conf", mode: "0755", owner: "root", purge: true },
    { path: "/var/log/zookeeper", mode: "0750", owner: "zookeeper" },
  ],
  files: [{ path: "/etc/mesos-master/quorum", content: "2\n" }],
  volumes: [
    { name: "mesos-master", mountPoint: "/var/lib/mesos", mode: "0755", owner: "root", before: "mesos-master" },
    { name: "zookeeper", mountPoint: "/var/lib/zookeeper", mode: "0750", owner: "zookeeper", before: "zookeeper" },
  ],
  services: [
    { name: "mesos-agent", state: "masked" },
    { name: "mesos-master", state: "started" },
    { name: "zookeeper", state: "started" },
  ],
};

const WORKING = {
  sleep: "",
  "dpkg-query": "echo installed",
  rpm: "",
  "apt-get": "",
  find: "",
  "cloud-init": "",
  systemctl: "",
  install: "",
  journalctl: "",
};
const REAL = ["grep", "tail", "tr", "awk", "cat", "sed", "xargs"];
/** The commands after a failure. */
const REASONS = ["sleep 1", "journalctl -b -u cloud-* -u data-volume-* -o cat"];
/** The second attempt to install packages. */
const INSTALL = ["apt-get -q update", "apt-get -qy -o Dpkg::Options::=--force-confold install first second=1.0-*"];

const QUERIES = ["first", "second"].map((name) => `dpkg-query -W -f=\${db:Status-Status} ${name}`);
const FILES = [
  "find /etc/mesos-master /etc/zookeeper/conf -mindepth 1 -delete",
  "cloud-init single --name write_files --frequency always",
];
const VOLUMES = [
  "systemctl daemon-reload",
  "systemctl start data-volume-mesos-master.service",
  "systemctl start data-volume-zookeeper.service",
];
const DIRECTORIES = [
  "install -d -m 0755 -o root -g root /etc/mesos-master",
  "install -d -m 0755 -o root -g root /etc/zookeeper/conf",
  "install -d -m 0750 -o zookeeper -g zookeeper /var/log/zookeeper",
];
const SERVICES = ["unmask", "enable", "start --no-block"].map(
  (verb) => `systemctl ${verb} mesos-master.service zookeeper.service`,
);
const RUNNING = ["sleep 4", ...["mesos-master", "zookeeper"].map((name) => `systemctl show -p ExecMainStatus ${name}.service`)];
const ALL = [...QUERIES, ...FILES, ...VOLUMES, ...DIRECTORIES, ...SERVICES, ...RUNNING];

const script = runcmdScript(machineOf(OperatingSystem.DEBIAN_12, FRAGMENT));
const run = (commands: Readonly<Record<string, string>>, shell = "sh", text = script) =>
  runWithFakes(text, { shell, commands: { ...WORKING, ...commands }, real: REAL });

/** A fake command that fails for these arguments. */
const failsAt = (call: string, otherwise = "") => {
  const [command, ...args] = call.split(" ");
  return { [command]: `[ "$*" != '${args.join(" ")}' ] || { echo broken >&2; exit 3; }\n${otherwise}` };
};

describe.each(["sh", "bash"])("the script of runcmd, run by %s,", (shell) => {
  test("runs all steps in their order", () => {
    const { status, stderr, calls } = run({}, shell);
    expect([status, stderr]).toEqual([0, ""]);
    expect(calls).toEqual(ALL);
  });

  test.each([
    ...FILES.map((call) => [call, "writing the configuration"]),
    ...VOLUMES.map((call) => [call, "mounting the data volumes"]),
    ...DIRECTORIES.map((call) => [call, "creating directories"]),
    ...SERVICES.map((call) => [call, "starting the services"]),
  ])("stops if `%s` fails, and prints one line", (call, step) => {
    const { status, stderr, calls } = run(failsAt(call, "echo installed"), shell);
    expect(status).not.toBe(0);
    expect(stderr.replace("broken\n", "")).toBe(`mesos-constructs: stopped while ${step}; no service was started. \n`);
    expect(calls).toEqual([...ALL.slice(0, ALL.indexOf(call) + 1), ...REASONS]);
  });

  test.each([
    [QUERIES[0], "first"],
    [QUERIES[1], "second"],
  ])("stops if `%s` fails, and names the package", (call, name) => {
    const { status, stderr, calls } = run(failsAt(call, "echo installed"), shell);
    expect(status).not.toBe(0);
    expect(stderr).toBe(`mesos-constructs: stopped while installing the packages ${name}; no service was started. \n`);
    expect(calls).toEqual([...QUERIES, ...INSTALL, ...QUERIES, ...REASONS]);
  });

  test.each(["half-installed", "config-files", "not-installed", "unpacked", ""])("fails if packages are %j", (state) => {
    const { status, stderr, calls } = run({ "dpkg-query": `echo ${state}` }, shell);
    expect(status).not.toBe(0);
    expect(stderr).toContain("stopped while installing the packages first second;");
    expect(calls).toEqual([...QUERIES, ...INSTALL, ...QUERIES, ...REASONS]);
  });

  const journal = (...lines: string[]) => ({ journalctl: `cat <<'END'\n${lines.join("\n")}\nEND` });

  const APT = [
    "E: Unable to locate package mesos",
    "W: Failed to fetch http://packages.example.com/InRelease  Could not connect",
    "W: GPG error: http://packages.example.com ./ InRelease: NO_PUBKEY 1234",
    "dpkg: error processing package mesos (--configure):",
    " cannot copy extracted data: failed to write (No space left on device)",
  ];
  const YUM = [
    "Error: Unable to find a match: mesos-1.9.0",
    "No package mesos-1.9.0-* available.",
    "  - Curl error (28): Timeout was reached",
    "http://packages.example.com/repodata/repomd.xml: [Errno 14] HTTP Error 404",
    "  At least 120MB more space needed on the / filesystem.",
    "The GPG keys listed for the mesos repository are already installed but they are not correct for this package.",
  ];
  test.each([
    ...APT.map((reason) => [reason, OperatingSystem.DEBIAN_12] as const),
    ...YUM.map((reason) => [reason, OperatingSystem.CENTOS_7] as const),
  ])("prints the package manager's error: %s", (reason, os) => {
    const said = journal("Reading package lists...", reason, "W: Some index files failed to download.", "Setting up things");
    const missing = { "dpkg-query": "", rpm: "exit 1", yum: "" };
    const { stderr } = run({ ...said, ...missing }, shell, runcmdScript(machineOf(os, FRAGMENT)));
    expect(stderr).toBe(
      `mesos-constructs: stopped while installing the packages first second; no service was started. ${reason} \n`,
    );
  });

  test("lists the available versions if one is missing", () => {
    const said = ["E: Version '1.0-*' for 'second' was not found", "available: second | 1.1-2 | http://packages.example.com"];
    const { stderr, calls } = run(
      { ...journal(...said), "apt-get": `[ $2 = update ] || echo "${said[0]}"`, "dpkg-query": "", "apt-cache": "" },
      shell,
    );
    expect(calls).toContain("apt-cache madison second");
    expect(stderr).toContain(said.join(" "));
  });

  test.each([
    ["127", "a missing library"],
    ["203", "a missing program"],
  ])("fails if a service exits with status %s, which means %s", (status) => {
    const why = "/usr/bin/mesos-master: error while loading shared libraries: libunwind.so.8";
    const ran = run(
      {
        "dpkg-query": "echo installed",
        systemctl: `[ "$*" != 'show -p ExecMainStatus mesos-master.service' ] || echo ExecMainStatus=${status}`,
        ...journal(why),
      },
      shell,
    );
    expect([ran.status, ran.stderr]).toEqual([1, `mesos-constructs: mesos-master.service cannot start: ${why}\n`]);
    expect(ran.calls).toContain("journalctl -b -o cat -n 1 _SYSTEMD_UNIT=mesos-master.service");
  });

  test("prints the last five reasons of the failed step, without duplicates", () => {
    const said = journal("E: 1", "E: 2", "E: 2", "E: 3", "data volume of /a: not attached", "E: 4", "E: 5", "No space left");
    expect(run({ ...said, "dpkg-query": "" }, shell).stderr).toMatch(/started\. E: 2 E: 3 E: 4 E: 5 No space left \n$/);
    expect(run({ ...said, ...failsAt(VOLUMES[1]) }, shell).stderr).toMatch(
      /volumes; .* started\. data volume of \/a: not attached No space left \n$/,
    );
  });

  test("uses rpm on CentOS 7", () => {
    const onCentOs = runcmdScript(machineOf(OperatingSystem.CENTOS_7, FRAGMENT));
    const { status, calls } = run({}, shell, onCentOs);
    expect(status).toBe(0);
    expect(calls).toEqual(["rpm -q --quiet first", "rpm -q --quiet second", ...ALL.slice(2)]);
    const broken = run({ rpm: '[ "$3" = first ]', yum: "" }, shell, onCentOs);
    expect(broken.calls).toContain("yum -q --setopt=second.includepkgs= --showduplicates list second");
    expect(broken.stderr).toBe("mesos-constructs: stopped while installing the packages second; no service was started. \n");
  });

  test("runs on an empty machine", () => {
    const { status, stderr, calls } = run({}, shell, runcmdScript(machineOf(OperatingSystem.DEBIAN_12)));
    expect([status, stderr]).toEqual([0, ""]);
    expect(calls).toEqual([FILES[1], "systemctl daemon-reload"]);
  });
});

describe("downloads", () => {
  const jar = { url: "https://example.com/it's.jar", sha256: "a".repeat(64), path: "/opt/it's.jar", kind: "file" } as const;
  const archive = { url: "https://example.com/m.tgz", sha256: "b".repeat(64), path: "/opt/marathon", kind: "archive" } as const;
  const plugin = { ...jar, path: "/var/lib/jenkins/a.hpi", mode: "0640", owner: "jenkins" };
  const text = runcmdScript(machineOf(OperatingSystem.DEBIAN_12, { ...FRAGMENT, downloads: [jar, archive, plugin] }));
  const commands = { curl: "", sha256sum: "cat >> $dir/sums", tar: "", mkdir: "", rm: "" };
  const withDownloads = (broken: object = {}) =>
    runWithFakes(text, { commands: { ...WORKING, ...commands, ...broken }, real: REAL });
  const fetched = (sum: string) => `/var/cache/${sum.repeat(64)}`;
  const fetch = (url: string, sum: string) => [
    `curl -fsSL --connect-timeout 30 --speed-limit 1 --speed-time 60 -o ${fetched(sum)} ${url}`,
    "sha256sum -c --quiet",
  ];

  test("run after the directories exist, and before the services start", () => {
    const { status, stderr, calls } = withDownloads();
    expect([status, stderr]).toEqual([0, ""]);
    expect(calls.slice(calls.indexOf(DIRECTORIES[2]) + 1)).toEqual([
      ...fetch("https://example.com/it's.jar", "a"),
      `install -D -m 0644 -o root -g root ${fetched("a")} /opt/it's.jar`,
      `rm ${fetched("a")}`,
      ...fetch("https://example.com/m.tgz", "b"),
      "mkdir -p /opt/marathon",
      `tar -xf ${fetched("b")} --no-same-owner --strip-components=1 -C /opt/marathon`,
      `rm ${fetched("b")}`,
      ...fetch("https://example.com/it's.jar", "a"),
      `install -D -m 0640 -o jenkins -g jenkins ${fetched("a")} /var/lib/jenkins/a.hpi`,
      `rm ${fetched("a")}`,
      ...SERVICES,
      ...RUNNING,
    ]);
  });

  test.each([
    ["curl", "downloading https://example.com/it's.jar", ""],
    [
      "sha256sum",
      "checking the SHA-256 of https://example.com/it's.jar",
      "The file differs from its checksum; verify it, and run npx --no-install mesos-constructs check",
    ],
    ["tar", "unpacking https://example.com/m.tgz", ""],
  ])("stop the boot if %s fails", (command, step, fix) => {
    const { status, stderr, calls } = withDownloads({ [command]: "exit 3" });
    expect(status).not.toBe(0);
    expect(stderr).toBe(`mesos-constructs: stopped while ${step}; no service was started. ${fix}\n`);
    expect(calls).not.toContain(SERVICES[0]);
  });

  test("install curl once", () => {
    const packages = (...names: string[]) =>
      rendered(machineOf(OperatingSystem.CENTOS_7, { downloads: [jar], packages: names.map((name) => ({ name })) })).packages;
    expect(packages("mesos")).toEqual(["mesos", "curl"]);
    expect(packages("curl")).toEqual(["curl"]);
    expect(text).toContain("for package in first second curl; do");
  });
});

test("does not start masked services", () => {
  const services = [{ name: "zookeeper", state: "masked" as const }];
  expect(runcmdScript(machineOf(OperatingSystem.DEBIAN_12, { services }))).not.toContain("zookeeper");
});

test.each(ALL_SYSTEMS.map((os) => [String(os), os] as const))("writes a valid script for every machine with %s", (_, os) => {
  for (const shell of ["sh", "bash"]) {
    for (const fragments of [[], [zooKeeperFor(os)], [mesosFor(os), zooKeeperFor(os)]]) {
      const { status, stderr } = spawnSync(shell, ["-n"], {
        input: runcmdScript(machineOf(os, ...fragments)),
        encoding: "utf8",
      });
      expect([status, stderr]).toEqual([0, ""]);
    }
  }
});

test("stops at the first failure", () => {
  expect(script.split("\n").slice(0, 2)).toEqual(["#!/bin/sh", "set -eu"]);
});
