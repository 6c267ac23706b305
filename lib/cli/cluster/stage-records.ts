import { isDeepStrictEqual } from "node:util";
import { MOVING, STAGE_PARAMETER, StageRecord } from "../../core/stages";
import { Failure } from "../failure";
import { withoutEscapes } from "../stacks/manifests";
import type { StackJson } from "../stacks/stacks";
import type { Cluster } from "./cluster";
import { Attributes, State, valueOf } from "./state";

const PARAMETER = "aws_ssm_parameter";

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

/** During a change, the program's own voters are not those of the cluster, so no machine may start with them. */
export function checkSameStage(cluster: Cluster): void {
  for (const { state, resources } of cluster.stacks) {
    if (moveIn(state) !== undefined) {
      throw new Failure("a move of the cluster is not finished", `run ${cluster.command("reconfigure")} first`);
    }
    const deployed = stageRecordsIn(state);
    if (!isDeepStrictEqual(deployed, [...stageRecordsOf(resources).values()])) {
      throw new Failure(
        `the synthesized stack does not have the current step of a change of voters${deployed.map(({ nodes }) => ` in ${nodes}`).join()}`,
        `run ${cluster.command("reconfigure")} first, which synthesizes it even if you answer no`,
      );
    }
  }
}

/** The Terraform addresses that mark an unfinished move, and the host name of the old host with its record. */
export function moveIn(state: State): { readonly places: string[]; readonly keeper: string } | undefined {
  const marks = [...state].flatMap(([address, { input }]) => {
    const [text] = address.startsWith("terraform_data.") ? [valueOf<unknown>(input)].flat() : [];
    return typeof text === "string" && text.startsWith(MOVING) ? { address, keeper: text.slice(MOVING.length) } : [];
  });
  return marks.length === 0 ? undefined : { places: marks.map(({ address }) => address), keeper: marks[0].keeper };
}
