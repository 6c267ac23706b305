import { RELEASE_COMMAND_LABEL } from "../../../../lib/contracts/programs/release-command";
import { parseJson } from "../../../../lib/core/parse-json";
import { Value, Versions } from "../reading/values";
import { Consequence } from "./services";
import { say } from "./step";

/** The library derives the strategy and the constraint on zones from the number of instances. */
export function onlyScales({ before, after }: Versions, keys: readonly string[]): boolean {
  const placement = otherConstraints(after);
  const keepsPlacement = placement !== undefined && placement === otherConstraints(before);
  const derived = ["instances", "upgradeStrategy", ...(keepsPlacement ? ["constraints"] : [])];
  return keys.includes("instances") && keys.every((key) => derived.includes(key));
}

/** Undefined if the plan does not know them yet. */
function otherConstraints(values: Value): string | undefined {
  const constraints = values.get("constraints");
  const list = constraints.exists ? parseJson<string[][]>(constraints.text) : [];
  return list && JSON.stringify(list.filter(([field, operator]) => field !== "zone" || operator !== "MAX_PER"));
}

export function ofReleaseCommand(values: Value, certainty: "runs" | "can run"): Consequence[] {
  const labels = values.get("labels");
  const command = parseJson<Record<string, string> | null>(labels.text)?.[RELEASE_COMMAND_LABEL];
  if (command === undefined) {
    return [];
  }
  const shown = labels.isSensitive ? "(sensitive)" : command;
  return [
    {
      text: certainty === "runs" ? say`Its releaseCommand runs first: ${shown}` : say`Its releaseCommand can run first: ${shown}`,
    },
  ];
}
