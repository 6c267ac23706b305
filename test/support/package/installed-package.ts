import { execFile } from "child_process";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { promisify } from "util";
import * as ts from "typescript";

const ROOT = join(__dirname, "../../..");

/** npm installs several hundred megabytes, and jsii builds for a minute. Both take much longer on a busy machine. */
export const TIMEOUT = 15 * 60_000;

/** Runs a command in a folder and returns its output. An error includes stderr. */
export async function run(cwd: string, command: string, ...args: string[]): Promise<string> {
  const { stdout } = await promisify(execFile)(command, args, { cwd, timeout: TIMEOUT, maxBuffer: 2 ** 28 });
  return stdout;
}

/** Commits the project's current files to a new git repository, without the tests. Returns its URL. */
export async function commitProject(repository: string): Promise<string> {
  const files = await run(ROOT, "git", "ls-files", "--cached", "--others", "--exclude-standard", "--", ".", ":!test");
  for (const file of files.trimEnd().split("\n")) {
    if (existsSync(join(ROOT, file))) {
      cpSync(join(ROOT, file), join(repository, file));
    }
  }
  await run(repository, "git", "init", "--quiet");
  await run(repository, "git", "add", "--all");
  await run(
    repository,
    "git",
    "-c",
    "user.name=test",
    "-c",
    "user.email=test@example.com",
    "commit",
    "--quiet",
    "--message=Test",
  );
  return `git+file://${repository}`;
}

/** An app in a separate folder that imports the installed package. */
export class ConsumerApp {
  public constructor(
    public readonly folder: string,
    private readonly code: string,
    manifest = "{}",
  ) {
    mkdirSync(folder);
    // Without this file, npm would install into a parent folder that has one.
    writeFileSync(join(folder, "package.json"), manifest);
    writeFileSync(join(folder, "main.ts"), code);
  }

  public async install(source: string): Promise<void> {
    await run(this.folder, "npm", "install", "--prefer-offline", "--no-audit", "--no-fund", source);
  }

  /** Compiler errors in the app and in the declarations of the package, but not in those of its peer dependencies. */
  public typeErrors(module: ts.ModuleKind): string[] {
    const program = ts.createProgram([join(this.folder, "main.ts")], {
      target: ts.ScriptTarget.ES2022,
      module,
      strict: true,
      noEmit: true,
      types: ["node"],
      typeRoots: [join(ROOT, "node_modules/@types")],
    });
    const files = program.getSourceFiles().filter(({ fileName }) => /\/main\.ts$|\/mesos-constructs\/build\//.test(fileName));
    const errors = [...program.getOptionsDiagnostics(), ...files.flatMap((file) => program.getSemanticDiagnostics(file))];
    return errors.map(({ file, messageText }) => `${file?.fileName}: ${ts.flattenDiagnosticMessageText(messageText, " ")}`);
  }

  /** Runs the app as plain JavaScript and returns the types of its Terraform resources. */
  public async synthesize(module: ts.ModuleKind.CommonJS | ts.ModuleKind.ES2022): Promise<string[]> {
    const file = module === ts.ModuleKind.CommonJS ? "main.cjs" : "main.mjs";
    const compilerOptions = { target: ts.ScriptTarget.ES2022, module };
    const { outputText } = ts.transpileModule(this.code, { compilerOptions });
    // ES modules can't import folders, and the provider has no package exports.
    const script = file === "main.mjs" ? outputText.replace(/(?<=@cdktf\/[^"]*)(?=")/g, "/index.js") : outputText;
    writeFileSync(join(this.folder, file), script);
    await run(this.folder, process.execPath, file);
    return Object.keys(JSON.parse(this.stack).resource);
  }

  /** The JSON of the synthesized stack. */
  public get stack(): string {
    const stacks = join(this.folder, "cdktf.out/stacks");
    const [name] = readdirSync(stacks);
    return readFileSync(join(stacks, name, "cdk.tf.json"), "utf8");
  }
}
