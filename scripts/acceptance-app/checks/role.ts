import { readFileSync } from "fs";
import { join } from "path";
import { isDeepStrictEqual } from "util";
import { PROJECT } from "../../embedded-aws/folders";
import { Account } from "../account";
import { Check, ensure, Unanswered } from "./check";

const POLICY_FILES = ["docs/deploy-policy.json", "docs/acceptance-policy.json"];

/** With any further policy, the run could pass although the manual lacks a permission. */
export const role: Check = {
  name: "role",
  emulatorLacks: "IAM policies have no effect there",
  async run({ options, account }) {
    if (options.role === undefined) {
      throw new Unanswered("without --role, the run uses your own permissions instead of the manual's");
    }
    // The commands would fall back to the caller's credentials.
    await account.call("sts assume-role", { RoleArn: options.role, RoleSessionName: options.run });
    const documents = await policiesOf(account, options.role.replace(/.*\//, ""));
    for (const file of POLICY_FILES) {
      const expected = JSON.parse(readFileSync(join(PROJECT, file), "utf8"));
      const isPresent = documents.some((document) => isDeepStrictEqual(document, expected));
      ensure(isPresent, `the role lacks the current ${file}; add it as docs/acceptance.md shows`);
    }
    ensure(documents.length === POLICY_FILES.length, "the role has policies besides the manual's; remove them");
    return "deployments and commands use a role with only the manual's policies";
  },
};

async function policiesOf(account: Account, RoleName: string): Promise<unknown[]> {
  const documents: unknown[] = [];
  for (const PolicyName of await account.list<string>("iam list-role-policies", "PolicyNames", { RoleName })) {
    const inline = await account.call<{ PolicyDocument: unknown }>("iam get-role-policy", { RoleName, PolicyName });
    documents.push(inline.PolicyDocument);
  }
  const attached = await account.list<{ PolicyArn: string }>("iam list-attached-role-policies", "AttachedPolicies", { RoleName });
  for (const { PolicyArn } of attached) {
    const { Policy } = await account.call<{ Policy: { DefaultVersionId: string } }>("iam get-policy", { PolicyArn });
    const input = { PolicyArn, VersionId: Policy.DefaultVersionId };
    const { PolicyVersion } = await account.call<{ PolicyVersion: { Document: unknown } }>("iam get-policy-version", input);
    documents.push(PolicyVersion.Document);
  }
  return documents;
}
