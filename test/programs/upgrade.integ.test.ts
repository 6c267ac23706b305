import { machineFiles } from "../../lib/machine/machine-contents";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { AGENT_IDENTITY } from "../../lib/machine/services/restart-triggers";
import { serviceInputs } from "../../lib/machine/services/service-inputs";
import { agentIdentity } from "../../lib/mesos/agents/agent-identity";
import { missingForSandbox, Sandbox } from "../fakes/sandbox";
import { OS, scriptOf, service } from "../fakes/sandbox/changed";
import { Synthesized } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { EXAMPLES } from "../support/scenarios/examples";
import { machineConfigs } from "../support/stacks/machine-configs";
import { inFolder } from "../support/tools";

describe("a new version of the Python programs", () => {
  const machines = ["company", "applications"].flatMap((name) => {
    const stack = EXAMPLES[name]();
    // Synthesis adds s3-copy to the machines whose files do not fit into their user data.
    Synthesized.of(stack);
    return [...machineConfigs(stack).values()];
  });

  test("restarts neither agents, nor Docker, nor frameworks", () => {
    const restarts = machines.flatMap((machine) =>
      machineFiles(machine)
        .filter(({ content }) => content.includes("if __name__ =="))
        .map(({ path }) => [
          path,
          ...machine.restartTriggers.filter(({ inputs }) => inputs.includes(path)).map((each) => each.service),
        ]),
    );
    expect([...new Set(restarts.map((words) => words.join(" ")))].sort()).toEqual([
      "/etc/marathon-read-only/proxy.py marathon-read-only",
      "/etc/traefik/task-filter.py task-filter",
      "/usr/local/sbin/mesos-agent-identity",
      "/usr/local/sbin/mesos-handover",
      "/usr/local/sbin/mesos-keep-alive mesos-master",
      "/usr/local/sbin/mesos-workload-health",
      "/usr/local/sbin/protect-znodes mesos-znodes",
      "/usr/local/sbin/s3-copy",
      "/usr/local/sbin/write-secrets",
    ]);
  });

  test("changes nothing that masters compare before a drain", () => {
    const inputs = machines
      .flatMap((machine) => ["mesos-agent", "docker"].map((name) => serviceInputs(machine, name)))
      .join("\n");
    expect(inputs).toContain(`ExecStartPre=${AGENT_IDENTITY}`);
    expect(inputs).not.toContain("if __name__ ==");
    expect(inputs).not.toContain("fallocate -npl $((");
  });
});

describeUnless(missingForSandbox, "a running agent", () => {
  test("gets a new identity program without a restart", () => {
    const agent: MachineFragment = { ...agentIdentity(OS, "mesos-agent", "/var/lib/mesos"), services: [service("mesos-agent")] };
    const older = { ...agent, files: [{ path: AGENT_IDENTITY, mode: "0755", content: "older\n" }] };
    inFolder((folder) => {
      const machine = new Sandbox(`${folder}/machine`);
      expect(machine.apply(scriptOf(older))).toMatchObject({ status: 0, stderr: "" });
      machine.takeLog();
      const run = machine.apply(scriptOf(agent));
      expect(run).toMatchObject({ status: 0, stderr: "", stdout: expect.stringContaining("\n-older\n") });
      expect(machine.takeLog()).toEqual(["daemon-reload"]);
    });
  });
});
