import { awsOf } from "../aws/account";
import { Failure } from "../failure";
import { cdkCommand, COMMAND } from "../launcher";
import { secretsOf } from "../secrets/generated";
import { ParameterStore } from "../secrets/parameter-store";
import { Stack } from "../stacks/stacks";
import { shortList } from "../terminal/formats";

/** Throws an error if a generated secret is missing. A new machine of a hardened cluster would wait for its certificate. */
export async function checkSecrets(stacks: readonly Stack[]): Promise<void> {
  for (const stack of stacks) {
    const names = [...secretsOf(stack.json).keys()];
    const missing = names.length === 0 ? [] : await new ParameterStore(awsOf(stack)).missing(names);
    if (missing.length > 0) {
      throw new Failure(
        `the parameters ${shortList(missing)} do not exist`,
        `run ${cdkCommand("synth")} and ${COMMAND} create-secrets first`,
      );
    }
  }
}
