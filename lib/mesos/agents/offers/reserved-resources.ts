import { isUnresolved } from "../../../machine/unresolved";
import { DEFAULT_PORTS, Resource } from "../../resources/resource-model";

/** Resources of one agent, each with its role. */
export type ResourcesByRole = ReadonlyArray<Resource & { readonly role: string }>;

/** A dynamic reservation on one agent. */
export interface Reservation {
  /** Host name with its domain. */
  readonly agent: string;
  readonly role: string;
  readonly resources: readonly Resource[];
  /** The disk of its persistent volumes, which tasks of frameworks cannot use for anything else. */
  readonly volumes: readonly Resource[];
}

/**
 * The static resources of an agent with those that it detects. `undefined` if a role is known only after apply.
 *
 * @param detected amounts by name; unknown ones are unlimited
 */
export function resourcesByRole(
  given: readonly Resource[],
  detected: Readonly<Record<string, number | undefined>>,
  defaultRole = "*",
): ResourcesByRole | undefined {
  const automatic: Resource[] = [
    ...Object.entries(detected).map(([name, scalar = Infinity]) => ({ name, value: { kind: "scalar" as const, scalar } })),
    { name: "ports", value: { kind: "ranges", ranges: [DEFAULT_PORTS] } },
  ];
  const all = [...given, ...automatic.filter(({ name }) => !given.some((each) => each.name === name))];
  const resources = all.map((resource) => ({ ...resource, role: resource.role ?? defaultRole }));
  return resources.some(({ role }) => isUnresolved(role)) ? undefined : resources;
}
