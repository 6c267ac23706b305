import { ONE_OFF_SUFFIX_LENGTH, oneOffPrefix } from "../../contracts/stack/task-identity";
import type { TaskNeeds } from "./task-needs";

/** Metronome's ID of a run has a time of 14 digits, and 5 random characters. */
const RUN_OF_JOB = "?".repeat(19);

/** Lets the roles of some pools assume a role, but only for the tasks of one workload. In one account, they need no permission of their own. */
export function trustPolicy(needs: TaskNeeds, poolRoleArns: readonly string[], identities = identitiesOf(needs)): string {
  return JSON.stringify({
    Version: "2012-10-17",
    Statement: [
      {
        Effect: "Allow",
        Action: "sts:AssumeRole",
        Principal: { AWS: poolRoleArns },
        Condition: { StringLike: { "sts:ExternalId": identities } },
      },
    ],
  });
}

/** The identities of all tasks of a team. Both `/shop/api` and `shop.report` start with `shop_` there. */
export function identitiesOfTeam(team: string, frameworkNames: readonly string[]): string[] {
  return frameworkNames.map((name) => `${escapeName(name)}:${team}_*`);
}

function identitiesOf(needs: TaskNeeds): string[] {
  return namesInTaskIds(needs).map((name) => `${escapeName(needs.frameworkName ?? "")}:${name}`);
}

/** Patterns for the start of the IDs of a workload's tasks. Frameworks join its parts with underscores, which no part can contain. */
function namesInTaskIds({ kind, id }: TaskNeeds): string[] {
  if (kind === "job") {
    return [`${id.replaceAll(".", "_")}_${RUN_OF_JOB}`];
  }

  const parts = id.split("/").filter((part) => part !== "");
  const oneOff = oneOffPrefix(`/${parts.join("/")}`, { hasRole: true }) + "?".repeat(ONE_OFF_SUFFIX_LENGTH);
  // `run` stays in the top group if that group has its own Mesos role.
  const inTopGroup = parts.length > 1 ? [`${parts[0]}_${oneOff}`] : [];
  return [parts.join("_"), oneOff, ...inTopGroup];
}

/** An external ID allows only some characters. programs/installed/security/task_identity.py escapes the name in the same way. */
function escapeName(name: string): string {
  return name.replace(/[^\w.-]/gu, (character) => Buffer.from(character).toString("hex").replace(/../g, "=$&"));
}
