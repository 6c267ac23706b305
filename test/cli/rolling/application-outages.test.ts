import { applicationOutageLines, stoppedApplicationLines } from "../../../cli/rolling/application-outages";
import { replacement } from "../../../cli/rolling/impact";
import { interruptionLines } from "../../../cli/rolling/outages";
import { DRAIN, machines, read, REBOOT, restart, sketch, USUAL } from "../../fakes/sketch";

const NO_OTHER_AGENT = expect.stringContaining("no other active agent");
const GATHERS = expect.stringContaining("/web may be down if Marathon moves all instances");
const down = (agents: string, verb = "will") =>
  `INTERRUPTION: /web ${verb} be down until new instances start, because all healthy ones run on ${agents}.`;

function withWebOn(agents: string, facts = "", constraints: string[][] = [], withoutCheckpoints: string[] = []) {
  const marathon = { hosts: { "/web": machines(agents).map(({ fqdn }) => fqdn) }, constrained: [{ constraints, ids: ["/web"] }] };
  return read(facts, { marathon, mesos: { withoutCheckpoints } });
}

beforeEach(() => {
  sketch.use({ ...USUAL, agent: { ...USUAL.agent, size: 3 } });
});

test.each([REBOOT, DRAIN, replacement()])("the plan for the only agent names its applications: %j", (impact) => {
  sketch.use({ ...USUAL, agent: { ...USUAL.agent, size: 1 } });
  expect(interruptionLines(withWebOn("agent-1"), [machines("agent-1")], () => impact)).toEqual([down("agent-1"), NO_OTHER_AGENT]);
});

test.each([
  ["agent-1", "", [down("agent-1")]],
  ["agent-1", "agent-1 inactive", [down("agent-1")]],
  ["agent-1", "agent-1 stopped", []],
  ["agent-2", "", []],
  ["agent-1 agent-2", "", []],
  ["agent-1 agent-2", "agent-2 stopped", [down("agent-1")]],
  ["agent-1 agent-2", "agent-2 inactive", [down("agent-1")]],
  ["agent-2", "marathon silent", [expect.stringContaining("applications that run only on agent-1 may be down")]],
  ["agent-2", "marathon silent, agent-1 held", []],
])("a reboot of agent-1, with instances on %s and %j", (agents, facts, lines) => {
  expect(applicationOutageLines(withWebOn(agents, facts), [machines("agent-1")], () => REBOOT)).toEqual(lines);
});

test.each([
  ["hostname UNIQUE", []],
  ["hostname MAX_PER 2", []],
  ["hostname MAX_PER 4", [GATHERS]],
  ["zone GROUP_BY 2", []],
  ["zone GROUP_BY", [GATHERS]],
])("drains of all agents of an application with the constraint %s", (constraint, lines) => {
  const health = withWebOn("agent-1 agent-2", "", [constraint.split(" ")]);
  expect(applicationOutageLines(health, [machines("agent-1 agent-2")], () => REBOOT)).toEqual(lines);
});

test("no constraint helps if the agents stop together", () => {
  const health = withWebOn("agent-1 agent-2", "", [["hostname", "UNIQUE"]]);
  expect(stoppedApplicationLines(health, [{ agents: machines("agent-1 agent-2"), isCertain: true }])).toEqual([
    down("agent-1, agent-2"),
  ]);
});

test.each([
  [[], []],
  [["batch"], [down("agent-1", "may")]],
])("a restart of an agent, with the frameworks %j without checkpoints", (frameworks, lines) => {
  const health = withWebOn("agent-1", "", [], frameworks);
  expect(applicationOutageLines(health, [machines("agent-1")], () => restart("mesos-agent"))).toEqual(lines);
});

test("only agents that stay drained add up to the whole pool", () => {
  const batches = ["agent-1", "agent-2", "agent-3"].map(machines);
  expect(applicationOutageLines(read(), batches, () => REBOOT)).toEqual([]);
  expect(applicationOutageLines(read(), batches, () => DRAIN)).toEqual([NO_OTHER_AGENT]);
});
