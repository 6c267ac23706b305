import {
  DockerEngine,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NodeGroup,
  OperatingSystem,
  Size,
  ZooKeeperEnsemble,
} from "../../lib";
import { renderScript } from "../../lib/in-place-update/render-script";
import { environmentAssignments } from "../../lib/machine/files/formats";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { withUpstartJobs } from "../../lib/machine/services/upstart";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { newNetwork, newStack, warnings } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { trusty } from "../support/scenarios/systems";
import { emptyStack, newHosts } from "../support/stacks/hosts";
import { machineConfigs } from "../support/stacks/machine-configs";
import { machineOf } from "../support/stacks/one-machine";
import { temporaryFolder } from "../support/tools";

const operatingSystem = OperatingSystem.UBUNTU_14_04;
const translated = (fragment: MachineFragment) => withUpstartJobs(machineOf(operatingSystem, fragment));
const jobOf = (...settings: string[]) =>
  translated({ units: [{ name: "web.service", content: settings.join("\n") }] }).files[0].content;

test("new machines cannot have Ubuntu 14.04", () => {
  const stack = newStack();
  expect(() => new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, operatingSystem })).toThrow(
    /must have systemd.*Ubuntu 14.04.*use ExistingHosts/,
  );
});

test("synthesis warns about the missing sandbox", () => {
  expect(warnings(trusty()).join()).toMatch(/Ubuntu 14.04 run without a sandbox, because upstart lacks .*ProtectSystem/);
});

test("ZooKeeper gets only options of Java 7", () => {
  const stack = emptyStack();
  new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes: newHosts(stack, [1], { operatingSystem }) });
  const [{ files }] = machineConfigs(stack).values();
  expect(files.find(({ path }) => path === "/etc/init/zookeeper.conf")?.content.match(/.-XX:.*? -cp/g)).toEqual([
    "'-XX:OnOutOfMemoryError=kill -9 %p' -cp",
  ]);
});

test.each([
  "IPAddressDeny=any",
  "NoNewPrivileges=yes",
  "Type=notify",
  "Restart=on-failure",
  "KillMode=mixed",
  "After=docker.service",
  "ExecStop=/bin/true",
  "ExecStopPost=/bin/true",
  "ExecStart=",
  "ExecStartPre=+/bin/true",
  "ExecStart=/bin/echo %H",
  "ExecStart=/bin/echo $HOME",
  "EnvironmentFile=-/etc/web",
])("the setting %s is an error", (setting) => {
  expect(() => jobOf(setting)).toThrow(
    `web.service cannot run with upstart on Ubuntu 14.04, because it needs systemd's ${setting};`,
  );
});

test("services of packages are an error", () => {
  const stack = trusty();
  const masters = stack.node.findChild("Masters") as MesosMasters;
  const nodes = newHosts(stack, [9], { operatingSystem });
  expect(
    () =>
      new MesosAgentPool(stack, "Docker", {
        masters,
        nodes,
        packages: MesosPackages.mesosphere({ version: "1.5.0" }),
        docker: DockerEngine.vendor(),
      }),
  ).toThrow("docker.service cannot run with upstart");
  expect(() => translated({ packages: [{ name: "marathon" }] })).toThrow("use MarathonPackages.archive()");
});

describeUnless(missingForSandbox, "on a machine with upstart", () => {
  const folder = temporaryFolder();
  const master = (heapSize?: Size) => renderScript([...machineConfigs(trusty(heapSize)).values()][0]);
  const changes = (machine: Sandbox) => machine.takeLog().filter((line) => /^(start|stop) /.test(line));
  const runJob = (machine: Sandbox, job: string) => {
    machine.write("/proc/uptime", "1.00 1.00\n");
    return machine.run("UPSTART_JOB=web", "sh", "-ec", job.split(/^(?:end )?script$/m)[2]);
  };

  test("a daemon gets its user, directory, secret variables, and literal arguments", () => {
    const machine = new Sandbox(`${folder}/daemon`);
    const secret = 'a "b" $(id) `id` \\';
    machine.write("/etc/secret", environmentAssignments("Stack", [["SECRET", secret]]));
    machine.run("chmod", "0400", "/etc/secret");
    const job = jobOf(
      "User=nobody",
      "WorkingDirectory=/usr",
      "EnvironmentFile=/etc/secret",
      `ExecStart=/bin/sh -c 'echo $(id -un); pwd; printf "%%s|" "$$SECRET" "$$@"' sh * "a b"`,
    );
    expect(runJob(machine, job)).toEqual({ status: 0, stderr: "", stdout: `nobody\n/usr\n${secret}|*|a b|` });
  });

  test("a daemon starts only after its required job succeeded", () => {
    const machine = new Sandbox(`${folder}/required`);
    const job = jobOf("Requires=keys.service", "After=keys.service", "ExecStart=/bin/echo started");
    machine.run("install", "-D", "/dev/null", "/etc/init/keys.conf");
    machine.write("/fake/failing", "keys\n");
    expect(runJob(machine, job)).toMatchObject({ status: 1, stdout: "keys failed; see /var/log/upstart/keys.log\n" });
    machine.write("/fake/failing", "");
    expect([1, 2].map(() => runJob(machine, job).stdout)).toEqual(["started\n", "started\n"]);
  });

  test("a command after the exit gets the daemon's variables, and can fail", () => {
    const job = jobOf("Environment=NAME=web", "KillMode=process", `ExecStopPost=-/bin/sh -c 'echo $$NAME; false'`);
    const script = job.split("post-stop script")[1].replace("end script", "");
    expect(new Sandbox(`${folder}/exit`).run("sh", "-ec", script)).toEqual({ status: 0, stderr: "", stdout: "web\n" });
  });

  test("a setup job runs only if its condition holds", () => {
    const machine = new Sandbox(`${folder}/setup`);
    const job = jobOf(
      "Type=oneshot",
      "RemainAfterExit=yes",
      "UMask=0077",
      "ConditionPathExists=!/etc/key",
      "ExecStart=/bin/mkdir -v /etc/key",
    );
    const [stanzas, script] = job.split(/^\S+ script$/m);
    expect(stanzas).toContain("\numask 0077\n");
    expect(machine.run("sh", "-ec", script).stdout).toContain("created directory");
    expect(machine.run("sh", "-ec", script)).toEqual({ status: 0, stdout: "", stderr: "" });
  });

  test("updates restart only changed jobs, and stop unwanted jobs", () => {
    const machine = new Sandbox(`${folder}/update`);
    machine.write("/etc/init/mesos-master.override", "nice 1\nmanual\n");
    expect(machine.apply(master())).toMatchObject({ status: 0, stderr: "" });
    expect(changes(machine)).toEqual(["start secrets", "start zookeeper", "start mesos-master"]);
    expect(["master", "slave"].map((job) => machine.files.text(`/etc/init/mesos-${job}.override`).trim())).toEqual([
      "nice 1",
      "manual",
    ]);
    expect(machine.files.paths.filter((path) => path.includes("systemd"))).toEqual([]);
    expect(machine.apply(master()).stdout).toContain("nothing to change");
    expect(changes(machine)).toEqual([]);
    machine.write("/fake/active/mesos-slave", "");
    machine.apply(master(Size.mebibytes(300)));
    expect(changes(machine)).toEqual(["stop mesos-slave", "stop zookeeper", "start zookeeper"]);
    machine.write("/fake/failing", "zookeeper\n");
    machine.write("/var/log/upstart/zookeeper.log", "no myid\n");
    const { status, stderr } = machine.apply(master());
    expect([status, ...stderr.split("\n", 2)]).toEqual([1, "zookeeper failed to start: no myid", "no myid"]);
  });

  test("cron deletes only old logs of Mesos", () => {
    const machine = new Sandbox(`${folder}/logs`);
    machine.run("mkdir", "/etc/init");
    machine.apply(master());
    const script = "cd /var/log/mesos; touch new; touch -d -40days old master.INFO; /etc/cron.daily/mesos-logs; ls";
    expect(machine.run("sh", "-ec", script).stdout).toBe("master.INFO\nnew\n");
  });
});
