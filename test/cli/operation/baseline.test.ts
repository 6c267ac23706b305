import { ClusterHealth } from "../../../cli/health/cluster-health";
import { listProblems, Problem } from "../../../cli/health/problems";
import { instanceCounts, missingInstances } from "../../../cli/operation/applications";
import {
  baselineOf,
  checkLossNames,
  lossNameOf,
  shortfallsOf,
  withAcceptedLosses,
  withMissingCounts,
  withOutages,
} from "../../../cli/operation/baseline";
import { fqdn, machines, names, read, sketch, STATUS, WITH_WORKERS } from "../../fakes/sketch";

const subjectsOf = (problems: readonly Problem[]) => names(new Set(problems.map(({ subject }) => subject)));

beforeEach(() => sketch.use(WITH_WORKERS));

test("a baseline has the instances, and what still works on each flawed machine", () => {
  expect(baselineOf(read("node-1 marathon down, agent-1 drained, agent-2 stopped, autoscaling silent, /web 3"))).toEqual({
    instances: { "node marathon": { "/web": 3 } },
    flawed: {
      [fqdn("node-1")]: ["zookeeper", "mesos-master"],
      [fqdn("agent-1")]: [],
      [fqdn("agent-2")]: ["active agent"],
      worker: [],
    },
    silentMasters: [],
  });
  expect(baselineOf(read("masters silent")).silentMasters).toEqual(["node"]);
  expect(instanceCounts(read("marathon silent"))).toEqual({});
});

test.each([
  ["", "", ""],
  ["", "node-1 marathon down", "node-1"],
  ["node-1 marathon down", "node-1 marathon down", ""],
  ["node-1 marathon down", "node-1 zookeeper down", "node-1"],
  ["node-1 marathon down", "node-1 silent", "node-1"],
  ["node-1 marathon down", "node-1 stopped", "node-1"],
  ["node-1 stopped", "node-1 silent", ""],
  ["agent-1 stopped", "agent-1 stopped", ""],
  ["agent-1 stopped", "agent-1 unlisted", "agent-1"],
  ["", "agent-1 drained", "agent-1"],
  ["masters silent", "agent-1 drained", ""],
  ["masters silent", "agent-1 inactive", "agent-1"],
  ["", "zookeeper leaderless", "ZooKeeper on node"],
  ["zookeeper leaderless", "zookeeper leaderless", ""],
  ["", "autoscaling silent", "worker"],
  ["autoscaling silent", "autoscaling silent", ""],
  ["/web 3", "/web 3", ""],
  ["/web 3", "/web 2", "application /web"],
  ["marathon silent", "/web 0", ""],
])("from %j to %j, the shortfalls are %j", (before, now, subjects) => {
  expect(subjectsOf(shortfallsOf(baselineOf(read(before)), read(now)))).toBe(subjects);
});

test("a warning is no shortfall", () => {
  expect(shortfallsOf(baselineOf(read()), read("", { marathon: { releasing: ["/web"] } }))).toEqual([]);
});

test("a service does not count as stopped on a machine that was not asked", () => {
  const baseline = { ...baselineOf(read()), flawed: { [fqdn("agent-1")]: ["docker"] } };
  expect(subjectsOf(shortfallsOf(baseline, read("agent-1 drained")))).toBe("");
});

test("a machine that may be off is excused only while it is powered off", () => {
  const health = read("agent-1 stopped, agent-2 stopping, agent-3 stopped");
  expect(subjectsOf(shortfallsOf(baselineOf(read()), health, machines("agent-1 agent-2")))).toBe("agent-2 agent-3");
});

test.each([
  ["autoscaling silent", "worker"],
  ["marathon silent", "marathon"],
])("with %s, the shortfall has the error", (facts, subject) => {
  const last = listProblems(shortfallsOf(baselineOf(read()), read(facts))).at(-1);
  expect(last).toMatchObject({ subject, what: "no answer: timed out", next: STATUS });
});

describe("an application", () => {
  const missing = (counts: Record<string, number>, health: ClusterHealth) =>
    missingInstances({ "node marathon": counts }, health);

  test.each<[string, Record<string, number>, number, string[]]>([
    ["has lost an instance", { "/web": 4 }, 3, ["3 of 4 instances are healthy"]],
    ["was already short", { "/web": 3 }, 2, ["2 of 4 instances are healthy, and 3 were before"]],
    ["is new", {}, 3, ["3 of 4 instances are healthy"]],
    ["was scaled up", { "/web": 2 }, 2, []],
    ["was scaled down", { "/web": 9 }, 4, []],
    ["had no healthy instance", { "/web": 0 }, 0, []],
    ["was removed", { "/old": 2 }, 4, []],
  ])("that %s", (_, counts, healthy, problems) => {
    expect(missing(counts, read(`/web ${healthy}`)).map(({ what }) => what)).toEqual(problems);
  });

  test("gets Marathon's reason for the wait", () => {
    const health = read("/web 3", { marathon: { waiting: { "/web": "no offers" } } });
    expect(missing({}, health)).toMatchObject([{ what: "3 of 4 instances are healthy; no offers", layer: "application" }]);
  });

  test("does not need an instance whose volume is on an agent that an operator has drained", () => {
    sketch.reports = {
      mesos: { volumes: { [fqdn("agent-1")]: [{ id: "web#data#1", application: "/web", hasOwnDisk: false }] } },
    };
    expect(missing({ "/web": 4 }, read("agent-1 held, /web 3"))).toHaveLength(0);
    expect(missing({ "/web": 4 }, read("agent-1 held, /web 2"))).toHaveLength(1);
  });
});

describe("a stored baseline", () => {
  const stored = { instances: { "node marathon": { "/web": 4, "/api": 2 }, other: {} }, flawed: { x: [] }, silentMasters: ["m"] };

  test("keeps its counts, and gets only those of further Marathons", () => {
    const merged = withMissingCounts(stored, { "node marathon": { "/web": 1 }, third: { "/job": 1 } });
    expect(merged).toEqual({ ...stored, instances: { ...stored.instances, third: { "/job": 1 } } });
  });

  test("gets the current health of only the accepted applications and machines", () => {
    const health = read("/web 1, node-1 marathon down, node-2 stopped");
    expect(withAcceptedLosses(stored, health, [])).toEqual(stored);
    expect(withAcceptedLosses(stored, health, ["/web", "i-node-1"])).toEqual({
      instances: { "node marathon": { "/web": 1, "/api": 2 }, other: {} },
      flawed: { x: [], [fqdn("node-1")]: ["zookeeper", "mesos-master"] },
      silentMasters: ["m"],
    });
  });

  test("needs no instance of an application that may be down", () => {
    expect(withOutages(stored, ["/web"]).instances["node marathon"]).toEqual({ "/web": 0, "/api": 2 });
  });
});

test("--accept-loss takes machines and IDs of applications", () => {
  checkLossNames(read(), ["/new", "node-1"]);
  expect(() => checkLossNames(read(), ["/new", "node-1", "web"])).toThrow(
    "--accept-loss must name a machine or an application, got web; use one of node-1, node-2, node-3, agent-1, agent-2, and 5 more, or an ID such as /web",
  );
});

test.each([
  ["node-1, node-2", ["node-1", "node-2"], "node-1"],
  ["application /shop/web", [], "/shop/web"],
  ["framework application (1)", [], undefined],
  ["application servers on node", [], undefined],
])("the loss of %s (%j) has the name %s", (subject, hostnames, name) => {
  expect(lossNameOf({ subject, machines: hostnames, severity: "failed", what: "", next: "" })).toBe(name);
});
