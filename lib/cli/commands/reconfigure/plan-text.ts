import { isDeepStrictEqual } from "node:util";
import { Stage, toleratedFailures } from "../../../core/stages";
import { columns } from "../../terminal/output";
import { VoterChange } from "./changes";
import { onlyIn } from "./steps";

/**
 * What the step to `next` does.
 *
 * @param removal the verb for voters that leave
 */
export function stepText(now: Stage, next: Stage, removal = "delete"): string {
  const [before, after] = [now.zooKeeper, next.zooKeeper];
  const [added, removed] = [onlyIn(next, now), onlyIn(now, next)];
  const parts = [
    added.length > 0 && `add ${added.join(" and ")}`,
    removed.length > 0 && `${removal} ${removed.join(" and ")}`,
    before?.leaving !== undefined &&
      removed.length === 0 &&
      !after?.leaving &&
      `give ${before.leaving} its vote in ZooKeeper back`,
    after?.leaving !== undefined && after.leaving !== before?.leaving && `take the vote in ZooKeeper from ${after.leaving}`,
    now.quorum !== next.quorum && `set the masters' quorum to ${next.quorum}`,
    !isDeepStrictEqual(before?.listed, after?.listed) && "restart ZooKeeper's clients with their new list",
  ];
  return parts.filter(Boolean).join(", ");
}

/** The steps of one group, with the number of voters that can fail after each. */
export function planText({ path, now, goal, begunIn }: VoterChange, stages: readonly Stage[]): string {
  const steps = stages.map((stage, index) => [stepText(stages[index - 1] ?? now, stage), stage] as const);
  const all = [...(begunIn === undefined ? [] : [["finish the step of the previous run", now] as const]), ...steps];
  return [
    `${path}: from ${now.machines.join(", ")} to ${goal.machines.join(", ")}`,
    ...tableOf(all.map(([text, stage]) => [String(toleratedFailures(stage)), text])),
  ].join("\n");
}

/** @param rows the spare voters and the action of each step */
export function tableOf(rows: ReadonlyArray<readonly string[]>): string[] {
  const pauses = rows.some(([spare]) => spare === "0");
  return [
    ...columns([["Step", "Spare voters", "Action"], ...rows.map((row, index) => [String(index + 1), ...row])]),
    ...(pauses ? ["Without a spare voter, the restart of a master pauses new tasks. Running tasks continue."] : []),
  ];
}
