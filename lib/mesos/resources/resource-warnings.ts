import { Warning } from "../../core/warning-ids";
import { Resource } from "./resource-model";

const SPELLINGS = { cpus: /^v?cpus?$/i, mem: /^(mem|memory|ram)$/i, disk: /^disks?$/i, gpus: /^gpus?$/i, ports: /^ports?$/i };

/** Warnings about names that resemble Mesos' own. Mesos accepts them, and a framework could ask for them. */
export function misspelledResources(property: string, names: readonly string[]): Warning[] {
  return [...new Set(names)].flatMap((name) =>
    Object.entries(SPELLINGS)
      .filter(([meant, spellings]) => name !== meant && spellings.test(name))
      .map(([meant]): Warning => ({
        id: "misspelled-resource",
        text: `${name} in ${property} is a custom resource for Mesos, and has no effect on ${meant}; rename it to ${meant}`,
      })),
  );
}

const AMOUNTS = ["cpus", "mem", "disk", "gpus"] as const;

/** The resources whose total for all roles exceeds a known limit. References are negative numbers, so they pass. */
export function excessAmounts(resources: readonly Resource[], limits: Partial<Record<(typeof AMOUNTS)[number], number>>) {
  return AMOUNTS.flatMap((name) => {
    const sum = resources.reduce((all, r) => all + (r.name === name && r.value.kind === "scalar" ? r.value.scalar : 0), 0);
    const [amount, limit = Infinity] = [Number(sum.toFixed(3)), limits[name]];
    return amount > limit ? [{ name, amount, limit }] : [];
  });
}
