const { execFileSync } = require("node:child_process");
const { copyFileSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");
const { devDependencies } = require("../../package.json");
const { timedProcess } = require("../measure");

const COMMAND = join(__dirname, "../../build/cli/main.js");

/** An installed project whose program has `cmd: "exec ..."`. */
class Project {
  /** @type {(cwd: string, env: NodeJS.ProcessEnv) => Project} */
  static fromInit(cwd, env) {
    mkdirSync(cwd);
    execFileSync(process.execPath, [COMMAND, "init", "--region", "eu-west-1"], { cwd, stdio: "pipe" });
    return new Project(cwd, env);
  }

  /** @type {(cwd: string, env: NodeJS.ProcessEnv) => Project} It has the tools of the CDK's template: ts-node and ts-jest. */
  static plain(cwd, env) {
    const shared = ["@cdktf/provider-aws", "@cdktf/provider-null", "@types/jest", "@types/node", "cdktf", "cdktn-cli", "jest"];
    const dependencies = {
      ...Object.fromEntries(shared.map((name) => [name, devDependencies[name]])),
      ...{ "ts-jest": "^29", "ts-node": "^10", typescript: "^5" },
    };
    const files = {
      "package.json": { private: true, scripts: { test: "jest", deploy: "cdktn deploy" }, dependencies },
      "cdktf.json": { language: "typescript", app: "npx ts-node main.ts", projectId: "plain", sendCrashReports: "false" },
      "tsconfig.json": { compilerOptions: { target: "es2022", module: "commonjs", strict: true, skipLibCheck: true } },
      "jest.config.json": { preset: "ts-jest" },
    };
    const test = `import { Testing } from "cdktf";
import { stack } from "./main";
test("the stack", () => expect(Testing.synth(stack)).toMatchSnapshot());
`;

    mkdirSync(cwd);
    Object.entries(files).forEach(([name, json]) => writeFileSync(join(cwd, name), JSON.stringify(json)));
    writeFileSync(join(cwd, "main.test.ts"), test);
    copyFileSync(join(__dirname, "plain-main.ts"), join(cwd, "main.ts"));
    execFileSync("npm", ["install"], { cwd, stdio: "pipe" });
    return new Project(cwd, env);
  }

  releases = 0;

  /**
   * @param {string} cwd
   * @param {NodeJS.ProcessEnv} env
   */
  constructor(cwd, env) {
    this.cwd = cwd;
    this.env = env;
  }

  /** @type {(text: string, replacement: string) => void} */
  edit(text, replacement) {
    const file = join(this.cwd, "main.ts");
    writeFileSync(file, readFileSync(file, "utf8").replace(text, replacement));
  }

  /** Changes the application's definition, as a new tag does, and returns the processor times of both commands. */
  release() {
    this.edit(/(cmd: ['"]exec )(env TAG=\d+ )?/, `$1env TAG=${++this.releases} `);
    return { test: this.npm("test", "--", "--updateSnapshot").time, deployment: this.deploy() };
  }

  deploy() {
    // The providers come from a mirror, and cdktn would ask the registry for their checksums.
    const { output, time } = this.npm("run", "deploy", "--", "--auto-approve", "--skip-provider-lock");
    if (!/Resources: [1-9]\d* added/.test(output)) {
      throw new Error(`the deployment has released nothing:\n${output.slice(-4000)}`);
    }
    return time;
  }

  get stateBytes() {
    return statSync(globSync(join(this.cwd, "terraform.*.tfstate"))[0]).size;
  }

  /** @param {string[]} args */
  npm(...args) {
    return timedProcess(["npm", ...args], { cwd: this.cwd, env: this.env, stdio: "pipe" });
  }
}

module.exports = { Project };
