import { writeFileSync } from "fs";
import { join } from "path";
import { LIFECYCLE_SCRIPT, LIFECYCLE_SETTINGS } from "../../../lib/mesos/agents/agent-lifecycle";
import { Event, runLifecycle, Scenario } from "../../fakes/lifecycle";
import { newCertificate } from "../../support/keys/certificate";
import { PYTHONS } from "../../support/programs/pythons";
import { scalingPool } from "../../support/stacks/scaling-pool";
import { temporaryFolder } from "../../support/tools";

const { files } = scalingPool().nodes._machines.builders[0].config;
const [script, planned] = [LIFECYCLE_SCRIPT, LIFECYCLE_SETTINGS].map(
  (path) => files.find((file) => file.path === path)?.content ?? "",
);

/** Short times keep the tests fast. Heartbeats are 20 seconds apart. */
const TIMES = { patience: 30, grace: 60, launch: ["launch", 60], termination: ["termination", 60] };
const SETTINGS = { ...JSON.parse(planned.replace(/\$\{TfToken.*?\}/g, "vpc-1")), ...TIMES };
const GROUP = "workers.mesos.example.internal-vpc-1";

const [HEARTBEAT, METRIC, UNHEALTHY] = ["RecordLifecycleActionHeartbeat", "PutMetricData", "SetInstanceHealth"];
const JOINED = { accepted: true } as const;
const TERMINATED = { target: "Terminated", openHook: "termination" };

interface Options {
  readonly settings?: object;
  readonly certificate?: string;
  readonly python?: string;
}

function run(seconds: number, timeline: Scenario["timeline"], { settings, certificate, python }: Options = {}) {
  const { events, polls } = runLifecycle(
    { script, settings: { ...SETTINGS, ...settings }, seconds, timeline, certificate },
    python,
  );
  const of = (name: string): Event[] => events.filter(({ what }) => what === name);
  // The program survives its own faults, and logs them with the name of the step.
  const faults = of("log").filter(({ text = "" }) => /^(watch|leave): (?!.*AwsError)/.test(text));
  expect(faults).toEqual([]);
  return {
    polls,
    of,
    times: (name: string) => of(name).map(({ at }) => at),
    lines: (name: string) => of(name).map(({ text }) => text),
    /** Everything but metrics, heartbeats, and failed calls. */
    story: events
      .filter(({ what }) => ![METRIC, HEARTBEAT, "log", "refused"].includes(what))
      .map(({ at, what }) => `${at} ${what}`),
  };
}

describe.each(PYTHONS)("with %s", (python) => {
  const folder = temporaryFolder();
  const saved = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };

  test("a machine with TLS and logins joins, publishes its allocation, and leaves", () => {
    const { certificate, privateKey } = newCertificate(["*.ec2.internal"]);
    const pem = saved("agent.pem", certificate + privateKey);
    const credentials = ["denied", "allowed"].map((principal) => ({ principal, secret: "pä:ss" }));
    const settings = {
      name: "ip-10-20-0-5.ec2.internal",
      tls: { verify: true, authority: pem, certificate: pem, key: pem },
      logins: saved("logins", JSON.stringify({ credentials })),
    };
    const timeline = { 0: { login: "allowed:pä:ss" }, 8: JOINED, 19: TERMINATED };
    const { of, story } = run(40, timeline, { settings, certificate: pem, python });
    expect(story).toEqual(["10 CONTINUE", "20 USR1", "30 cleanup", "32 CONTINUE"]);
    const hook = { Version: "2011-01-01", AutoScalingGroupName: GROUP, InstanceId: "i-1" };
    expect(of("CONTINUE").map(({ service, fields }) => [service, fields])).toEqual(
      ["launch", "termination"].map((LifecycleHookName) => [
        "autoscaling",
        { ...hook, Action: "CompleteLifecycleAction", LifecycleHookName, LifecycleActionResult: "CONTINUE" },
      ]),
    );
    expect(of(METRIC)).toMatchObject([{ at: 15, service: "monitoring" }]);
    expect(of(METRIC)[0].fields).toEqual({
      Action: METRIC,
      Version: "2010-08-01",
      Namespace: `MesosAgents/${GROUP}`,
      "MetricData.member.1.MetricName": "Allocation",
      "MetricData.member.1.Unit": "Percent",
      "MetricData.member.1.Value": "50.0",
      "MetricData.member.1.Dimensions.member.1.Name": "AutoScalingGroupName",
      "MetricData.member.1.Dimensions.member.1.Value": GROUP,
    });

    const wrongName = run(35, { 0: timeline[0] }, { settings: { ...settings, name: "a.b" }, certificate: pem, python });
    expect(wrongName.lines("console")).toEqual([expect.stringMatching(/did not run or answer.*(mismatch|doesn't match)/)]);
  });

  test("an agent that exits after every start abandons the launch, with its errors and without secrets", () => {
    const journal = [
      "I1226 09:00:00.1 7 main.cpp:1] Flags at startup: --docker_config=hidden",
      "W1226 09:00:00.2 7 group.cpp:1] no answer of zk://mesos:hid@ den@zk-1:2181/mesos",
      'Failed to load flag \'docker_config\': {"auth": "hidden"}',
      "Failed to try-restart rsyslog.service: Unit rsyslog.service not found.",
      ...Array(2).fill(" E20261226 09:00:00.3 7 slave.cpp:1] EXIT with status 1: Master ü refused authentication"),
    ].join("\n");
    const { story, lines, times } = run(45, { 0: { agent: "crashing", journal } }, { python });
    expect([story, times(METRIC)]).toEqual([["30 console", "30 ABANDON"], []]);
    expect(lines("console")).toEqual([
      "mesos-constructs: the agent did not run or answer for 30 seconds; no answer of zk://...@zk-1:2181/mesos; " +
        "Failed to load flag 'docker_config': ...; EXIT with status 1: Master  refused authentication",
    ]);
  });
});

describe("the launch", () => {
  test("waits with heartbeats while no leader is known", () => {
    const { story, times } = run(100, { 0: { leader: false }, 70: { leader: true }, 90: JOINED });
    expect([story, times(HEARTBEAT)]).toEqual([["90 CONTINUE"], [0, 20, 40, 60, 80]]);
  });

  test("is abandoned if a leader does not accept the agent", () => {
    const { story, lines } = run(40, {});
    expect(story).toEqual(["30 console", "30 ABANDON"]);
    expect(lines("console")).toEqual(["mesos-constructs: the agent was not accepted by the leading master for 30 seconds"]);
  });

  test("waits while masters without a quorum take turns", () => {
    expect(run(70, { 0: { journal: "I1226 1 slave.cpp:1] New master detected at master@10.20.0.5:5050" } }).story).toEqual([]);
  });

  test("is abandoned as soon as the first boot has failed, which reports its own reason", () => {
    expect(run(60, { 0: { agent: "masked", booting: true }, 50: { booting: false } }).story).toEqual(["50 ABANDON"]);
  });

  test("is abandoned if the first boot hangs", () => {
    const { story } = run(35, { 0: { agent: "masked", booting: true } }, { settings: { patience: 5 } });
    expect(story).toEqual(["30 console", "30 ABANDON"]);
  });

  test("is abandoned if the agent denies its metrics, because the pool could not scale", () => {
    expect(run(30, { 0: { ...JOINED, login: "a:b" } }).lines("console")).toEqual([expect.stringMatching(/snapshot: HTTP 401$/)]);
  });

  test("completes a hook that opens late, and only once for each instance", () => {
    const timeline = { 0: { ...JOINED, openHook: "" }, 3: { openHook: "launch" }, 10: { start: true } } as const;
    const { story, times } = run(30, { ...timeline, 20: { start: true, instanceId: "i-2", openHook: "launch" } });
    expect([story, times("refused")]).toEqual([["5 CONTINUE", "20 CONTINUE"], [0]]);
  });

  test("goes into service if the hook stays closed", () => {
    const { story, times } = run(40, { 0: { ...JOINED, openHook: "" } });
    expect([story, times(METRIC)]).toEqual([[], [35]]);
  });

  test("retries with growing pauses, and reports an error that lasts without the rest of AWS's answer", () => {
    const { lines, times } = run(125, { 0: { ...JOINED, apiError: "Rate exceeded\ntoken:session" }, 80: { apiError: "" } });
    expect(times("CONTINUE")).toHaveLength(1);
    expect(times("refused").length).toBeLessThan(15);
    expect(lines("console")[0]).toMatch(/^mesos-constructs: cannot complete the launch hook: HTTP Error 400.* Rate exceeded$/);
  });
});

describe("a machine in service", () => {
  test("publishes its scarcest resource every minute, up to 100 percent, while it has a leader", () => {
    const { of, polls } = run(230, {
      0: { ...JOINED, shares: { cpus: 0.1, mem: 0.25, disk: 0.2, gpus: 0 } },
      50: { shares: { cpus: 0.1, disk: 0.5 } },
      100: { shares: { cpus: 0.1, gpus: 0.75 } },
      150: { shares: { cpus: 1.1 } },
      200: { leader: false },
    });
    const values = of(METRIC).map(({ at, fields }) => `${at} ${Number(fields?.["MetricData.member.1.Value"])}`);
    expect(values).toEqual(["5 25", "60 50", "115 75", "170 100"]);
    expect(Math.max(...polls.slice(1).map((at, index) => at - polls[index]))).toBeLessThanOrEqual(5);
  });

  test("publishes nothing while masters without a quorum take turns", () => {
    const [detected, accepted] = ["New master detected at m\n", "Re-registered with master m\n"];
    const timeline = { 0: JOINED, 30: { journal: accepted + detected }, 100: { journal: detected + accepted } };
    expect(run(110, timeline).times(METRIC)).toEqual([5, 100]);
  });

  test.each(["dead", "hung", "crashing"] as const)("is unhealthy if its agent stays %s", (agent) => {
    const { story, of } = run(55, { 0: JOINED, 20: { agent } });
    expect(story).toEqual(["0 CONTINUE", "50 console", `50 ${UNHEALTHY}`]);
    expect(of(UNHEALTHY)[0].fields).toMatchObject({
      InstanceId: "i-1",
      HealthStatus: "Unhealthy",
      ShouldRespectGracePeriod: "false",
    });
  });

  test.each<[string, Scenario["timeline"]]>([
    ["lost masters", { 10: { leader: false } }],
    ["restarts", { 10: { agent: "dead" }, 25: { agent: "running" }, 40: { agent: "dead" }, 55: { agent: "running" } }],
    ["masters that refuse its password", { 10: { agent: "crashing", journal: "Master m refused authentication" } }],
    ["a changed login", { 10: { login: "new:secret" } }],
    ["errors of the metadata service", { 10: { metadataFails: true }, 60: { metadataFails: false } }],
  ])("stays healthy despite %s", (_, timeline) => {
    expect(run(80, { 0: JOINED, ...timeline }).story).toEqual(["0 CONTINUE"]);
  });
});

describe("a leaving machine", () => {
  const leave = (seconds: number, timeline: Scenario["timeline"]) => {
    const result = run(seconds, { ...timeline, 0: { ...JOINED, ...timeline[0] } });
    return { ...result, story: result.story.slice(1) };
  };

  test("ends its tasks without the masters", () => {
    expect(leave(30, { 10: { ...TERMINATED, leader: false } }).story).toEqual(["10 KILL", "18 cleanup", "28 CONTINUE"]);
  });

  test("kills an agent that hangs, but waits for a slow one", () => {
    const silent = { 10: { ...TERMINATED, agent: "hung" } } as const;
    expect(leave(40, silent).story).toEqual(["20 KILL", "28 cleanup", "38 CONTINUE"]);
    expect(leave(30, { ...silent, 13: { agent: "running" } }).story).toEqual(["14 USR1", "24 cleanup", "26 CONTINUE"]);
  });

  test("ends the tasks of a dead agent", () => {
    expect(leave(30, { 10: { ...TERMINATED, agent: "dead" } }).story).toEqual(["18 cleanup", "28 CONTINUE"]);
  });

  test("sends only heartbeats until the grace time, which a restart does not extend", () => {
    const { story, times } = leave(90, { 0: { taskSeconds: 999 }, 10: TERMINATED, 40: { start: true } });
    expect(story).toEqual(["10 USR1", "40 USR1", "72 CONTINUE"]);
    expect([times(HEARTBEAT), times(METRIC)]).toEqual([[10, 30, 40, 60], [5]]);
  });

  test("stops waiting shortly before the time of a spot notice that arrives during the drain", () => {
    expect(leave(50, { 0: { taskSeconds: 999 }, 10: TERMINATED, 20: { spotAt: 55 } }).story).toEqual(["10 USR1", "42 CONTINUE"]);
  });

  test("drains after a spot notice, stays healthy, and completes the hook when it opens", () => {
    const { story, times } = leave(80, { 10: { spotAt: 130 }, 70: TERMINATED });
    expect([story, times("refused")]).toEqual([["10 USR1", "20 cleanup", "70 CONTINUE"], []]);
  });

  test("completes the hook after errors of AWS and of the metadata service", () => {
    const { times } = leave(75, {
      10: { ...TERMINATED, apiError: "Rate exceeded" },
      12: { metadataFails: true },
      24: { metadataFails: false },
      30: { apiError: "" },
    });
    expect([times("cleanup"), times("CONTINUE").length]).toEqual([[20], 2]);
  });

  test("ends its tasks before a shutdown", () => {
    expect(leave(30, { 10: { shutdown: "poweroff", sigterm: true } }).story).toEqual(["10 USR1", "22 exit"]);
  });

  test.each([{ shutdown: "reboot" }, {}] as const)("leaves its agent alone if the service stops with %j", (change) => {
    expect(leave(20, { 10: { ...change, sigterm: true } }).story).toEqual(["10 exit"]);
  });
});
