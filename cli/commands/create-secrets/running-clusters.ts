import { X509Certificate } from "node:crypto";
import type { ManifestLocal } from "../../../lib/contracts/manifests/nodes";
import type { FirstAuthorityLocal } from "../../../lib/contracts/secrets/authority";
import type { SecretList } from "../../../lib/contracts/secrets/secret-list";
import { AwsCli } from "../../aws/aws-cli";
import { instanceNames, lookForMachines } from "../../aws/traces";
import { Failure } from "../../failure";
import { COMMAND } from "../../launcher";
import { deployedAuthorities, stackOf } from "../../secrets/authority-users";
import { Stack } from "../../stacks/stacks";
import { Safeguards } from "./create-secrets";

type Local = Partial<ManifestLocal & SecretList & FirstAuthorityLocal> | null;

/** Refuses the new secrets that would cut off the machines of a running cluster, of this project or a different one. */
export class RunningClusters implements Safeguards {
  /** @param allowsNewAuthority whether the user has asked for a new CA */
  public constructor(
    private readonly stack: Stack,
    private readonly aws: AwsCli,
    private readonly allowsNewAuthority: boolean,
  ) {}

  public async beforeNewAuthority(name: string): Promise<void> {
    if (this.allowsNewAuthority) {
      return;
    }
    const consent = `If no machine has a CA yet, or to accept an outage, run \`${COMMAND} create-secrets --new-authority\``;
    const evidence = await this.evidenceOfUse(name).catch((error: Error) => {
      const { what, fix } = error instanceof Failure ? error : { what: error.message, fix: "try again" };
      throw new Failure(`it does not exist, and the search for a running cluster has failed: ${what}`, `${fix}. ${consent}`);
    });
    if (evidence !== undefined) {
      throw new Failure(
        `it does not exist, but ${evidence}, and a new CA would cut off running machines`,
        `keep the deployed \`parameters\` of \`security\`, or copy the cluster's secrets to this prefix. ${consent}`,
      );
    }
  }

  /** The parameter of an API's certificate has no domain in its name, so clusters with one prefix would overwrite each other's. */
  public async beforeReplacement(certificate: string, names: readonly string[]): Promise<void> {
    const [, domain] = /^DNS:\*(\.[^,]+)$/.exec(new X509Certificate(certificate).subjectAltName ?? "") ?? [];
    if (domain === undefined || names.includes(`*${domain}`)) {
      return;
    }
    const user = (await instanceNames(this.aws)).find((name) => name.replace(/^[^.]+/, "") === domain);
    if (user !== undefined) {
      throw new Failure(
        `it belongs to the cluster of the instance ${user}, which has a different domain`,
        "set a different prefix in `parameters` of `security`, or delete this parameter if that cluster no longer needs it",
      );
    }
  }

  private async evidenceOfUse(authority: string): Promise<string | undefined> {
    const { stack, aws } = this;
    const user = (await deployedAuthorities(aws)).find(({ value }) => value === authority);
    if (user !== undefined) {
      return `the deployed stack ${stackOf(user)} uses it`;
    }

    const all = Object.entries(stack.json.locals ?? {}) as Array<[string, Local]>;
    if (all.some(([, local]) => local?.mesosConstructsFirstAuthority === authority)) {
      return undefined;
    }
    // A stack can get a second cluster while its first one runs.
    const readers = all.flatMap(([, local]) => (local?.mesosConstructsSecrets?.[authority] && local.nodes) ?? []);
    const locals = Object.fromEntries(all.filter(([, local]) => readers.includes(local?.mesosConstructsNodes?.path ?? "")));
    return (await Promise.all(lookForMachines({ ...stack, json: { locals } }, aws))).find(Boolean);
  }
}
