import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { PROJECT } from "../../../scripts/embedded-aws/folders";
import { StackJson } from "../terraform/replacements";
import { Release, RELEASED } from "./releases";

type Stacks = Record<string, StackJson>;

/** One process for several examples, because loading the library takes longer than most of them. */
const SYNTHESIZE = `for (const example of process.argv.slice(1)) {
  process.env.CDKTF_OUTDIR = "out-" + example;
  require("./examples/" + example + "/main.ts");
}`;

/** Many examples are the same in several releases. The key is the text of an example's files. */
const synthesized = new Map<string, Stacks>();

/**
 * The stacks that today's library synthesizes from the examples of a release, after its upgrade steps, by `example/stack`.
 *
 * @param only the name of one example
 */
export function upgradedStacks({ commit, files }: Pick<Release, "commit" | "files">, only?: string): Stacks {
  const folder = mkdtempSync(join(tmpdir(), "released-"));
  try {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text);
    }
    const steps = join(RELEASED, `${commit}.patch`);
    if (existsSync(steps)) {
      execFileSync("git", ["apply", steps], { cwd: folder, env: { ...process.env, GIT_CEILING_DIRECTORIES: dirname(folder) } });
    }
    return synthesizeOnce(folder, Object.keys(files), only === undefined ? readdirSync(join(folder, "examples")) : [only]);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function synthesizeOnce(folder: string, paths: readonly string[], examples: readonly string[]): Stacks {
  const keyOf = (example: string) =>
    paths
      .filter((path) => path.startsWith(`examples/${example}/`))
      .sort()
      .map((path) => `${path}\n${readFileSync(join(folder, path), "utf8")}`)
      .join("\n");

  const missing = examples.filter((example) => !synthesized.has(keyOf(example)));
  if (missing.length > 0) {
    symlinkSync(join(PROJECT, "lib"), join(folder, "lib"));
    synthesizeExamples(folder, missing).forEach((stacks, index) => synthesized.set(keyOf(missing[index]), stacks));
  }
  return Object.assign({}, ...examples.map((example) => synthesized.get(keyOf(example))));
}

/**
 * The stacks of each example, by `example/stack`.
 *
 * @param folder has the folders `examples` and `lib`
 */
export function synthesizeExamples(folder: string, examples: readonly string[]): Stacks[] {
  symlinkSync(join(PROJECT, "node_modules"), join(folder, "node_modules"));
  const preloads = ["require-typescript.js", "without-stack-traces.js"].flatMap((name) => [
    "--require",
    join(PROJECT, "scripts/test-runner", name),
  ]);
  execFileSync(process.execPath, [...preloads, "--eval", SYNTHESIZE, ...examples], {
    cwd: folder,
    env: process.env,
    stdio: "pipe",
  });

  return examples.map((example) => {
    const stacks = join(folder, `out-${example}/stacks`);
    const read = (name: string) => JSON.parse(readFileSync(join(stacks, name, "cdk.tf.json"), "utf8"));
    return Object.fromEntries(readdirSync(stacks).map((name) => [`${example}/${name}`, read(name)]));
  });
}
