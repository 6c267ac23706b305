import { TerraformStack } from "cdktf";
import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";

/** A machine of a golden scenario, labeled with its scenario and name. */
export type GoldenMachine = readonly [string, SynthesizedMachine];

/** The stacks of the golden scenarios, by their names. */
export type GoldenStacks = Readonly<Record<string, TerraformStack>>;

export function machinesOf(stacks: GoldenStacks): GoldenMachine[] {
  return Object.entries(stacks).flatMap(([scenario, stack]) =>
    SynthesizedCluster.fromStack(stack).machines.map((machine) => [`${scenario}/${machine.name}`, machine] as const),
  );
}

/**
 * Replaces Terraform's references to addresses, names, variables, and volume IDs with a plain value, as a machine would see it.
 */
export function filled(text: string): string {
  return text.replace(/\$\{((?:each|var)\.[\w.]+|private_ip|replace\([^)]*\)|[\w/-]+\/[\w.-]+\.[a-z_]+)\}/g, "filled-in");
}

/** Removes duplicates, so that a text on several machines is checked only for the first machine. */
export function once<T extends { readonly text: string }>(items: readonly T[], keyOf = (text: string) => text): T[] {
  const keys = items.map(({ text }) => keyOf(text));
  return items.filter((_, index) => keys.indexOf(keys[index]) === index);
}
