import { isDeepStrictEqual } from "node:util";
import { parseJson } from "../../../../lib/core/parse-json";
import { Value } from "../reading/values";
import { Proof } from "./judgement";

const TRUST = "assume_role_policy";

interface TrustStatement {
  readonly Principal?: { readonly AWS?: string | string[] };
}

/**
 * A task role still trusts each of its pools, unless the pool leaves the stack. A new pool makes the whole policy unknown, so then the
 * references decide. The rest of that policy follows from the workload's ID, whose change has its own step.
 */
export const trustsItsPools: Proof = (role, stack) => {
  const [old, wanted] = [role.before, role.after].map(trustOf);
  const isUnknown = role.after.get(TRUST).isUnknown;
  if (!role.isNamed("TaskRole_role") || old === undefined || !(isUnknown || isDeepStrictEqual(old.rest, wanted?.rest))) {
    return false;
  }

  const referenced = isUnknown ? stack.usedBy(role, TRUST).filter(({ isDestroyed }) => !isDestroyed) : [];
  const deleted = stack.ofType("aws_iam_role").filter(({ action }) => action === "delete");
  const covered = [...(wanted?.pools ?? []), ...[...referenced, ...deleted].map(({ before }) => before.get("arn").text)];
  return old.pools.every((arn) => covered.includes(arn));
};

/** Undefined unless the policy has one statement, as the library's does. */
function trustOf(role: Value): { readonly pools: string[]; readonly rest: unknown } | undefined {
  const statements = [parseJson<{ Statement?: TrustStatement[] } | null>(role.get(TRUST).text)?.Statement ?? []].flat();
  if (statements.length !== 1) {
    return undefined;
  }
  const [{ Principal, ...rest }] = statements;
  // IAM returns a list with one item as that item.
  const withoutShortLists = JSON.stringify(rest, (_, value) => (Array.isArray(value) && value.length === 1 ? value[0] : value));
  return { pools: [Principal?.AWS ?? []].flat(), rest: JSON.parse(withoutShortLists) };
}
