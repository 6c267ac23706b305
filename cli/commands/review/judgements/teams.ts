import { parseJson } from "../../../../lib/core/parse-json";
import { Value } from "../reading/values";
import { always, each, Judgements, Proof } from "./judgement";

interface Content {
  readonly mainSteps?: ReadonlyArray<{ readonly inputs?: { readonly runCommand?: readonly string[] } }>;
}

function shareIn(document: Value): string | undefined {
  const lines = parseJson<Content | null>(document.get("content").text)?.mainSteps?.[0]?.inputs?.runCommand;
  return lines?.find((line) => line.startsWith('{"share":'));
}

/** An upgrade of the library changes the document's program. A different share could refuse the team's next release. */
const keepsShare: Proof = (document) => {
  const { before, after } = document;
  return document.isNamed("team-document") && shareIn(before) !== undefined && shareIn(before) === shareIn(after);
};

/** An upgrade of the library changes the version that a team's parameter names. */
export const keepsTeamParameter: Proof = (parameter) => {
  const [before, after] = [parameter.before, parameter.after].map((side) =>
    side.get("value").text.replace(/"version":"[^"]*"/, ""),
  );
  return parameter.isNamed("team-parameter") && before === after;
};

/** The policy names the frameworks' instances, so a new instance makes all of it unknown. */
export const followsInstances: Proof = (policy, stack) =>
  policy.isNamed("team-policy") &&
  policy.after.get("policy").isUnknown &&
  stack.usedBy(policy, "policy").some(({ type, isCreated }) => type === "aws_instance" && isCreated);

/** A team's policy denies nothing. */
export const grantsTeamPolicy: Proof = (attachment) => attachment.isNamed("team-roles");

/** The content, and what Systems Manager derives from it. */
const CONTENT = ["content", "default_version", "document_version", "hash", "latest_version", "parameter"];

export const TEAMS: Judgements = { aws_ssm_document: { create: always, update: each(CONTENT, keepsShare) } };
