// Other projects' tools read the machines of the golden scenarios. They share one synthesis.
import { machinesOf } from "../support/outside/machines";
import { SCENARIOS } from "../support/scenarios";
import { describeScripts } from "./describe-scripts";
import { describeUnits } from "./describe-units";

const stacks = Object.fromEntries(Object.entries(SCENARIOS).map(([name, create]) => [name, create()]));
const machines = machinesOf(stacks);

describeScripts(stacks, machines);
describeUnits(machines);
