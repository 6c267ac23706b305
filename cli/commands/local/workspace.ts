import { randomBytes } from "node:crypto";
import { once } from "node:events";
import * as fs from "node:fs";
import { AddressInfo, createServer } from "node:net";
import { homedir } from "node:os";
import { delimiter, join, resolve } from "node:path";
import { EARLY_CHECK_VARIABLE } from "../../../lib/contracts/stack/early-check";
import { LOCAL_CONTEXT } from "../../../lib/core/command";
import { parseJson } from "../../../lib/core/parse-json";
import { REHEARSAL_VARIABLE } from "../../../lib/core/rehearsal";
import { shellQuote } from "../../../lib/machine/files/formats";
import { terraformProgram } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { LOCAL } from "../../launcher";
import { readSavedJson } from "../../saved-file";
import { DEFAULT_OUTPUT } from "../../stacks/stacks";
import { startFailure } from "../../subprocess/subprocess";
import { digestOf, EMULATOR } from "./images";

/** The region of stacks that set none. */
export const REGION = process.env.AWS_REGION ?? process.env.AWS_DEFAULT_REGION ?? "eu-west-1";

/** What `up` has chosen for a local cluster. */
export interface Settings {
  readonly engine: string;
  readonly port: number;
  readonly token: string;
  readonly region: string;
  readonly packages?: string;
  readonly image?: string;
  readonly ignoreMemory?: boolean;
}

/** Variables that could select a real account, a real state, or a different app. */
const FOREIGN = /^(AWS_|TF_(CLI_ARGS|DATA_DIR|WORKSPACE|CLOUD_)|CDKTF_(APP|OUTPUT|OUTDIR)$)/;

const nameOf = (project: string) => `mesos-constructs-${digestOf(project)}`;

const inCache = (name: string) => resolve(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "mesos-constructs", name);

/**
 * The files of a project's local cluster, outside the project. Commands run in a folder that links to all files of the project, but has a
 * separate `cdktf.json`, output, and state.
 */
export class Workspace {
  /** The project that has the machines. It differs from `project` after `local join`. */
  public readonly platform: string;
  /** Also the name of the container. */
  public readonly name: string;
  public readonly folder: string;
  public readonly directory: string;
  public readonly output: string;

  /** The place of this project's files in `folder`. So the state of a team ends with the cluster that it describes. */
  private readonly own: string;

  public constructor(public readonly project = process.env.EMULATOR_PROJECT ?? fs.realpathSync(".")) {
    this.platform = fs.existsSync(this.joinedFile) ? fs.readFileSync(this.joinedFile, "utf8") : project;
    this.name = nameOf(this.platform);
    this.folder = inCache(this.name);
    this.own = this.hasJoined ? nameOf(project) : ".";
    this.directory = this.path(join(this.own, "project"));
    this.output = join(this.directory, DEFAULT_OUTPUT);
  }

  public get hasJoined(): boolean {
    return this.platform !== this.project;
  }

  /** Makes later commands in this project use the local cluster of a different one. */
  public join({ project }: Workspace): void {
    fs.writeFileSync(this.joinedFile, project);
  }

  public leave(): void {
    fs.rmSync(this.joinedFile);
  }

  public path(name: string): string {
    return join(this.folder, name);
  }

  /** Empty if the file does not exist. */
  public read(name: string): string {
    return fs.existsSync(this.path(name)) ? fs.readFileSync(this.path(name), "utf8") : "";
  }

  /** Running commands can read the file, so it changes in one step. */
  public write(name: string, text: string, mode = 0o600): void {
    fs.writeFileSync(this.path(`${name}.${process.pid}`), text, { mode });
    fs.renameSync(this.path(`${name}.${process.pid}`), this.path(name));
  }

  public get savedSettings(): Settings | undefined {
    return parseJson(this.read("settings.json"));
  }

  public get settings(): Settings {
    const saved = this.savedSettings;
    if (saved === undefined) {
      const fix = this.hasJoined ? `run ${LOCAL} up there` : `run the command in your project's folder, after ${LOCAL} up`;
      throw new Failure(`${this.platform} has no local cluster`, fix);
    }
    return saved;
  }

  /** The project's `cdktf.json`. */
  public get configuration(): { readonly app: string; readonly context?: object } {
    const file = join(this.project, "cdktf.json");
    const json = readSavedJson<{ app: string } | null>(file);
    if (typeof json?.app !== "string") {
      throw new Failure(`${file} must exist, and be JSON with an app`, "run the command in the folder of your project");
    }
    return json;
  }

  public async create(chosen: Omit<Settings, "port" | "token" | "region">): Promise<void> {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    server.close();
    this.createFolders();
    this.write("settings.json", JSON.stringify({ ...chosen, port, region: REGION, token: randomBytes(24).toString("hex") }));
  }

  public remove(): void {
    fs.rmSync(this.folder, { recursive: true, force: true, maxRetries: 5 });
  }

  /** Updates the links and the programs. Returns the options with which Terraform, aws, and ssh reach only the emulated AWS. */
  public prepare(): { readonly cwd: string; readonly env: NodeJS.ProcessEnv } {
    const { engine, port, token, region } = this.settings;
    this.createFolders();
    this.linkProject();
    this.writePrograms();
    const env = {
      ...Object.fromEntries(Object.keys(process.env).flatMap((name) => (FOREIGN.test(name) ? [[name, undefined]] : []))),
      AWS_ENDPOINT_URL: `http://127.0.0.1:${port}`,
      AWS_ACCESS_KEY_ID: "AKIA0000123456789012",
      AWS_SECRET_ACCESS_KEY: "emulated",
      AWS_SESSION_TOKEN: token,
      AWS_REGION: region,
      AWS_CONFIG_FILE: "/dev/null",
      AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
      AWS_EC2_METADATA_DISABLED: "true",
      // If the emulator lacks a call, fail quickly instead of trying 25 times.
      AWS_MAX_ATTEMPTS: "3",
      PATH: [this.path(this.programs), this.userPath].join(delimiter),
      PWD: this.directory,
      // A new folder has no lock file, without which Terraform would download its providers again.
      TF_PLUGIN_CACHE_MAY_BREAK_DEPENDENCY_LOCK_FILE: "true",
      TERRAFORM_BINARY_NAME: "terraform",
      [REHEARSAL_VARIABLE]: this.output,
      // Nothing is billed here, and only the gateway knows the files of --packages.
      [EARLY_CHECK_VARIABLE]: "off",
      EMULATOR_ENGINE: engine,
      EMULATOR_FOLDER: this.folder,
      EMULATOR_NAME: this.name,
      EMULATOR_PATH: this.userPath,
      EMULATOR_PROJECT: this.project,
      EMULATOR_TERRAFORM: process.env.EMULATOR_TERRAFORM ?? this.find(terraformProgram()),
      EMULATOR_TOKEN: token,
    };
    if (env.EMULATOR_TERRAFORM === undefined) {
      throw startFailure(terraformProgram(), { code: "ENOENT" });
    }
    return { cwd: this.directory, env };
  }

  /** The path of one of the user's programs. */
  public find(program: string): string | undefined {
    const folders = program.includes("/") ? ["."] : this.userPath.split(delimiter);
    return folders.map((folder) => resolve(folder, program)).find((file) => fs.existsSync(file) && fs.statSync(file).isFile());
  }

  private get joinedFile(): string {
    return inCache(`${nameOf(this.project)}.joined`);
  }

  /** Each project can have a different version of the command. */
  private get programs(): string {
    return join(this.own, "bin");
  }

  private get userPath(): string {
    return process.env.EMULATOR_PATH ?? [join(this.project, "node_modules/.bin"), process.env.PATH].join(delimiter);
  }

  private createFolders(): void {
    [this.directory, this.path(this.programs)].forEach((each) => fs.mkdirSync(each, { recursive: true, mode: 0o700 }));
  }

  private linkProject(): void {
    const { configuration } = this;
    const present = new Set([...fs.readdirSync(this.directory), "cdktf.json", DEFAULT_OUTPUT, ".git"]);
    for (const name of fs.readdirSync(this.project).filter((each) => !present.has(each) && !each.includes(".tfstate"))) {
      fs.symlinkSync(join(this.project, name), join(this.directory, name));
    }
    // eslint-disable-next-line no-restricted-syntax -- cdktn runs this, not the user
    const own = { app: "mesos-constructs local synthesize", output: undefined, sendCrashReports: "false" };
    const context = { ...configuration.context, [LOCAL_CONTEXT]: true };
    this.write(join(this.own, "project/cdktf.json"), JSON.stringify({ projectId: this.name, ...configuration, ...own, context }));
  }

  private writePrograms(): void {
    const script = (...words: string[]) => `#!/bin/sh\nexec ${words.map(shellQuote).join(" ")} "$@"\n`;
    const programs = {
      "mesos-constructs": script(process.execPath, ...process.execArgv, process.argv[1]),
      aws: script(process.execPath, join(EMULATOR, "bin/aws.js")),
      tunnel: script(process.execPath, join(EMULATOR, "bin/tunnel.js")),
      ssh: script("sh", join(EMULATOR, "bin/ssh")),
      scp: script(this.find("scp") ?? "/usr/bin/scp", "-S", this.path(join(this.programs, "ssh"))),
      sftp: script(this.find("sftp") ?? "/usr/bin/sftp", "-S", this.path(join(this.programs, "ssh"))),
      terraform: script("sh", join(EMULATOR, "bin/terraform")),
      tofu: script("sh", join(EMULATOR, "bin/terraform")),
      // The commands only check that it exists.
      "session-manager-plugin": "#!/bin/sh\n",
    };
    Object.entries(programs).forEach(([name, text]) => this.write(join(this.programs, name), text, 0o700));
  }
}
