import { BACKUP_TAG } from "../../../../lib/contracts/stack/backup-tag";
import { PlannedStack, Resource } from "../reading/planned-stack";
import { changedPaths } from "../reading/values";
import { Judgements } from "./judgement";
import { MACHINES } from "./machines";
import { NETWORK } from "./network";
import { PERMISSIONS } from "./permissions";
import { SERVICES } from "./services";
import { TEAMS } from "./teams";

/** Every type with a harmless change. A test fails if the library creates a type that is missing here. */
export const JUDGEMENTS: Judgements = { ...MACHINES, ...NETWORK, ...PERMISSIONS, ...SERVICES, ...TEAMS };

/** Harmless for every type of AWS, except for the tag by which backups select a volume. */
const TAGS_AND_TIMEOUTS = /(^|\.)(tags|tags_all)$|^timeouts(\.|$)/;

/** The changed arguments of an update that no judgement proves harmless. */
export function unjudgedPaths(resource: Resource, stack: PlannedStack): string[] {
  const { update = {} } = JUDGEMENTS[resource.type] ?? {};
  const proofs = typeof update === "function" ? [["", update] as const] : Object.entries(update);
  const [backupBefore, backupAfter] = [resource.before, resource.after].map((side) => side.get("tags").get(BACKUP_TAG));
  const keepsBackups = !backupBefore.exists || backupBefore.text === backupAfter.text;
  const isHarmless = (path: string) =>
    (resource.type.startsWith("aws_") && TAGS_AND_TIMEOUTS.test(path) && keepsBackups) ||
    proofs.some(([start, proof]) => (start === "" || `${path}.`.startsWith(`${start}.`)) && proof(resource, stack));
  return changedPaths(resource).filter((path) => !isHarmless(path));
}

/** Whether a judgement proves the creation, the deletion, or the replacement harmless. */
export function hasHarmlessLifecycle(resource: Resource, stack: PlannedStack): boolean {
  const { create, delete: remove } = JUDGEMENTS[resource.type] ?? {};
  return (
    (!resource.isCreated || create?.(resource, stack) === true) && (!resource.isDestroyed || remove?.(resource, stack) === true)
  );
}
