import { spawnSync } from "node:child_process";
import { IConstruct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { Annotations, TerraformStack } from "../core/terraform";
import { warn } from "../core/warnings";

/** The context key that names the program that applies the stack. */
const SETTING = "mesos-constructs:terraformVersion";

/** Terraform and OpenTofu before 1.7 reject the blocks. */
const FIRST_MINOR = 7;

interface Program {
  /** Such as `Terraform 1.7`. */
  readonly name: string;
  readonly isOpenTofu: boolean;
  readonly minor: number;
}

/**
 * The part of a stack that removes resources from Terraform's state without destroying them. No form suits all programs and versions, so the
 * context names the program. Without the setting, this asks the installed program, and says so.
 */
export function removedBlocks(scope: IConstruct, addresses: readonly string[]): Record<string, unknown> {
  const chosen = chosenProgram(scope);
  const program = chosen ?? installedProgram(TerraformStack.of(scope));
  if (!acceptsBlocks(program) || addresses.length === 0) {
    return {};
  }
  // OpenTofu before 1.10 rejects `lifecycle` here. Without it, no version of OpenTofu destroys the resource.
  const rejectsLifecycle = program.isOpenTofu && program.minor < 10;
  const removed = addresses.map((from) => (rejectsLifecycle ? { from } : { from, lifecycle: { destroy: false } }));
  // If the setting is wrong, an older version then asks for an upgrade instead of reporting a syntax error.
  return chosen === undefined ? { removed } : { removed, terraform: { required_version: `>= 1.${FIRST_MINOR}` } };
}

/** Whether `import` blocks can have `for_each`, which came in the same versions. An unknown program counts as a current one. */
export function acceptsConditionalImports(scope: IConstruct): boolean {
  const program = chosenProgram(scope) ?? programOf(installedCommand());
  return program === undefined || acceptsBlocks(program);
}

function acceptsBlocks(program: Program | undefined): program is Program {
  return program !== undefined && program.minor >= FIRST_MINOR;
}

/** Reads the setting, or the output of the command `version`. */
function parse(text: string): Program | undefined {
  const [, name, minor] = /^(Terraform|OpenTofu) v?1\.(\d+)(?:\.|$)/im.exec(text) ?? [];
  return name === undefined ? undefined : { name: `${name} 1.${minor}`, isOpenTofu: /tofu/i.test(name), minor: Number(minor) };
}

function chosenProgram({ node }: IConstruct): Program | undefined {
  const value: unknown = node.tryGetContext(SETTING) ?? undefined;
  const program = typeof value === "string" ? parse(value) : undefined;
  if (value !== undefined && program === undefined) {
    throw new ConfigurationError(node.path, {
      what: `the context ${SETTING} must be a program and its version`,
      got: value,
      fix: 'use a value such as "Terraform 1.7" or "OpenTofu 1.8"',
    });
  }
  return program;
}

/** The output of `version` for each command. */
const versionCache = new Map<string, string>();

function installedCommand(): string {
  return process.env.TERRAFORM_BINARY_NAME ?? "terraform";
}

function programOf(command: string): Program | undefined {
  const ask = () => spawnSync(command, ["version"], { encoding: "utf8", env: { ...process.env, CHECKPOINT_DISABLE: "1" } });
  const output = versionCache.get(command) ?? ask().stdout ?? "";
  versionCache.set(command, output);
  return parse(output);
}

function installedProgram(stack: TerraformStack): Program | undefined {
  const command = installedCommand();
  const program = programOf(command);
  report(stack, command, program);
  return program;
}

function report(stack: TerraformStack, command: string, program: Program | undefined): void {
  const found = `\`${command} version\` reports ${program?.name ?? "no known version"}`;
  const setting = `add "${SETTING}": "${program?.name ?? "Terraform 1.7"}" to the context in cdktf.json`;
  const message = acceptsBlocks(program)
    ? `${found}, so the stack is written for it; to get the same stack on every computer, ${setting}`
    : `${found}, so removing a component from running machines deletes its volume; use version 1.${FIRST_MINOR} or later, or ${setting}`;
  if (!acceptsBlocks(program)) {
    warn(stack, "old-terraform", message);
  } else if (!stack.node.metadata.some(({ data }) => data === message)) {
    Annotations.of(stack).addInfo(message);
  }
}
