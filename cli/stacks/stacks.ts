import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { BuildLocal } from "../../lib/contracts/manifests/locals";
import type { ManifestLocal } from "../../lib/contracts/manifests/nodes";
import type { SecretList } from "../../lib/contracts/secrets/secret-list";
import { REJECTED_STACKS } from "../../lib/contracts/software/rejected-stacks";
import { getOrCreate } from "../collections";
import { Failure } from "../failure";
import { cdkCommand } from "../launcher";

/** Settings of the AWS provider that choose the account and the region. */
export interface Provider {
  readonly alias?: string;
  readonly region?: string;
  readonly profile?: string;
  readonly assume_role?: ReadonlyArray<{ readonly role_arn?: string }>;
  readonly assume_role_with_web_identity?: Provider["assume_role"];
  readonly allowed_account_ids?: readonly string[];
}

export interface StackJson {
  readonly data?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly output?: Readonly<Record<string, { readonly value: unknown }>>;
  readonly locals?: Readonly<Record<string, unknown>>;
  readonly variable?: Readonly<Record<string, unknown>>;
  readonly module?: Readonly<Record<string, unknown>>;
  readonly removed?: unknown;
  readonly provider?: { readonly aws?: readonly Provider[] };
  readonly resource?: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, unknown>>>>>>;
}

/** A synthesized stack. If its machines have several AWS providers, the part with one of them. */
export interface Stack {
  readonly name: string;
  readonly json: StackJson;
  /** Terraform's working directory. Undefined if the last synthesis failed. */
  readonly directory?: string;
  /** The machines' AWS provider, if the stack has any. */
  readonly provider?: Provider;
  /** The value of `--account`. */
  readonly account?: string;
  /** Whether `AWS_REGION` would also be the region of a different provider of this stack. */
  readonly hasAmbiguousRegion: boolean;
  readonly synthesized: Date;
}

/** The options that all commands share. */
export interface StackOptions {
  readonly output: string;
  readonly account?: string;
  readonly provider?: string;
}

/** The start of the name with which a stack reads the state of a different stack in its app. */
export const CROSS_STACK = "cross-stack-reference-input-";

export const DEFAULT_OUTPUT = "cdktf.out";

/** The error for the option `--output` under `local run`. */
export function foreignOutput(folder: string): Failure {
  return new Failure(`--output must be unset under local run, which has a separate synthesis, got ${folder}`, "omit it");
}

/** Name and description of the argument that all commands share. */
export const STACKS_ARGUMENT = ["[stacks...]", "names of stacks (default: all)"] as const;

/** Returns the named stacks, or all without names. Options can replace those of the command. */
export type StackReader = (names: readonly string[], options?: Omit<StackOptions, "output">) => Stack[];

/** For commands that look at the stacks several times. It parses each file once. */
export function stackReader({ output, ...ofCommand }: StackOptions): StackReader {
  const partsOf = partReader(output);
  return (names, options = ofCommand) => withOptions(partsOf(names), options);
}

/** @param names the stacks to read, or none for all */
export function readStacks(options: StackOptions, names: readonly string[]): Stack[] {
  return stackReader(options)(names);
}

/** The names of the stacks that the last successful synthesis has written. */
export function stackNamesIn(folder: string): string[] {
  return [...writtenStacks(folder, join(folder, "manifest.json")).keys()];
}

/** For each stack of the last successful synthesis, the stacks that it depends on directly. */
export function dependenciesIn(folder: string): Map<string, readonly string[]> {
  const { stacks } = readJson<{ stacks: Record<string, { dependencies?: string[] }> }>(join(folder, "manifest.json"));
  return new Map(Object.entries(stacks).map(([name, { dependencies = [] }]) => [name, dependencies]));
}

function withOptions(all: readonly Part[], { account, provider }: Omit<StackOptions, "output">): Stack[] {
  const nameOf = (part: Part) => (part.provider?.alias === undefined ? "aws" : `aws.${part.provider.alias}`);
  const chosen = all.filter((part) => provider === undefined || nameOf(part) === provider);
  if (chosen.length === 0 && provider !== undefined) {
    throw new Failure(`no machines use the provider ${provider}`, `use one of ${[...new Set(all.map(nameOf))].join(", ")}`);
  }
  const withVariable = chosen.filter((part) => part.provider?.region !== literal(part.provider?.region));
  return chosen.map((part) => {
    // The parts of a stack share its list of providers.
    const siblings = withVariable.filter(({ json }) => json.provider === part.json.provider);
    const regions = new Set(siblings.map((each) => each.provider?.region));
    return { ...part, account, hasAmbiguousRegion: siblings.includes(part) && regions.size > 1 };
  });
}

/** The value of a provider's setting, unless it is known only after apply. */
export function literal(value: string | undefined): string | undefined {
  return value?.includes("${") === true ? undefined : value;
}

export class UnknownStack extends Failure {}

type Part = Omit<Stack, "account" | "hasAmbiguousRegion">;

function partReader(folder: string): (names: readonly string[]) => Part[] {
  const [manifest, rejected] = ["manifest.json", REJECTED_STACKS].map((name) => join(folder, name));
  const isRejected = modified(rejected) > modified(manifest);
  const readers = isRejected ? rejectedStacks(rejected) : writtenStacks(folder, manifest);
  const all = [...readers.keys()];
  const read = (name: string): Part[] => {
    const { json, directory } = readers.get(name)?.() ?? {};
    if (json === undefined) {
      throw new UnknownStack(`${folder} has no stack ${name}`, `use one of ${all.join(", ")}`);
    }
    return partsIn(name, json, directory, new Date(modified(isRejected ? rejected : manifest)));
  };
  const known = new Map<string, Part[]>();
  return (names) => (names.length === 0 ? all : names).flatMap((name) => getOrCreate(known, name, () => read(name)));
}

function partsIn(name: string, json: StackJson, directory: string | undefined, synthesized: Date): Part[] {
  return [...localsByAlias(json)].map(([alias, locals]) => ({
    name: alias === undefined ? name : `${name} (${alias})`,
    json: { ...json, locals },
    directory,
    // Without a default provider, Terraform uses the environment.
    provider: json.provider?.aws && (json.provider.aws.find((each) => each.alias === alias) ?? {}),
    synthesized,
  }));
}

/** Reads the parts of one stack from Terraform's working directory, which can be all that a runner has. */
export function readStackIn(directory: string, name: string): Stack[] {
  const file = join(directory, "cdk.tf.json");
  return withOptions(partsIn(name, readJson(file), directory, new Date(modified(file))), {});
}

/** Groups the locals that describe machines by the alias of the machines' provider. Each group also gets all other locals. */
function localsByAlias({ locals = {} }: StackJson): Map<string | undefined, StackJson["locals"]> {
  const entries = Object.entries(locals).map(
    ([key, value]) => [key, (value ?? {}) as Partial<ManifestLocal & BuildLocal & SecretList>] as const,
  );
  const manifests = entries.flatMap(([, local]) => local.mesosConstructsNodes ?? local.mesosConstructsBuild ?? []);
  const aliases = new Map(manifests.map(({ path, alias }) => [path, alias]));
  const localsOf = (alias: string | undefined) =>
    entries.filter(([, { mesosConstructsNodes, mesosConstructsBuild, mesosConstructsSecrets, nodes }]) => {
      const path = (mesosConstructsNodes ?? mesosConstructsBuild)?.path ?? (mesosConstructsSecrets && nodes);
      return path === undefined || aliases.get(path) === alias;
    });
  const used = aliases.size === 0 ? [undefined] : [...aliases.values()];
  return new Map(used.map((alias) => [alias, Object.fromEntries(localsOf(alias))]));
}

type Readers = Map<string, () => Pick<Stack, "json" | "directory">>;

function writtenStacks(folder: string, manifest: string): Readers {
  const { stacks } = readJson<{ stacks: Record<string, { workingDirectory: string }> }>(manifest);
  return new Map(
    Object.entries(stacks).map(([name, { workingDirectory }]) => [
      name,
      () => ({ json: readJson(join(folder, workingDirectory, "cdk.tf.json")), directory: join(folder, workingDirectory) }),
    ]),
  );
}

function rejectedStacks(file: string): Readers {
  return new Map(Object.entries(readJson<Record<string, StackJson>>(file)).map(([name, json]) => [name, () => ({ json })]));
}

function modified(file: string): number {
  return statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}

function readJson<Json>(file: string): Json {
  if (!existsSync(file)) {
    throw new Failure(
      `${file} does not exist`,
      `run ${cdkCommand("synth")} without --hcl. If you already have, go to the project's folder, or set --output`,
    );
  }
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text);
  } catch {
    throw new Failure(`${file} is not valid JSON`, `run ${cdkCommand("synth")} again`);
  }
}
