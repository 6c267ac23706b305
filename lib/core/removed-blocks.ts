import { basename } from "node:path";
import { IConstruct } from "constructs";
import { ConfigurationError } from "./errors";
import { Annotations, TerraformStack } from "./terraform";

/** The context key that names the program that applies the stack. */
const PROGRAM = "mesos-constructs:terraformVersion";

/** OpenTofu 1.10 and later accept the same blocks. */
const DEFAULT_PROGRAM = "Terraform 1.7";

const OLD_OPENTOFU =
  "OpenTofu before 1.10 rejects the `lifecycle` of this stack's `removed` blocks; " +
  `add your version to the context in cdktf.json, such as "${PROGRAM}": "OpenTofu 1.8"`;

/**
 * The part of a stack that removes resources from Terraform's state without destroying them. It depends only on the context, so that every computer
 * synthesizes the same stack.
 */
export function removedBlocks(scope: IConstruct, addresses: readonly string[]): Record<string, unknown> {
  const { isOpenTofu, minor } = programOf(scope);
  if (minor < 7 || addresses.length === 0) {
    return {};
  }
  // OpenTofu before 1.10 rejects `lifecycle`, and never destroys the resource.
  const lifecycle = isOpenTofu && minor < 10 ? {} : { lifecycle: { destroy: false } };
  warnAboutOpenTofu(scope);
  return {
    // Older versions then ask for an upgrade. Otherwise, they would report a syntax error.
    terraform: { required_version: ">= 1.7" },
    removed: addresses.map((from) => ({ from, ...lifecycle })),
  };
}

function programOf({ node }: IConstruct): { readonly isOpenTofu: boolean; readonly minor: number } {
  const value: unknown = node.tryGetContext(PROGRAM) ?? DEFAULT_PROGRAM;
  const match = typeof value === "string" ? /^(?:Terraform|(OpenTofu)) v?1\.(\d+)(?:\.\d+)?$/i.exec(value) : null;
  if (match === null) {
    throw new ConfigurationError(node.path, {
      what: `the context ${PROGRAM} must be a program and its version`,
      got: value,
      fix: 'use a value such as "Terraform 1.5" or "OpenTofu 1.8"',
    });
  }
  return { isOpenTofu: match[1] !== undefined, minor: Number(match[2]) };
}

/** `required_version` cannot tell OpenTofu from Terraform. cdktf runs OpenTofu only if this variable names it. */
function warnAboutOpenTofu(scope: IConstruct): void {
  const stack = TerraformStack.of(scope);
  const usesOpenTofu = basename(process.env.TERRAFORM_BINARY_NAME ?? "").includes("tofu");
  const hasWarned = stack.node.metadata.some(({ data }) => data === OLD_OPENTOFU);
  if (usesOpenTofu && scope.node.tryGetContext(PROGRAM) === undefined && !hasWarned) {
    Annotations.of(stack).addWarning(OLD_OPENTOFU);
  }
}
