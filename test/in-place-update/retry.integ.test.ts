import { renderScript } from "../../lib/in-place-update/render-script";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { withOutbound } from "../../lib/machine/outbound";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { file, OS, scriptOf, scriptWith, service, text } from "../fakes/sandbox/changed";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { inFolder } from "../support/tools";

const docker = (version: string): MachineFragment => ({
  packages: [{ name: "docker-ce", version: `${version}-*` }],
  services: [service("docker")],
});
const agent = (port: string): MachineFragment => ({
  files: [file("/etc/mesos-agent/port", port)],
  services: [service("mesos-agent")],
});
const [OLD, NEW] = [scriptOf(docker("27"), agent("1")), scriptOf(docker("28"), agent("2"))];

/** A machine with Docker and an agent. `update` returns the exit status of a script, and the services that it restarted. */
function withMachine(body: (machine: Sandbox, update: (script: string) => unknown[]) => void, first = OLD): void {
  inFolder((folder) => {
    const machine = new Sandbox(`${folder}/machine`);
    expect(machine.apply(first)).toMatchObject({ status: 0 });
    body(machine, (script) => {
      machine.takeLog();
      const { status } = machine.apply(script);
      return [status, ...machine.takeLog().flatMap((line) => /^restart (.*)\.service$/.exec(line)?.[1] ?? [])];
    });
  });
}

/** A machine whose image has Docker, and that trusts these authorities. */
function withInstalledDocker(...certificates: string[]): string {
  const facts = { hostname: "a", fqdn: "a.example", privateIp: "10.0.0.1" };
  return renderScript(withOutbound(machineOf(OS, agent(`${certificates.length}`)), { certificates }, facts));
}

describeUnless(missingForSandbox, "a retry of a failed update", () => {
  test("restarts only the service that is still unhealthy", () =>
    withMachine((machine, update) => {
      machine.write("/fake/unhealthy/mesos-agent", "");
      expect(update(NEW)).toEqual([1, "docker", "mesos-agent"]);
      expect(update(NEW)).toEqual([1, "mesos-agent"]);
    }));

  test("does not restart a service that has become healthy", () =>
    withMachine((machine, update) => {
      machine.write("/fake/unhealthy/docker", "");
      expect(update(NEW)).toEqual([1, "docker"]);
      machine.run("rm", "/fake/unhealthy/docker");
      expect([update(NEW), update(NEW)]).toEqual([[0, "mesos-agent"], [0]]);
    }));

  test("restarts a service again if its settings have changed again", () =>
    withMachine((machine, update) => {
      machine.write("/fake/unhealthy/mesos-agent", "");
      update(NEW);
      machine.run("rm", "/fake/unhealthy/mesos-agent");
      expect(update(scriptOf(docker("28"), agent("3")))).toEqual([0, "mesos-agent"]);
    }));

  test("restarts a service whose package was installed before the failure", () =>
    withMachine((_, update) => {
      expect(update(NEW.replace(/^ +after_packages$/m, "false"))).toEqual([1]);
      expect(update(NEW)).toEqual([0, "docker", "mesos-agent"]);
    }));

  test("restarts the services for changes that an older version of the library has left", () =>
    withMachine((machine, update) => {
      machine.write("/var/lib/mesos-constructs/changed", "package docker-ce\n");
      expect(update(OLD)).toEqual([0, "docker"]);
    }));

  test("does not restart the image's Docker again", () =>
    withMachine((machine, update) => {
      machine.write("/fake/active/docker.service", "");
      machine.write("/fake/unhealthy/mesos-agent", "");
      expect(update(withInstalledDocker("a", "b"))).toEqual([1, "docker", "mesos-agent"]);
      expect(update(withInstalledDocker("a", "b"))).toEqual([1, "mesos-agent"]);
    }, withInstalledDocker("a")));
});

describeUnless(missingForSandbox, "a service that does not start", () => {
  test("has its cause printed once, even if stack traces follow", () =>
    withMachine((machine) => {
      const cause = "Caused by: java.net.BindException: Address already in use\n";
      machine.write("/fake/journal", (cause + "\tat akka.io.Tcp\n".repeat(30)).repeat(5));
      machine.write("/fake/unhealthy/mesos-agent", "");
      expect(machine.apply(NEW).stderr.split(cause)).toHaveLength(2);
    }));
});

describeUnless(missingForSandbox, "with running Docker tasks", () => {
  const CONTAINERS = "backup\nmesos-2f0c\n";
  const drained = (...fragments: MachineFragment[]) => scriptWith({ isDrained: true }, ...fragments);

  test.each([
    ["restart", drained(docker("28"), agent("2"))],
    ["remove", drained(agent("2"))],
  ])("the update of a drained pool refuses to %s Docker, and changes nothing", (_, script) =>
    withMachine((machine, update) => {
      machine.write("/fake/containers", CONTAINERS);
      expect(machine.apply(script).stderr).toContain("would stop Docker while it runs tasks");
      expect([text(machine, "/etc/mesos-agent/port"), update(drained(docker("27"), agent("1")))]).toEqual(["1", [0]]);
      machine.write("/fake/containers", "backup\n");
      expect(update(script)[0]).toBe(0);
    }),
  );

  test("the refusal has the advice of the script's caller", () =>
    withMachine((machine) => {
      machine.write("/fake/containers", CONTAINERS);
      const { stderr } = machine.apply(scriptWith({ isDrained: true, again: "try again" }, agent("2")));
      expect(stderr).toMatch(/mesos-constructs drain \S+, and try again\n/);
    }));

  test("an update that leaves Docker alone goes on", () =>
    withMachine((machine, update) => {
      machine.write("/fake/containers", CONTAINERS);
      expect(update(drained(docker("27"), agent("2")))).toEqual([0, "mesos-agent"]);
    }));

  test("the update of a pool that cannot be drained warns", () =>
    withMachine((machine) => {
      machine.write("/fake/containers", CONTAINERS);
      expect(machine.apply(NEW)).toMatchObject({ status: 0, stdout: expect.stringContaining("its tasks end without a drain") });
    }));
});
