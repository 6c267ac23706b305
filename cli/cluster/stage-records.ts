import { isDeepStrictEqual } from "node:util";
import { MOVING, STAGE_PARAMETER, StageRecord } from "../../lib/contracts/voters/stages";
import { Failure } from "../failure";
import { cdkCommand } from "../launcher";
import { withoutEscapes } from "../stacks/manifests";
import type { StackJson } from "../stacks/stacks";
import type { Cluster, DeployedStack } from "./cluster";
import { Attributes, State, valueOf } from "./state";

export const MOVE_RECOVERY_GUIDE = "docs/moving.md#recover-lost-volumes";

const PARAMETER = "aws_ssm_parameter";

/** The value of the parameter that `QuorumGuard` writes after each rolling update. Members of ZooKeeper are "HOST ID". */
export interface MembersRecord {
  readonly members: readonly string[];
  readonly quorum?: number;
}

/** Whether a parameter has the record of a stage. */
export function isRecord({ name }: Attributes): boolean {
  return String(name).includes("/mesos-constructs/") && String(name).endsWith(STAGE_PARAMETER);
}

/** The changes of voters that `reconfigure` has not finished. */
export function stageRecordsIn(state: State): StageRecord[] {
  return [...state].flatMap(([address, each]) =>
    address.startsWith(`${PARAMETER}.`) && isRecord(each) ? JSON.parse(String(each.value)) : [],
  );
}

/** Those of a stack that `reconfigure` has synthesized, by Terraform address. */
export function stageRecordsOf(resources: StackJson["resource"]): Map<string, StageRecord> {
  const found = Object.entries(resources?.[PARAMETER] ?? {}).filter(([, each]) => isRecord(each));
  return new Map(found.map(([name, { value }]) => [`${PARAMETER}.${name}`, JSON.parse(withoutEscapes(String(value)))]));
}

/** Whether the synthesized stack is at a different step of a change of voters than its state. */
export function lacksCurrentStage({ state, resources }: DeployedStack): boolean {
  return !isDeepStrictEqual(stageRecordsIn(state), [...stageRecordsOf(resources).values()]);
}

/** During a change, the program's own voters are not those of the cluster, so no machine may start with them. */
export function checkSameStage(cluster: Cluster): void {
  for (const stack of cluster.stacks) {
    const { state } = stack;
    if (moveIn(state) !== undefined) {
      throw new Failure(
        "a move of the cluster is not finished",
        `run ${cluster.command("reconfigure")} first. If most new voters have lost their volumes, follow ${MOVE_RECOVERY_GUIDE}`,
      );
    }
    const deployed = stageRecordsIn(state);
    if (lacksCurrentStage(stack)) {
      throw new Failure(
        `the synthesized stack does not have the current step of a change of voters${deployed.map(({ nodes }) => ` in ${nodes}`).join()}`,
        `run ${cluster.command("reconfigure")} first, which synthesizes it even if you answer no`,
      );
    }
  }
  checkSameVoters(cluster);
}

/** Throws an error if the code has changed the voters, and no run of `reconfigure` has begun that change. */
export function checkSameVoters(cluster: Cluster): void {
  if (cluster.stacks.some(({ state, resources }) => stageRecordsIn(state).length === 0 && hasDistantVoters(state, resources))) {
    throw new Failure(
      "the synthesized stack has different voters than the cluster, so the command would misjudge their quorum",
      `run ${cluster.command("reconfigure")} first, or revert that change and run ${cdkCommand("synth")}`,
    );
  }
}

/** Whether the program's voters are more than one safe apply away. After a failed step by hand, commands must still repair machines. */
function hasDistantVoters(state: State, resources: StackJson["resource"]): boolean {
  return Object.entries(resources?.[PARAMETER] ?? {}).some(([id, { name, value }]) => {
    const stored = state.get(`${PARAMETER}.${id}`)?.value;
    if (stored === undefined || !/^\/mesos-constructs\/.*\/members$/.test(String(name))) {
      return false;
    }
    const before: MembersRecord = JSON.parse(String(stored));
    const now: MembersRecord = JSON.parse(String(value));
    const all = new Set([...before.members, ...now.members]).size;
    if (before.quorum === undefined || now.quorum === undefined) {
      return 2 * all - before.members.length - now.members.length > 1;
    }
    return all > 2 * Math.min(before.quorum, now.quorum) - 1;
  });
}

/** The Terraform addresses that mark an unfinished move, and the host name of the old host with its record. */
export function moveIn(state: State): { readonly places: string[]; readonly keeper: string } | undefined {
  const marks = [...state].flatMap(([address, { input }]) => {
    const [text] = address.startsWith("terraform_data.") ? [valueOf<unknown>(input)].flat() : [];
    return typeof text === "string" && text.startsWith(MOVING) ? { address, keeper: text.slice(MOVING.length) } : [];
  });
  return marks.length === 0 ? undefined : { places: marks.map(({ address }) => address), keeper: marks[0].keeper };
}
