import { Testing } from "cdktf";
import { AGENT_IDENTITY } from "../../lib/machine/restart-triggers";
import { agentIdentity } from "../../lib/mesos/agents/agent-identity";
import { machineFiles } from "../../lib/machine/machine-contents";
import { MachineFragment } from "../../lib/machine/machine-fragment";
import { BookClusterB } from "../released/examples/book-cluster-b/stack";
import { Platform } from "../released/examples/platform/stack";
import { describeUnless } from "../support/describe-unless";
import { machineConfigs } from "../support/machine-configs";
import { missingForSandbox, Sandbox } from "../support/sandbox";
import { OS, scriptOf, service, text } from "../support/sandbox/changed";
import { EXAMPLES } from "../support/scenarios/examples";
import { inFolder } from "../support/tools";

describe("a new version of the Python programs", () => {
  test("restarts neither agents, nor Docker, nor frameworks", () => {
    const machines = ["company", "web-application"].flatMap((name) => [...machineConfigs(EXAMPLES[name]()).values()]);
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
      "/usr/local/sbin/mesos-keep-alive mesos-master",
      "/usr/local/sbin/protect-znodes mesos-znodes",
      "/usr/local/sbin/s3-copy",
      "/usr/local/sbin/write-secrets",
    ]);
  });

  // Only a new digest starts a drain. If you change an agent's files on purpose, update the digest, and say so in docs/upgrading.md.
  test.each([
    ["platform", Platform, "d6037600e6876e68"],
    ["book-cluster-b", BookClusterB, "2dffc1576ad571f7"],
  ])("drains no agent of the example %s, which keeps the digest that commit fdffcdd3 deployed", (name, Stack, digest) => {
    const steps: Record<string, { triggers: { agent?: string } }> = JSON.parse(Testing.synth(new Stack(Testing.app(), name)))
      .resource.null_resource;
    const drains = Object.keys(steps).filter((step) => step.includes("_drain_"));
    expect(new Set(drains.map((step) => steps[step].triggers.agent))).toEqual(new Set([digest]));
  });
});

describeUnless(missingForSandbox, "an agent whose last update recorded the identity program as an input", () => {
  test("gets the new program without a restart", () => {
    const agent: MachineFragment = { ...agentIdentity(OS, "mesos-agent", "/var/lib/mesos"), services: [service("mesos-agent")] };
    const older = { ...agent, files: [{ path: AGENT_IDENTITY, mode: "0755", content: "older\n" }] };
    inFolder((folder) => {
      const machine = new Sandbox(`${folder}/machine`);
      expect(machine.apply(scriptOf(older))).toMatchObject({ status: 0, stderr: "" });
      const record = "/var/lib/mesos-constructs/inputs";
      machine.write(record, `${text(machine, record)}mesos-agent ${AGENT_IDENTITY}\n`);
      machine.takeLog();
      const run = machine.apply(scriptOf(agent));
      expect(run).toMatchObject({ status: 0, stderr: "", stdout: expect.stringContaining("\n-older\n") });
      expect(machine.takeLog()).toEqual(["daemon-reload"]);
    });
  });
});
