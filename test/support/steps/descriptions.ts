import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { describeMachine } from "../../../lib/contracts/stack/machine-description";
import { MachineConfig } from "../../../lib/machine/merge";

/** The trigger with the description of a machine, as an apply leaves it in the state. */
export function describing(machine: MachineConfig, changes: object = {}): Record<string, string> {
  return { [DESCRIPTION_KEY]: JSON.stringify({ ...describeMachine(machine), ...changes }) };
}

/** The triggers of a step whose values plans print. */
export function printed(triggers: unknown): object {
  expect(triggers).toHaveProperty([DESCRIPTION_KEY], expect.stringMatching(/^\$\{sensitive\(/));
  return Object.fromEntries(Object.entries(triggers as object).filter(([name]) => name !== DESCRIPTION_KEY));
}

/** Evaluates the part of a setting's description that only makes it sensitive. */
export function unmarked<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value).replaceAll('${sensitive(\\"\\")}', ""));
}
