import { readFileSync } from "fs";
import { TerraformStack } from "cdktf";
import { DEFAULT_LOCK_FILE } from "../../../lib/contracts/software/lock-file";
import { addFakeMirror } from "../../fakes/vendors/fake-mirror";
import { pluginLockFor } from "../../fakes/vendors/update-center";
import { savedFile } from "../inputs/user-files";
import { INIT_FILES } from "../projects/init-files";
import { runProject } from "../projects/run-project";
import { TEST_GLOBALS } from "./run";
import { isTest, Snippet } from "./snippets";

/** The readers of these pages have no project from `init`. */
const OTHER_PAGES =
  /^docs\/(reference\/|development\/|(limits\/)?(composing|existing-hosts|moving|python|acceptance|tested)\.md)/;

const IMPORT = /^import \{([^}]*)\} from "(.*)";\n/gm;
const MIRROR = /^new SoftwareMirror\(.*/m;
const CLUSTER = /^const cluster = new MesosCluster\([^]*?^\}\);\n/m;

/** Whether a page, or a snippet with this name, is for the project from `init`. */
export function assumesProject(name: string): boolean {
  return !OTHER_PAGES.test(name) && !name.startsWith("README.md, Compose");
}

/** The project's `main.ts`, after a reader has pasted a snippet into it. */
export function pasted(snippet: Snippet): Snippet {
  return { ...snippet, isProgram: true, code: withMergedImports(mainWith(snippet)) };
}

function mainWith(snippet: Snippet): string {
  const { code } = snippet;
  const main = INIT_FILES["main.ts"];
  if (code.includes("new App(")) {
    return code;
  }
  if (isTest(snippet)) {
    return `${main}import { SynthesizedCluster } from "mesos-constructs";\n${code}`;
  }
  return /^const cluster = /m.test(code)
    ? main.replace(CLUSTER, (cluster) => withOptionsOf(cluster, code))
    : main.replace("app.synth();", (last) => code + last);
}

/** In a sample, `// ...` stands for the options that the reader's cluster already has. */
function withOptionsOf(cluster: string, sample: string): string {
  const options = cluster.slice(cluster.indexOf("{"), cluster.lastIndexOf("}") + 1);
  return sample.replace(/(?<=^const cluster = new MesosCluster\(.*\n) +\/\/ \.\.\.$/m, () => `...${options},`);
}

/** Moves the imports to the top, and keeps each name once. */
function withMergedImports(code: string): string {
  const imports = [...code.matchAll(IMPORT)].flatMap(([, names, module]) =>
    (names.match(/\w+( as \w+)?/g) ?? []).map((name) => `import { ${name} } from "${module}";\n`),
  );
  return [...new Set(imports), code.replace(IMPORT, "")].join("");
}

/** The project's stacks with a snippet, and with the files that its page shows. The caller synthesizes them. */
export function stacksWith(snippet: Snippet): TerraformStack[] {
  const main = pasted(snippet).code.replace("app.synth();", "");
  const stacksOf = (code: string, files = {}) =>
    runProject({ ...INIT_FILES, ...snippet.files, ...files, "main.ts": code }, TEST_GLOBALS).stacks;

  // As for a user, a first synthesis is the input of `lock-plugins` and `mirror`.
  if (main.includes("pluginNames")) {
    return stacksOf(main, { [DEFAULT_LOCK_FILE]: pluginLockFor(stacksOf(main)[0]) });
  }
  if (MIRROR.test(main)) {
    const lockFile = savedFile(DEFAULT_LOCK_FILE, "");
    addFakeMirror(stacksOf(main.replace(MIRROR, ""))[0], lockFile);
    return stacksOf(main, { [DEFAULT_LOCK_FILE]: readFileSync(lockFile, "utf8") });
  }
  return stacksOf(main);
}
