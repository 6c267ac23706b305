import { TerraformStack } from "cdktf";
import { EXAMPLES } from "../support/scenarios/examples";
import { stackOf } from "../support/snippets/run";
import { snippets } from "../support/snippets/snippets";

function readmePlatform(): TerraformStack {
  const [{ name, code }] = snippets().filter((snippet) => snippet.name.startsWith("README.md"));
  // Without its own app, the snippet fills the stack that it gets.
  return stackOf({ name, code: code.replace(/^(const app |const stack |new AwsProvider|app\.synth).*\n/gm, "") });
}

const { "book-cluster-b": _onExistingHosts, ...onAws } = EXAMPLES;

/** The README's platform, and the examples with roles. */
export const STACKS: Record<string, () => TerraformStack> = { README: readmePlatform, ...onAws };
