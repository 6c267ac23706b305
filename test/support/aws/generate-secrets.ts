import { TerraformStack } from "cdktf";
import { createSecrets } from "../../../cli/commands/create-secrets/create-secrets";
import { secretsOf } from "../../../cli/secrets/generated";
import { Synthesized } from "../cluster";

/** Runs `create-secrets` on a Parameter Store in memory. Returns its log. */
export async function generateSecrets(stack: TerraformStack, parameters: Record<string, string>): Promise<string[]> {
  const log: string[] = [];
  const store = {
    read: async (names: readonly string[]) => new Map(Object.entries(parameters).filter(([name]) => names.includes(name))),
    write: async (name: string, value: string, overwrite: boolean) => {
      if (name in parameters && !overwrite) {
        throw new Error("ParameterAlreadyExists");
      }
      parameters[name] = value;
    },
  };
  await createSecrets(store, secretsOf(Synthesized.of(stack).json), (line) => log.push(line));
  return log;
}
