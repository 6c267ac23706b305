import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { parseJson } from "../../../lib/core/parse-json";
import { isForeignOutput } from "../../../lib/core/rehearsal";
import { Failure } from "../../failure";
import { LOCAL } from "../../launcher";
import { manifestsOf, teamImportsOf } from "../../stacks/manifests";
import { foreignOutput, readStacks, Stack } from "../../stacks/stacks";
import { print } from "../../terminal/output";
import { runAttached } from "./attached";
import { differencesOf, sizeOf } from "./differences";
import { Emulator } from "./emulator";
import { Engine } from "./engine";
import { Needs, needsOf } from "./needs";
import { Configuration, IF_LOCAL, redirected } from "./redirect";
import { softwareOf } from "./software";
import { withoutLookups } from "./stand-ins";
import { Workspace } from "./workspace";

/** What the last synthesis has found out about the stacks. */
export interface Synthesis {
  readonly needs: Needs;
  readonly differences: readonly string[];
  readonly size: ReturnType<typeof sizeOf>;
}

export function lastSynthesis(workspace: Workspace): Synthesis | undefined {
  return parseJson(workspace.read("synthesis.json"));
}

export const inGibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** The app in the workspace's `cdktf.json`. It runs the project's app, and redirects its stacks to the emulated AWS. */
export async function synthesize(workspace: Workspace): Promise<void> {
  const { project, output, settings } = workspace;
  // With --output, cdktn would go on to deploy and to tidy up that folder.
  const wanted = process.env.CDKTF_OUTDIR ?? output;
  if (isForeignOutput(wanted)) {
    throw foreignOutput(wanted);
  }

  const manifest = join(output, "manifest.json");
  rmSync(manifest, { force: true });
  const env = { CDKTF_OUTDIR: output, PWD: project };
  if ((await runAttached(["sh", "-c", workspace.configuration.app], { cwd: project, env })) !== 0) {
    throw new Failure("the app has failed", "correct the error above");
  }
  // The library stops such an app in time, unless the app's command drops the environment.
  if (!existsSync(manifest)) {
    throw new Failure(
      "the app has not written its stacks to the folder in CDKTF_OUTDIR, and may have replaced your real synthesis",
      "synthesize without local run to restore it. Then make the app call synth(), get all variables of its environment, and set no outdir",
    );
  }

  const files = [...new Set(readStacks({ output }, []).map(({ directory }) => join(String(directory), "cdk.tf.json")))];
  // Terraform's errors quote a whole line, so the JSON needs its line breaks.
  const edit = (change: (text: string, stack: string) => Configuration) =>
    files.forEach((file) =>
      writeFileSync(file, JSON.stringify(change(readFileSync(file, "utf8"), basename(join(file, ".."))), undefined, 2)),
    );
  edit((text) => withoutLookups(JSON.parse(text)));

  const stacks = readStacks({ output }, []);
  checkKind(workspace, stacks);
  // The emulator keeps what the platform's stacks need.
  const synthesis = workspace.hasJoined ? undefined : await prepareEmulator(workspace, stacks);

  // Terraform refuses the stacks until this last step.
  const destination = { ...settings, name: workspace.name, directory: workspace.directory, sshKey: workspace.path("ssh-key") };
  edit((text, stack) => redirected(stack, JSON.parse(withOwnChecksums(text, synthesis?.needs.downloads ?? [])), destination));
  if (synthesis !== undefined) {
    workspace.write("synthesis.json", JSON.stringify(synthesis));
  }
}

/** A team's project has no machines, so it needs those of the platform. */
function checkKind({ hasJoined, platform }: Workspace, stacks: readonly Stack[]): void {
  if (hasJoined && stacks.some((stack) => manifestsOf(stack).length > 0)) {
    throw new Failure(
      `a project with machines cannot use the local cluster of ${platform}`,
      `run ${LOCAL} down, and start its own cluster with ${LOCAL} up`,
    );
  }
  if (!hasJoined && teamImportsOf(stacks).length > 0) {
    throw new Failure(
      "a team's project has no machines to boot",
      `run ${LOCAL} up in the platform's project, and then ${LOCAL} join FOLDER here`,
    );
  }
}

async function prepareEmulator(workspace: Workspace, stacks: readonly Stack[]): Promise<Synthesis> {
  const { project, settings } = workspace;
  const engine = await Engine.find(settings.engine);
  const needs = needsOf(stacks, await softwareOf(stacks, project, settings.packages), engine.architecture, settings.image);
  const differences = differencesOf(stacks, needs, settings.image);

  const size = sizeOf(stacks);
  const before = lastSynthesis(workspace);
  const more = size.bytes - (before?.size.bytes ?? 0);
  if (more > engine.freeMemory && !settings.ignoreMemory) {
    throw new Failure(
      `the new machines need about ${inGibibytes(more)} of memory, and only ${inGibibytes(engine.freeMemory)} are free`,
      `use fewer machines ${IF_LOCAL}, or start the cluster with --ignore-memory`,
    );
  }

  if (before !== undefined) {
    differences.filter((each) => !before.differences.includes(each)).forEach(print);
    await new Emulator(workspace).configure(engine, needs);
  }
  return { needs, differences, size };
}

function withOwnChecksums(text: string, downloads: Needs["downloads"]): string {
  return downloads.reduce(
    (all, { checksum, ownChecksum }) => (checksum && ownChecksum ? all.replaceAll(checksum, ownChecksum) : all),
    text,
  );
}
