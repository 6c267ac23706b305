import { PersistentVolume } from "../../../cli/health/reports";
import { Impact, replacement } from "../../../cli/rolling/impact";
import { checkVolumeLosses, clientOutages, pinnedTaskLines } from "../../../cli/rolling/pinned-tasks";
import { COMMAND, DRAIN, fqdn, machines, read, REBOOT, restart, sketch, USUAL } from "../../fakes/sketch";

const DB: PersistentVolume = { id: "db#data#1", application: "/db", hasOwnDisk: false };
const ON_DISK: PersistentVolume = { id: "log#data#1", application: "/log", hasOwnDisk: true };
const FOREIGN: PersistentVolume = { id: "kafka-1", application: null, hasOwnDisk: false };
const EMPTY_WORK_DIR = replacement(["mesos-agent"]);

const linesOf = (impact: Impact, facts = "", hosts = "agent-1") => pinnedTaskLines(read(facts), machines(hosts), () => impact);

/** Gives agent-1 and agent-2 persistent volumes. */
function given(first: PersistentVolume[], second: PersistentVolume[] = []): void {
  sketch.reports = { mesos: { volumes: { [fqdn("agent-1")]: first, [fqdn("agent-2")]: second } } };
}

describe("the plan", () => {
  const tied = (owners: string, end = "the agent is active again") =>
    `INTERRUPTION: persistent volumes tie ${owners} to agent-1. These tasks cannot move, and are down until ${end}. Their data stays.`;
  const lost = (owners: string) =>
    `DATA LOSS: agent-1 loses the persistent volumes of ${owners}. These tasks cannot move, and stay down until you restore them.`;
  const UNLISTED =
    "The masters cannot list the persistent volumes of agent-1. If the old volume has any, their applications lose their data.";

  test.each([
    [restart("mesos-agent"), "", []],
    [REBOOT, "", [tied("/db, /log")]],
    [REBOOT, "agent-1 held", [tied("/db, /log", "you run `drain --undo`")]],
    [DRAIN, "", [tied("/db, /log", "you run `drain --undo`")]],
    [replacement(["docker", "ssdf", "sdfx"]), "", [tied("/db, /log")]],
    [replacement(["docker", "sdf"]), "", [tied("/db"), lost("/log")]],
    [replacement(), "agent-1 mesos-agent lost", [lost("/db, /log")]],
    [EMPTY_WORK_DIR, "", [lost("/db, /log")]],
  ])("says what happens to persistent volumes (%#)", (impact, facts, lines) => {
    given([DB, DB, ON_DISK]);
    expect(linesOf(impact, facts)).toEqual(lines);
  });

  test("announces the loss of a work directory without a data volume", () => {
    sketch.use({ ...USUAL, agent: { ...USUAL.agent, volumes: ["docker"] } });
    given([FOREIGN]);
    expect(linesOf(replacement())).toEqual([lost("a different framework (kafka-1)")]);
  });

  test.each([
    ["unlisted", ["docker", "mesos-agent"], [UNLISTED]],
    ["unlisted", ["sdf"], [UNLISTED]],
    ["unlisted", ["docker"], []],
    ["drained", ["sdf"], []],
    ["inactive", ["sdf"], []],
  ])("for an agent that is %s, and loses %j, says whether volumes are unknown", (state, volumes, lines) => {
    expect(linesOf(replacement(volumes), `agent-1 ${state}`)).toEqual(lines);
  });

  test("names the agents whose volumes an ACL hides", () => {
    sketch.reports = { mesos: { hiddenVolumes: [fqdn("agent-1")] } };
    expect(linesOf(EMPTY_WORK_DIR, "", "agent-1 agent-2")).toEqual([
      UNLISTED,
      "Tasks on agent-1 may have persistent volumes, and then cannot move. The masters' ACL viewRoles hides them.",
    ]);
    expect(clientOutages(read(), machines("agent-1"), DRAIN, ["/web"]).mayBeDown).toEqual(["/web"]);
  });
});

describe("the clients of a database", () => {
  const outages = (impact: Impact, accepted: string[], facts = "") =>
    clientOutages(read(facts), machines("agent-1 agent-2"), impact, accepted);
  const NONE = { mayBeDown: [], lines: [] };

  test("may be down only if a database stays down", () => {
    expect(outages(DRAIN, ["/web"])).toEqual(NONE);

    given([DB]);
    expect(outages(REBOOT, ["/web"])).toEqual(NONE);
    expect(outages(DRAIN, ["/web", "/db"])).toEqual({
      mayBeDown: ["/web", "/db"],
      lines: ["INTERRUPTION: /web, /db may lose all healthy instances. The command waits only for the other applications."],
    });
    expect(outages(DRAIN, []).lines).toEqual([expect.stringMatching(/^Add --accept-loss for each application/)]);
  });

  test("do not include a replica that returns", () => {
    given([ON_DISK], [DB, FOREIGN]);
    expect(outages(replacement(["sdf"]), ["/db", "/log"]).mayBeDown).toEqual(["/log"]);
  });

  test.each([true, false])("may be down with an unlisted agent if the cluster uses volumes: %s", (usesVolumes) => {
    sketch.reports = { marathon: { usesVolumes } };
    expect(outages(EMPTY_WORK_DIR, ["/web"], "agent-1 unlisted").mayBeDown).toEqual(usesVolumes ? ["/web"] : []);
  });
});

describe("the deletion of persistent volumes", () => {
  const check =
    (facts: string, ...accepted: string[]) =>
    () =>
      checkVolumeLosses(read(facts), machines("node-1 agent-1"), EMPTY_WORK_DIR, accepted);

  test("needs a drain, and the name of each owner", () => {
    given([DB, FOREIGN]);
    const what = "replacing agent-1 would delete the persistent volumes of /db, a different framework (kafka-1)";
    const again = "run this command again with --accept-loss /db --accept-loss agent-1";

    expect(check("", "/db", "agent-1")).toThrow(
      `${what}; to give up their data, run ${COMMAND} drain agent-1, and then ${again}`,
    );
    expect(check("agent-1 held", "/db")).toThrow(`${what}; to give up their data, ${again}`);
    expect(check("agent-1 held", "agent-1")).toThrow(what);
    expect(check("agent-1 held", "/db", "i-agent-1")).not.toThrow();
    expect(check("agent-1 inactive", "/db", "agent-1")).not.toThrow();
  });

  test("needs no drain for a different framework, or with an old Mesos", () => {
    given([FOREIGN]);
    expect(check("", "agent-1")).not.toThrow();

    given([DB]);
    sketch.use({ ...USUAL, agent: { ...USUAL.agent, drains: false } });
    expect(check("", "/db")).not.toThrow();
  });

  test("needs the name of an unlisted agent if the cluster uses volumes", () => {
    expect(check("agent-1 unlisted")).not.toThrow();

    given([], [DB]);
    expect(check("agent-1 unlisted")).toThrow("replacing agent-1 can delete persistent volumes, because the masters cannot list");
    expect(check("agent-1 unlisted", "agent-1")).not.toThrow();
  });
});

describe("with agents in the zones a, b, c, and c", () => {
  function constrain(text: string, wanted: number): void {
    const constrained = [{ constraints: text.split(" ").map((each) => each.split(":")), ids: ["/web", "/removed"] }];
    const attributes = ["a", "b", "c", "c"].map((zone) => ({ zone }));
    sketch.reports = { mesos: { attributes }, marathon: { constrained, listed: [["/web", 0, wanted, 0]] } };
  }

  const warning = (constraint: string, agents: string) =>
    `The constraint ${constraint} keeps instances of /web from moving away from ${agents}. They are down while their agent is drained, unless you add an agent or change the constraint.`;

  test.each<[string, number, string | undefined]>([
    ["zone:GROUP_BY:3", 2, undefined],
    ["zone:GROUP_BY:3", 3, "zone:GROUP_BY:3"],
    ["zone:GROUP_BY:3", 10, "zone:GROUP_BY:3"],
    ["zone:GROUP_BY:4", 3, "zone:GROUP_BY:4"],
    ["zone:GROUP_BY:4", 4, "zone:GROUP_BY:4"],
    ["zone:GROUP_BY:2", 10, undefined],
    ["zone:GROUP_BY", 10, undefined],
    ["zone:MAX_PER:2", 4, undefined],
    ["zone:MAX_PER:2", 5, "zone:MAX_PER:2"],
    ["hostname:UNIQUE", 3, undefined],
    ["@hostname:UNIQUE:", 4, "@hostname:UNIQUE"],
    ["hostname:UNIQUE zone:LIKE:a|c", 3, "hostname:UNIQUE"],
    ["hostname:UNIQUE zone:LIKE:(?i)B", 4, "hostname:UNIQUE"],
    ["hostname:UNIQUE zone:CLUSTER", 4, "hostname:UNIQUE"],
    ["hostname:UNIQUE rack:UNLIKE:1", 4, "hostname:UNIQUE"],
    ["hostname:UNIQUE rack:LIKE:.*", 4, undefined],
    ["zone:IS:a", 1, "zone:IS:a"],
    ["zone:IS:a", 0, undefined],
    ["zone:CLUSTER:a", 1, "zone:CLUSTER:a"],
    ["zone:UNLIKE:b|c", 1, "zone:UNLIKE:b|c"],
    ["zone:UNLIKE:9", 3, undefined],
    ["zone:LIKE:a|b", 1, undefined],
  ])("%s with %d instances blocks a drain in zone a by %s", (text, wanted, blocking) => {
    constrain(text, wanted);
    expect(linesOf(DRAIN)).toEqual(blocking === undefined ? [] : [warning(blocking, "agent-1")]);
  });

  test.each(["dedicated_pool:UNLIKE:.+", "dedicated_pool:LIKE:Search", "agent_pool:LIKE:Search"])(
    "does not advise changing the library's constraint %s",
    (text) => {
      const [field, operator, value] = text.split(":");
      const [own, other] = operator === "LIKE" ? [{ [field]: value }, {}] : [{}, { [field]: "Search" }];
      constrain(text, 1);
      sketch.reports = { ...sketch.reports, mesos: { attributes: [own, other, other, other] } };

      expect(linesOf(DRAIN)).toEqual([
        "Instances of /web cannot move away from agent-1, because their pools have no other agent. They are down while their agent is drained, unless you add an agent.",
      ]);
    },
  );

  test("only drained agents are away at the same time", () => {
    constrain("zone:UNIQUE", 3);
    expect(linesOf(DRAIN, "", "agent-3 agent-4")).toEqual([warning("zone:UNIQUE", "agent-3, agent-4")]);
    expect(linesOf(REBOOT, "", "agent-2 agent-3 agent-4")).toEqual([warning("zone:UNIQUE", "agent-2")]);
  });

  test("only active agents count", () => {
    constrain("zone:UNIQUE", 3);
    expect(linesOf(DRAIN, "agent-4 drained", "agent-3 agent-4")).toEqual([warning("zone:UNIQUE", "agent-3")]);
    expect(linesOf(DRAIN, "masters silent")).toEqual([]);
    expect(linesOf(DRAIN, "marathon silent")).toEqual([]);
  });

  test("the attributes follow the sorted names in the report of Marathon's own masters", () => {
    sketch.use({ other: { runs: "mesos-master", access: undefined }, ...USUAL });
    sketch.machines = [...sketch.machines].reverse();
    constrain("zone:IS:a", 1);
    expect(linesOf(DRAIN)).toEqual([warning("zone:IS:a", "agent-1")]);
  });
});
