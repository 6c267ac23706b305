import type { MoveManifest } from "../../../../move/manifest";
import { shortList } from "../../../cluster/names";
import { VOTER_KINDS } from "../../../move/progress";
import { tableOf } from "../plan-text";
import { hostsWith, OldHost, servicesOf } from "./survey";
import { VoterSteps } from "./voter-steps";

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
  steps: VoterSteps,
  leaders: Parameters<VoterSteps["rows"]>[1],
  { secrets, others, notes, stacks, isResumed }: MoveDetails,
): string {
  const { progress } = steps;
  const { phase, newNodes } = progress;
  const [joining, leaving] = phase === "voters" ? steps.rows(["voters", "leaving"], leaders) : [[], ...steps.rows(["leaving"])];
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
      ...rowsIf(
        isResumed && newNodes.length > 0 && (phase === "voters" || phase === "leaving"),
        "finish the step of the previous run",
      ),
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
