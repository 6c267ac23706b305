import { renderCloudConfig } from "../../lib/cloud-init/render";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { rendered } from "../support/formats/cloud-config";
import { mesosFor, mirror, zooKeeperFor } from "../support/inputs/example-fragments";
import { ALL_SYSTEMS, machineOf } from "../support/stacks/one-machine";

const UBUNTU = OperatingSystem.UBUNTU_24_04;

test("sets the host name, and does not change /etc/hosts", () => {
  expect(rendered(machineOf(UBUNTU))).toMatchObject({
    hostname: "zk-1",
    fqdn: "zk-1.mesos.example.internal",
    manage_etc_hosts: false,
    package_update: true,
  });
});

test("masks every service first, once for each machine", () => {
  const { bootcmd } = rendered(machineOf(UBUNTU, mesosFor(UBUNTU, mirror(UBUNTU, "url")), zooKeeperFor(UBUNTU)));
  expect(bootcmd?.[0]).toEqual([
    ...["cloud-init-per", "instance", "mask-services"],
    ...["systemctl", "mask", "mesos-agent.service", "mesos-master.service", "zookeeper.service"],
  ]);
  expect(bootcmd?.slice(1).flat().includes("mask")).toBe(false);
});

test("installs packages with their versions, and never from the Snap Store", () => {
  const packages = [{ name: "mesos", version: "1.11.0-*" }, { name: "telegraf" }];
  expect(rendered(machineOf(UBUNTU, { packages })).packages).toEqual([
    ["mesos", "1.11.0-*"],
    ["telegraf", "candidate"],
  ]);
  expect(rendered(machineOf(OperatingSystem.CENTOS_7, { packages })).packages).toEqual([["mesos", "1.11.0-*"], "telegraf"]);
});

test.each([
  [OperatingSystem.UBUNTU_24_04, "/usr/sbin/nologin"],
  [OperatingSystem.CENTOS_7, "/sbin/nologin"],
])("adds users without login on %s, and keeps the default user", (os, shell) => {
  const users = [{ name: "zookeeper", home: "/var/lib/zookeeper" }];
  expect(rendered(machineOf(os, { users })).users).toEqual([
    "default",
    { name: "zookeeper", system: true, homedir: "/var/lib/zookeeper", no_create_home: true, shell },
  ]);
  expect(rendered(machineOf(os)).users).toBeUndefined();
});

test("writes each file once", () => {
  for (const os of ALL_SYSTEMS) {
    const paths =
      rendered(machineOf(os, zooKeeperFor(os), mesosFor(os, mirror(os, "text")))).write_files?.map(({ path }) => path) ?? [];
    expect(paths.length).toBeGreaterThan(6);
    expect(paths).toEqual([...new Set(paths)]);
  }
});

test("writes the settings of Mesos first, then other settings, units, and programs, and then the commands", () => {
  const paths = ["/etc/mesos/zk", "/etc/zookeeper/myid", "/etc/a", "/etc/b", "/etc/systemd/system/a.service", "/bin/a"];
  const files = paths.map((path) => ({ path, content: path === "/bin/a" ? "#!/bin/sh\n" : "text\n" })).reverse();
  const config = rendered(machineOf(OperatingSystem.CENTOS_7, { files }));
  expect(config.write_files?.map(({ path }) => path)).toEqual(paths);
  expect(Object.keys(config).filter((key) => /cmd|files/.test(key))).toEqual(["write_files", "bootcmd", "runcmd"]);
});

test("writes units and drop-ins to separate folders, because masks hide units", () => {
  const unit = { name: "a.service", content: "[Service]\n" };
  const dropIn = { unit: "b.service", name: "x.conf", content: "[Unit]\n" };
  const files = rendered(machineOf(UBUNTU, { units: [unit], dropIns: [dropIn] })).write_files;
  expect(files).toEqual([
    { path: "/etc/systemd/system/b.service.d/x.conf", content: "[Unit]\n" },
    { path: "/usr/local/lib/systemd/system/a.service", content: "[Service]\n" },
  ]);
});

test("mounts two volumes of one service with two units and one script", () => {
  const volume = (name: string) => ({ name, mountPoint: `/data/${name}`, mode: "0755", owner: "root", before: "db" });
  const files = rendered(machineOf(UBUNTU, { volumes: [volume("a"), volume("b")] })).write_files ?? [];
  expect(files.map(({ path }) => path)).toEqual([
    "/etc/systemd/system/db.service.d/data-volume-a.conf",
    "/etc/systemd/system/db.service.d/data-volume-b.conf",
    "/usr/local/lib/systemd/system/data-volume-a.service",
    "/usr/local/lib/systemd/system/data-volume-b.service",
    "/usr/local/sbin/mount-data-volume",
  ]);
  expect(files[4].permissions).toBe("0755");
});

test("downloads keys before apt reads the repositories, once for each machine", () => {
  const [fetch, ...more] =
    rendered(machineOf(UBUNTU, { repositories: mesosFor(UBUNTU, mirror(UBUNTU, "url")).repositories })).bootcmd ?? [];
  expect(more).toEqual([]);
  expect(fetch.slice(0, 5)).toEqual(["cloud-init-per", "instance", "key-of-mirror-example-com-deb", "sh", "-c"]);
  expect(fetch[7]).toMatch(
    /^mkdir -p \/etc\/apt\/keyrings && .* https:\/\/mirror\.example\.com\/key\.asc \/etc\/apt\/keyrings\/mirror-example-com-deb\.asc$/,
  );
});

test("converts keys to the binary form on Ubuntu 16.04", () => {
  const os = OperatingSystem.UBUNTU_16_04;
  const [fetch] = rendered(machineOf(os, { repositories: mesosFor(os, mirror(os, "url")).repositories })).bootcmd ?? [];
  expect(fetch[7]).toMatch(
    / https:\/\/mirror\.example\.com\/key\.asc (\S+) && gpg --dearmor < \1 > \/etc\/apt\/keyrings\/mirror-example-com-deb\.gpg$/,
  );
});

test("quotes URLs for the shell", () => {
  const key = { kind: "url" as const, url: "https://example.com/a?b=c&d='$(x)" };
  const repository = { kind: "apt" as const, name: "a", uri: "https://example.com", suite: "./", components: [], key };
  const [fetch] = rendered(machineOf(UBUNTU, { repositories: [repository] })).bootcmd ?? [];
  expect(fetch[7]).toContain(` 'https://example.com/a?b=c&d='\\''$(x)' /etc`);
});

test("writes no apt preferences for yum", () => {
  const os = OperatingSystem.CENTOS_7;
  const files = rendered(machineOf(os, mesosFor(os), { unwantedPackages: ["zookeeper"] })).write_files ?? [];
  expect(files.map(({ path }) => path)).toEqual(["/etc/yum.repos.d/mesos.repo"]);
});

test("writes a long command on one line", () => {
  const packages = Array.from({ length: 30 }, (_, i) => ({ name: `package-${i}` }));
  expect(renderCloudConfig(machineOf(UBUNTU, { packages }))).toMatch(
    /^- has_packages.* for package in package-0 .* package-9; do .* done; .*\}$/m,
  );
});

test("writes the same text for the same machine, starting with #cloud-config", () => {
  const text = () => renderCloudConfig(machineOf(UBUNTU, zooKeeperFor(UBUNTU)));
  expect(text()).toBe(text());
  expect(text()).toMatch(/^#cloud-config\n/);
  expect(text()).not.toMatch(/^%YAML|^---/m);
});
