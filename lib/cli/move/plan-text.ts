import { Stage, toleratedFailures } from "../../core/stages";
import type { MoveManifest } from "../../move/manifest";
import { shortList } from "../cluster/names";
import { tableOf, UNFINISHED_STEP } from "../voters/plan-text";
import { stagesTo } from "../voters/steps";
import { joiningGoals, leavingGoals, MoveGoal } from "./goals";
import { hostsWith, OldHost, servicesOf } from "./old-hosts";
import { Progress, VOTER_KINDS, VoterKind } from "./progress";
import { moveStepText } from "./voter-editor";

/** Host names. */
export type Leaders = Partial<Record<VoterKind, readonly string[]>>;

export interface MoveDetails {
  /** The step that copies secrets. */
  readonly secrets?: string;
  /** The services that nothing moves with. */
  readonly others: readonly string[];
  readonly notes: readonly string[];
  readonly stacks: readonly string[];
  readonly isResumed: boolean;
}

/** The remaining steps of a move, and what the user must know about them. */
export function moveText(
  { path }: MoveManifest,
  hosts: readonly OldHost[],
  progress: Progress,
  leaders: Leaders,
  { secrets, others, notes, stacks, isResumed }: MoveDetails,
): string {
  const { phase, newNodes } = progress;
  const first = phase === "voters" ? joiningGoals(progress) : [];
  const joining = voterRows(progress, first, leaders);
  const leaving = voterRows(progress, [...first, ...leavingGoals(progress)], leaders).slice(joining.length);
  const names = (members: ReadonlyArray<{ hostname: string }>) =>
    shortList([...new Set(members.map(({ hostname }) => hostname))]);
  const agents = hostsWith("agents", hosts).map(({ machine }) => machine);
  const services = [...new Set(hosts.flatMap((host) => servicesOf("services", host)))];
  const rowsIf = (isDue: boolean, ...texts: Array<string | false | undefined>) =>
    texts.flatMap((text) => (isDue && text ? [["", text]] : []));
  const sets = VOTER_KINDS.flatMap((kind) => progress[kind] ?? []);
  return [
    `${path}: from ${names(sets.flatMap(({ old }) => old))} to ${names(sets.flatMap((set) => set.new))}`,
    ...tableOf([
      ...rowsIf(true, secrets),
      ...rowsIf(phase === "voters", "create the new machines without starting their daemons, and test their connections"),
      ...rowsIf(isResumed && newNodes.length > 0 && (phase === "voters" || phase === "leaving"), UNFINISHED_STEP),
      ...joining,
      ...rowsIf(
        phase !== "leaving",
        `deploy ${shortList(stacks)} with your current code; from here on, the move cannot go back`,
        agents.length > 0 && `drain and stop the agents on ${names(agents)}`,
        services.length > 0 && `stop the old ${services.join(" and ")}`,
      ),
      ...leaving,
      ["", "deploy without the old hosts"],
    ]),
    ...(others.length === 0
      ? []
      : [`These services do not move, and the command asks again before it stops them: ${shortList(others)}.`]),
    ...notes,
  ].join("\n");
}

/** The steps from the recorded stages through the goals, each with the number of voters that can fail after it. */
export function voterRows(progress: Progress, goals: readonly MoveGoal[], leaders: Leaders = {}): string[][] {
  const reached = new Map(VOTER_KINDS.map((kind) => [kind, progress[kind]?.stage]));
  const rows: string[][] = [];
  for (const { kind, goal } of goals) {
    let now = reached.get(kind) as Stage;
    for (const next of stagesTo(goal, now, leaders[kind])) {
      rows.push([String(toleratedFailures(next)), moveStepText(kind, now, next)]);
      now = next;
    }
    reached.set(kind, now);
  }
  return rows;
}
