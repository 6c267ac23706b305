import { renderScript } from "../../lib/in-place-update/render-script";
import { rolloutTriggers } from "../../lib/machine/machine-contents";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { mirror } from "../support/inputs/example-fragments";
import { machineOf } from "../support/stacks/one-machine";

const OS = OperatingSystem.DEBIAN_12;

const repositories = (key: "text" | "url") => mirror(OS, key)._installOn("Stack", OS, [{ name: "mesos" }]).repositories;
const BEFORE: MachineFragment = {
  repositories: repositories("text"),
  packages: [{ name: "mesos", version: "1.10.0-*" }],
  users: [{ name: "marathon", home: "/var/lib/marathon" }],
  directories: [{ path: "/etc/mesos-master", mode: "0755", owner: "root" }],
  files: [{ path: "/etc/mesos/zk", content: "zk\n" }],
  downloads: [{ kind: "file", path: "/opt/traefik", url: "http://example.com/1", sha256: "1".repeat(64) }],
  services: [{ name: "mesos-agent", state: "masked" }],
};

/** Changes of a machine, and their names in a plan. */
const CHANGES: Array<[string, MachineFragment]> = [
  // Includes the pin, which is a file.
  ["/etc/apt/preferences.d/mesos-constructs, package mesos", { packages: [{ name: "mesos", version: "1.11.0-*" }] }],
  ["user marathon", { users: [{ name: "marathon", home: "/srv/marathon" }] }],
  ["directory /etc/mesos-master", { directories: [{ path: "/etc/mesos-master", mode: "0700", owner: "root" }] }],
  ["directory /etc/mesos-master", { directories: [{ path: "/etc/mesos-master", mode: "0755", owner: "root", purge: true }] }],
  ["/etc/mesos/zk", { files: [{ path: "/etc/mesos/zk", content: "other\n" }] }],
  ["mode of /etc/mesos/zk", { files: [{ path: "/etc/mesos/zk", content: "zk\n", mode: "0600" }] }],
  [
    "download /opt/traefik",
    { downloads: [{ kind: "file", path: "/opt/traefik", url: "http://example.com/2", sha256: "2".repeat(64) }] },
  ],
  ["service mesos-agent", { services: [{ name: "mesos-agent", state: "started" }] }],
];

test.each(CHANGES)("changes a trigger if the script changes: %s", (part, change) => {
  const [before, after] = [BEFORE, { ...BEFORE, ...change }].map((fragment) => machineOf(OS, fragment));
  expect(renderScript(after)).not.toBe(renderScript(before));
  const [old, now] = [before, after].map(rolloutTriggers);
  expect(
    Object.keys({ ...old, ...now })
      .filter((name) => old[name] !== now[name])
      .join(", "),
  ).toBe(part);
});

test("changes a trigger if the URL of a key changes", () => {
  const [before, after] = ["text", "url"].map((key) =>
    rolloutTriggers(machineOf(OS, { ...BEFORE, repositories: repositories(key as "text" | "url") })),
  );
  const fetched = Object.entries(after).filter(([name]) => name.startsWith("key "));
  expect(fetched).toEqual([[expect.stringMatching(/^key \/etc\/apt\/keyrings\//), "https://mirror.example.com/key.asc"]]);
  expect(before).not.toEqual(after);
});
