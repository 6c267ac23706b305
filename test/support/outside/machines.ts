import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";
import { SCENARIOS } from "../scenarios";

/** Every machine of the golden scenarios, labeled with its scenario and name. */
export function goldenMachines(): ReadonlyArray<readonly [string, SynthesizedMachine]> {
  return Object.entries(SCENARIOS).flatMap(([scenario, stack]) =>
    SynthesizedCluster.fromStack(stack()).machines.map((machine) => [`${scenario}/${machine.name}`, machine] as const),
  );
}

/**
 * Replaces Terraform's references to addresses, names, variables, and volume IDs with a plain value, as a machine would see it.
 */
export function filled(text: string): string {
  return text.replace(/\$\{((?:each|var)\.[\w.]+|private_ip|replace\([^)]*\)|[\w/-]+\/[\w.-]+\.[a-z_]+)\}/g, "filled-in");
}

/** Removes duplicates, so that a text on several machines is checked only for the first machine. */
export function once<T extends { readonly text: string }>(items: readonly T[]): T[] {
  return items.filter(({ text }, index) => items.findIndex((other) => other.text === text) === index);
}
