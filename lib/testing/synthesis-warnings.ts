import { ConfigurationError } from "../core/errors";
import { parseJson } from "../core/parse-json";
import { WARNING } from "../core/warnings";

interface Annotation {
  readonly constructPath: string;
  readonly level: string;
  readonly message: string;
}

/** The file `manifest.json` of a synthesis. The JSON of a stack has no warnings. */
interface AppManifest {
  readonly stacks: Readonly<Partial<Record<string, { readonly annotations: readonly Annotation[] }>>>;
}

/** Whether a string is the content of `manifest.json`. */
export function isAppManifest(text: string): boolean {
  // The search saves parsing most stacks twice.
  return /"synthesizedStackPath"/.test(text) && "stacks" in Object(parseJson(text));
}

/** The warnings of some stacks, each as `[construct path] message`. */
export function warningsIn(manifestTexts: readonly string[], stackNames: readonly string[]): string[] {
  const manifests = manifestTexts.map((text) => JSON.parse(text) as AppManifest);
  const warnings = stackNames
    .flatMap((name) => annotationsOf(name, manifests))
    .filter(({ level }) => level === WARNING)
    .map(({ constructPath, message }) => `[${constructPath}] ${message}`);

  // An aspect repeats its warning at each synthesis.
  return [...new Set(warnings)].sort();
}

function annotationsOf(stackName: string, manifests: readonly AppManifest[]): Annotation[] {
  const entries = manifests.flatMap(({ stacks }) => stacks[stackName] ?? []);
  if (entries.length === 0) {
    throw new ConfigurationError("SynthesizedCluster", {
      what: `warnings requires a manifest that lists ${stackName}`,
      fix: "also pass the content of cdktf.out/manifest.json to fromJson()",
    });
  }

  return entries.flatMap(({ annotations }) => annotations);
}
