import { program, pythonProgram } from "../core/program";
import { asciiJson, shellQuote } from "../machine/formats";
import { HealthCheck } from "../machine/health-check";
import { Repository } from "../machine/machine-fragment";
import { MachineConfig } from "../machine/merge";
import { renderRepository } from "../machine/repository-files";
import { HIDDEN_BY_SANDBOX } from "../machine/sandbox";
import { heredoc, keyCommands, putFile } from "./commands";

/** An application, a group, a pod, or a job, with the input of the step that deploys it. */
export interface ExpectedDefinition {
  readonly client: object;
  /** Without references. */
  readonly input: { readonly comparison?: unknown };
  /** Its name, if the check cannot compare all of it. */
  readonly withReferences?: string;
}

/** The functions that the scripts of all adopted hosts use. */
export function adoptionLibrary(): string {
  const inspection = heredoc('"$PYTHON" - "$NEW" "$1"', pythonProgram("update.adopted.inspection"));
  return `${program("update/adopted/hooks.sh", "update/adopted/software.sh")}\ninspect_host() {\n${inspection}}\n`;
}

/** The functions of an adopted host, and those that describe what only such a host has. */
export function adoptionFunctions(machine: MachineConfig): string[] {
  const { adoption, directories, health, operatingSystem } = machine;
  if (adoption === undefined) {
    return [];
  }
  const { archives, java, repositories } = adoption;
  const ifNeeded = (repository: Repository, commands: string) =>
    `if needs_repository ${sourceFileOf(repository, machine)} ${packagesIn(repository).map(shellQuote).join(" ")}; then\n${commands}fi\n`;
  const rendered = repositories.map((repository) => ({ repository, ...renderRepository(repository, operatingSystem) }));
  const staging = rendered.map(({ repository, files, download }) =>
    ifNeeded(
      repository,
      files.map(putFile).join("") + (download === undefined ? "" : `echo ${download.path} >> "$NEW/places"\n`),
    ),
  );
  const keys = rendered.flatMap(({ repository, download }) =>
    download === undefined ? [] : ifNeeded(repository, `${keyCommands(download).join("\n")}\n`),
  );
  const description = [
    heredoc('cat > "$NEW/adoption.json"', asciiJson({ directories, archives, hidden: HIDDEN_BY_SANDBOX.source })),
    heredoc('cat > "$NEW/archives"', archives.map(({ path, directory }) => `${path} ${directory}\n`).join("")),
    java === undefined ? "" : `[ -x /usr/bin/java ] || echo '${java} * 0' >> "$NEW/packages"\n`,
    ...staging,
  ];
  return [
    adoptionLibrary(),
    `DAEMONS=${shellQuote(health.map(({ service }) => service).join(" "))}`,
    `PORTS=${shellQuote(health.flatMap(portOf).join(" "))}`,
    `DIRECTORIES=${shellQuote(directories.map(({ path }) => path).join(" "))}`,
    `describe_adoption() {\n${description.join("")}}\n`,
    `fetch_signing_keys() {\n${keys.join("") || ":\n"}}\n`,
  ];
}

function portOf(check: HealthCheck): string[] {
  const port = "port" in check ? String(check.port) : "url" in check ? check.url.replace(/.*:/, "") : undefined;
  return port === undefined ? [] : [port];
}

function sourceFileOf(repository: Repository, { operatingSystem }: MachineConfig): string {
  return renderRepository(repository, operatingSystem).files.at(-1)?.path ?? "";
}

/** Patterns of yum can include a version. */
function packagesIn(repository: Repository): readonly string[] {
  return repository.kind === "apt"
    ? (repository.packages ?? [])
    : repository.includepkgs.map((each) => each.replace(/-[\d[].*/, ""));
}

/** Adds the work of an adopted host to the steps of an update. */
export function withAdoptionSteps(steps: readonly string[]): string[] {
  const firstComparison = steps.indexOf("find_affected");
  const changed: Readonly<Record<string, readonly string[]>> = {
    skip_setup_if_running: ["describe_adoption", "compare_archives"],
    show_differences: ["show_changes"],
    update_outbound: ["keep_originals", "take_over", "update_outbound"],
    remove_obsolete_repositories: ["remove_obsolete_repositories", "fetch_signing_keys"],
    // If new packages rename the agent's service, the old one runs until they are installed.
    stop_obsolete_services: [],
    install_packages: ["install_on_adopted_host", "stop_obsolete_services"],
    "systemctl daemon-reload": ["systemctl daemon-reload", "enable_new_units"],
    remove_obsolete_downloads: ["remove_obsolete_downloads", "link_archives"],
    finish: ["finish_on_adopted_host"],
  };
  const unknown = [...Object.keys(changed), "find_affected"].find((step) => !steps.includes(step));
  if (unknown !== undefined) {
    throw new Error(`an update has no step ${unknown}, which an adoption depends on`);
  }
  return steps.flatMap((step, index) => {
    const [, restarted] = /^restart (\S+)/.exec(step) ?? [];
    if (restarted !== undefined) {
      return [`leave_old_settings ${restarted}`, step];
    }
    if (step.includes("CentOS-Base.repo")) {
      return `! grep -q '^package ' "$CHANGED" || ${step}`;
    }
    return index === firstComparison ? [step, "check_adoption", "check_package_swap"] : (changed[step] ?? step);
  });
}

/** The shell function that lists what the frameworks of an adopted host must already run. */
export function definitionsFunction(definitions: readonly ExpectedDefinition[]): string {
  // Most definitions are compared by the same long rules.
  const rules = new Map<string, number>();
  const indexOf = (text: string) => rules.get(text) ?? rules.set(text, rules.size).size - 1;
  const listed = definitions
    .filter(({ input }) => input.comparison !== undefined)
    .map(({ client, input }) => asciiJson({ ...client, ...input, comparison: indexOf(asciiJson(input.comparison)) }));
  const partial = asciiJson(definitions.flatMap(({ withReferences }) => withReferences ?? []));
  const json = `{"rules":[${[...rules.keys()].join(",")}],"definitions":[${listed.join(",")}],"withReferences":${partial}}`;
  return `expected_definitions() {\n${heredoc("cat", json)}}\n`;
}

/** Changes the script of an adopted host so that it only checks whether the first update is safe. */
export function checkingScript(script: string): string {
  return `: "\${CHECK:=check}"\n${script}`;
}

/** Changes a `checkingScript()` so that it prints its findings as JSON, and succeeds. */
export function previewScript(script: string): string {
  return `CHECK=preview\n${script}`;
}
