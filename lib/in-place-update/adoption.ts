import { program, pythonProgram } from "../bundler/program";
import { asciiJson, shellQuote } from "../machine/files/formats";
import { HealthCheck } from "../machine/health-check";
import { Repository } from "../machine/machine-fragment";
import { MachineConfig } from "../machine/merge";
import { HIDDEN_BY_SANDBOX, READ_ONLY_IN_SANDBOX } from "../machine/services/sandbox";
import { pinnedKeyFiles } from "../machine/software/pinned-keys";
import { renderRepository } from "../machine/software/repository-files";
import { heredoc, keyCommands, putFile, shellFunction, table } from "./commands";

/** An application, a group, a pod, or a job, with the input of the step that deploys it. */
export interface ExpectedDefinition {
  readonly client: object;
  /** Without references. */
  readonly input: { readonly comparison?: unknown };
  /** Its name, if the check cannot compare all of it. */
  readonly withReferences?: string;
}

/** The hooks and functions that the scripts of all adopted hosts use. */
export function adoptionLibrary(): string {
  const inspection = heredoc('"$PYTHON" - "$NEW" "$1"', pythonProgram("update.adopted.inspection"));
  return `${program("update/adopted/hooks.sh", "update/adopted/software.sh")}\n${shellFunction("inspect_host", [inspection])}`;
}

/** The commands that stage what only an adopted host has, and those that download the keys of its repositories. */
export function adoptionCommands(machine: MachineConfig, definitions?: string): { staging: string[]; keys: string[] } {
  const { adoption, directories, health, operatingSystem } = machine;
  if (adoption === undefined) {
    return { staging: [], keys: [] };
  }
  const { archives, java, repositories } = adoption;
  const links = archives.map(({ path, directory }) => `${path} ${directory}`);
  const staging = [
    `PORTS=${shellQuote(health.flatMap(portOf).join(" "))}`,
    `DIRECTORIES=${shellQuote(directories.map(({ path }) => path).join(" "))}`,
    table("$NEW/adoption.json", [
      asciiJson({ directories, archives, hidden: HIDDEN_BY_SANDBOX.source, readOnly: READ_ONLY_IN_SANDBOX.source }),
    ]),
    table("$NEW/archives", links),
    table("$NEW/definitions.json", [definitions ?? definitionsJson([])]),
    ...(java === undefined ? [] : [`[ -x /usr/bin/java ] || echo '${java} * 0' >> "$NEW/packages"`]),
  ];
  const keys = [];
  const needs = [];
  for (const repository of repositories) {
    const { files, download } = renderRepository(repository, operatingSystem);
    const need = `needs_repository ${files.at(-1)?.path ?? ""} ${packagesIn(repository).map(shellQuote).join(" ")}`;
    const ifNeeded = `if ${need}; then`;
    needs.push(need);
    const keyPlace = download === undefined ? [] : [`echo ${download.path} >> "$NEW/places"`];
    staging.push(ifNeeded, ...files.map(putFile), ...keyPlace, "fi");
    if (download !== undefined) {
      keys.push(ifNeeded, ...keyCommands(download), "fi");
    }
  }
  const verifier = pinnedKeyFiles(repositories, operatingSystem).map(putFile);
  if (verifier.length > 0) {
    staging.push(`if ${needs.join(" || ")}; then`, ...verifier, "fi");
  }
  return { staging, keys };
}

function portOf(check: HealthCheck): string[] {
  const port = "port" in check ? String(check.port) : "url" in check ? check.url.replace(/.*:/, "") : undefined;
  return port === undefined ? [] : [port];
}

/** Patterns of yum can include a version. */
function packagesIn(repository: Repository): readonly string[] {
  return repository.kind === "apt"
    ? (repository.packages ?? [])
    : repository.includepkgs.map((each) => each.replace(/-[\d[].*/, ""));
}

/** Lists what the frameworks of an adopted host must already run. */
export function definitionsJson(definitions: readonly ExpectedDefinition[]): string {
  // Most definitions are compared by the same long rules.
  const rules = new Map<string, number>();
  const indexOf = (text: string) => rules.get(text) ?? rules.set(text, rules.size).size - 1;
  const listed = definitions
    .filter(({ input }) => input.comparison !== undefined)
    .map(({ client, input }) => asciiJson({ ...client, ...input, comparison: indexOf(asciiJson(input.comparison)) }));
  const partial = asciiJson(definitions.flatMap(({ withReferences }) => withReferences ?? []));
  return `{"rules":[${[...rules.keys()].join(",")}],"definitions":[${listed.join(",")}],"withReferences":${partial}}`;
}
