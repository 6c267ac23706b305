import { renderCloudConfig } from "../../lib/cloud-init/render";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { exists, file, MARATHON, MASTER, OS, scriptOf, scriptWith, text } from "../fakes/sandbox/changed";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { inFolder } from "../support/tools";

const LOG = "/var/log/cloud-init-output.log";
const RECORD = "/var/lib/mesos-constructs/failed-boot";
const EXPIRED = "W: GPG error: https://vendor.example InRelease: EXPKEYSIG 0123456789ABCDEF Vendor\n";

const VOTER: MachineFragment = {
  health: [
    { kind: "mesos-master", service: "mesos-master", url: "http://a:5050", others: [], names: [], members: [], quorum: 1 },
  ],
};

const bootStep = (memberRecords = "0", ...more: MachineFragment[]) =>
  scriptWith({ afterBoot: { memberRecords } }, MASTER, VOTER, MARATHON, ...more);

/** Boots a machine. With a refusal, its package manager prints that during the boot. */
function withBooted(refusal: string | undefined, body: (machine: Sandbox) => void): void {
  inFolder((folder) => {
    const machine = new Sandbox(`${folder}/machine`);
    if (refusal !== undefined) {
      // The first command creates the machine's folders.
      machine.run("true");
      machine.write("/fake/install", refusal);
    }
    const { status, stderr } = machine.boot(renderCloudConfig(machineOf(OS, MASTER, VOTER, MARATHON)), "apt-get");
    expect(status).toBe(refusal === undefined ? 0 : 1);
    machine.write(LOG, stderr);
    machine.run("rm", "-f", "/fake/install");
    machine.takeLog();
    body(machine);
  });
}

/** Lets the boot end while a script waits for it. */
function duringBoot(machine: Sandbox, script: string): string {
  machine.write("/run/cloud-init/enabled", "");
  machine.run("mv", LOG, "/tmp/boot-log");
  return `sleep() { cp /tmp/boot-log ${LOG} && : > /run/cloud-init/result.json; }\n${script}`;
}

const started = (machine: Sandbox) => machine.takeLog().filter((line) => line.startsWith("restart "));

describeUnless(missingForSandbox, "the step after a first boot", () => {
  test("changes nothing after a good boot, even if the stack has changed", () =>
    withBooted(undefined, (machine) => {
      const run = machine.apply(bootStep("0", { files: [file("/etc/new")] }));
      expect(run).toMatchObject({ status: 0, stdout: expect.stringContaining("has booted") });
      expect([machine.takeLog(), exists(machine, "/etc/new")]).toEqual([[], false]);
    }));

  test("reports a boot that fails while it waits, and sets the machine up in its next run", () =>
    withBooted(EXPIRED, (machine) => {
      const first = machine.apply(duringBoot(machine, bootStep()));
      expect(first.stderr).toMatch(
        /: the first boot failed: stopped while installing the packages mesos.*A signing key has expired/,
      );
      expect([first.status, machine.takeLog()]).toEqual([1, []]);

      expect(machine.apply(bootStep())).toMatchObject({ status: 0, stderr: "" });
      expect(started(machine)).toEqual(["restart mesos-master.service", "restart marathon.service"]);
      expect(text(machine, "/fake/asked")).not.toMatch(/^(wait|can-restart|take|mesos-master)/m);
      expect(machine.apply(bootStep())).toMatchObject({ status: 0, stdout: "" });
      expect(machine.apply(scriptOf(MASTER, VOTER, MARATHON)).stdout).toContain("nothing to change");
    }));

  test("lets the update step of a pool's machine do the same", () =>
    withBooted(EXPIRED, (machine) => {
      const update = scriptOf(MASTER, VOTER, MARATHON);
      expect(machine.apply(duringBoot(machine, update)).stderr).toContain("the first boot failed");
      expect(machine.apply(update)).toMatchObject({ status: 0 });
      expect(text(machine, "/fake/asked")).toContain("wait marathon");
    }));

  test("does not take a reboot for a new failure", () =>
    withBooted(EXPIRED, (machine) => {
      const script = duringBoot(machine, bootStep());
      machine.run("cp", "/tmp/boot-log", LOG);
      expect(machine.apply(script).status).toBe(0);
    }));

  test("hides the login in an address", () =>
    withBooted(undefined, (machine) => {
      machine.write(
        LOG,
        "mesos-constructs: stopped while downloading https://ada:pass@files.example/1; no service was started\n",
      );
      const { stderr } = machine.apply(duringBoot(machine, bootStep()));
      expect(stderr).toContain("stopped while downloading https://files.example/1;");
    }));

  test("leaves the daemons of a move to that command", () =>
    inFolder((folder) => {
      const machine = new Sandbox(`${folder}/machine`);
      const held: MachineFragment = { ...MASTER, services: [{ name: "mesos-master", state: "masked" }] };
      expect(machine.boot(renderCloudConfig(machineOf(OS, held)), "apt-get").status).toBe(0);
      machine.write("/fake/exiting/mesos-master", "");
      machine.takeLog();
      expect(machine.apply(scriptWith({ afterBoot: { memberRecords: "unknown" } }, MASTER, VOTER)).stdout).toContain(
        "has booted",
      );
      expect(machine.takeLog()).toEqual([]);
    }));

  test("reports a voter that exits, and keeps systemd from starting it before the check of its data", () =>
    withBooted(undefined, (machine) => {
      ["exiting", "empty"].forEach((state) => machine.write(`/fake/${state}/mesos-master`, ""));
      expect(machine.apply(duringBoot(machine, bootStep("1"))).status).toBe(1);
      expect(text(machine, RECORD)).toMatch(/: mesos-master has exited 5 times. See journalctl -u mesos-master$/m);

      expect(machine.apply(bootStep("1")).stderr).toContain("because the cluster has had data");
      expect(machine.state).not.toContain("active mesos-master.service");
      expect(machine.takeLog()).toEqual(expect.not.arrayContaining(["curl http://example.com/1"]));
      expect(machine.apply(bootStep("0")).status).toBe(0);
      expect(started(machine)).toEqual(["restart mesos-master.service"]);
    }));

  test("keeps the newest cause for status, until a setup has succeeded", () =>
    withBooted(EXPIRED, (machine) => {
      machine.write("/fake/install", "E: Unable to locate package mesos\n");
      expect(machine.apply(bootStep()).status).toBe(1);
      expect(text(machine, RECORD)).toMatch(/^stopped while installing the packages.*A package or version is missing/);
      machine.run("rm", "/fake/install");
      expect(machine.apply(bootStep())).toMatchObject({ status: 0, stdout: expect.stringContaining("version is missing") });
      expect(exists(machine, RECORD)).toBe(false);
    }));

  test("finishes a boot that was killed without a message", () =>
    withBooted(EXPIRED, (machine) => {
      machine.write(LOG, "");
      expect(machine.apply(bootStep()).stdout).toContain("it was interrupted before it started the services");
      expect(started(machine)).toHaveLength(2);
    }));

  test.each([
    ["stopped while unpacking http://example.com/1; no service was started.", ["curl http://example.com/1"]],
    ["stopped while fetching the secrets; no service was started. write-secrets: /marathon: 400", []],
  ])("downloads an archive again only if the boot can have damaged it: %s", (line, downloads) =>
    withBooted(undefined, (machine) => {
      machine.write(LOG, `mesos-constructs: ${line}\n`);
      expect(machine.apply(bootStep()).status).toBe(0);
      expect(machine.takeLog().filter((each) => each.startsWith("curl "))).toEqual(downloads);
    }),
  );

  test("leaves the restart of a running service to the rolling update", () =>
    withBooted(undefined, (machine) => {
      machine.write(LOG, "mesos-constructs: marathon.service cannot start: libmesos.so is missing\n");
      machine.run("systemctl", "stop", "marathon");
      const flag = { files: [file("/etc/mesos-master/cluster")] };
      const changed = { ...MASTER, files: [...(MASTER.files ?? []), ...flag.files] };
      expect(machine.apply(scriptWith({ afterBoot: { memberRecords: "2" } }, changed, VOTER, MARATHON)).status).toBe(0);
      expect(started(machine)).toEqual(["restart marathon.service"]);
      expect(machine.apply(scriptOf(changed, VOTER, MARATHON)).status).toBe(0);
      expect(started(machine)).toEqual(["restart mesos-master.service"]);
      expect(text(machine, "/fake/asked")).toContain("can-restart mesos-master");
    }));

  test.each(["1", "unknown", ""])("starts no voter that must not join, if the number of records is %j", (records) =>
    withBooted(EXPIRED, (machine) => {
      machine.write("/fake/empty/mesos-master", "");
      const { status, stderr } = machine.apply(bootStep(records));
      expect([status, stderr]).toEqual([1, expect.stringContaining("because the cluster has had data")]);
      expect(machine.state).toContain("masked mesos-master.service");
      expect(started(machine)).toEqual([]);
      expect(machine.apply(bootStep("0")).status).toBe(0);
    }),
  );
});

describeUnless(missingForSandbox, "a slow update", () => {
  test("says what it is doing", () =>
    inFolder((folder) => {
      const slow = scriptOf(MASTER)
        .replace(/^REMINDER_SECONDS=\d+/m, "REMINDER_SECONDS=1")
        .replace(/^install_wanted\(\) \{$/m, '$&\n  until grep -q "still installing" /tmp/output; do /usr/bin/sleep 0.1; done');
      const machine = new Sandbox(`${folder}/machine`);
      expect(machine.apply(`exec > /tmp/output\n${slow}`).status).toBe(0);
      expect(text(machine, "/tmp/output")).toMatch(/^mesos-constructs: \S+ still installing the packages$/m);
    }));
});
