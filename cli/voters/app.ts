import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { Stages, STAGES_CONTEXT } from "../../lib/contracts/voters/stages";
import { resourcesIn, State } from "../cluster/state";
import { Failure } from "../failure";
import { readSavedJson } from "../saved-file";
import { manifestsOf } from "../stacks/manifests";
import { readStacks, Stack, StackOptions } from "../stacks/stacks";
import { tryProcess } from "../subprocess/subprocess";
import { namedIfSlow } from "../terminal/progress";

/** The name of a stack, without the alias of its provider. */
export function stackNameOf({ directory = "" }: Stack): string {
  return basename(directory);
}

/** Whether a state has any of the stack's fixed machines. */
export function hasMachines(stack: Stack, state: State): boolean {
  const deployed = resourcesIn(state);
  return manifestsOf(stack).some(({ resources }) => resources.some((address) => deployed.has(address)));
}

/** The user's program. `reconfigure` synthesizes it once for each stage. */
export class App {
  private readonly configuration: { readonly app: string; readonly context?: object };

  public constructor(public readonly options: StackOptions) {
    const json = readSavedJson<App["configuration"] | null>("cdktf.json");
    if (typeof json?.app !== "string") {
      throw new Failure("cdktf.json must exist, and be JSON with an app", "run the command in the folder of your project");
    }
    this.configuration = json;
  }

  /** Writes the stacks to the usual folder, so that the other commands see the same machines. Returns all of them. */
  public async synthesize(stages?: Stages): Promise<Stack[]> {
    const { app, context } = this.configuration;
    const env = {
      CDKTF_OUTDIR: this.options.output,
      CDKTF_CONTEXT_JSON: JSON.stringify({ ...context, [STAGES_CONTEXT]: stages }),
    };
    const { status, stderr } = await namedIfSlow("the synthesis of your app", () => tryProcess("sh", () => ["-c", app], { env }));
    const stagedGroups = Object.entries(stages?.groups ?? {});
    if (status !== 0) {
      const hostnames = stagedGroups.flatMap(([, stage]) => stage.machines).join(", ");
      const error = /^\w*Error: [^]*?(?=\n +at |$(?![^]))/m.exec(stderr)?.[0] ?? stderr.slice(-2000);
      throw new Failure(
        `the app fails${hostnames && ` for the step with ${hostnames}`}: ${error.trim()}`,
        hostnames ? "make it work with these machines too" : "correct it",
      );
    }
    const stacks = readStacks({ output: this.options.output }, []);
    const manifests = stacks.flatMap(manifestsOf);
    for (const [path, { machines }] of stagedGroups) {
      const found = manifests.find((manifest) => manifest.path === path)?.operations.machines.map(({ hostname }) => hostname);
      if (!isDeepStrictEqual(found, machines)) {
        throw new Failure(`the app ignores the machines of a step for ${path}`, "pass the variable CDKTF_CONTEXT_JSON on to it");
      }
    }
    return stacks;
  }
}
