// The emulated AWS is written in TypeScript.
require("tsx/cjs");
const { execFileSync } = require("node:child_process");
const { mkdtempSync, rmSync, writeFileSync } = require("node:fs");
const { tmpdir } = require("node:os");
const { join } = require("node:path");
const { EmbeddedAws } = require("../../scripts/embedded-aws/embedded-aws");
const { terraformEnvironment } = require("../../scripts/embedded-aws/terraform-environment");
const { timedProcess } = require("../measure");

/** With a local state, an apply writes the whole file again after each resource, which takes most of an hour for 300 hosts. */
const STATE = { bucket: "state", key: "state", use_path_style: true };

/** A synthesized stack with its own folder, and its own empty AWS. */
class EmulatedStack {
  /**
   * @template Result
   * @param {{ terraform: object }} json
   * @param {(stack: EmulatedStack) => Result | Promise<Result>} use
   */
  static async with(json, use) {
    const aws = await EmbeddedAws.start();
    const cwd = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
    try {
      await createBucket(aws, STATE.bucket);
      return await use(new EmulatedStack(json, cwd, aws.environment(terraformEnvironment())));
    } finally {
      await aws.stop();
      rmSync(cwd, { recursive: true });
    }
  }

  isDeployed = false;

  /**
   * @param {{ terraform: object }} json
   * @param {string} cwd
   * @param {NodeJS.ProcessEnv} env
   */
  constructor(json, cwd, env) {
    this.json = { ...json, terraform: { ...json.terraform, backend: { s3: STATE } } };
    this.cwd = cwd;
    this.env = env;
    this.write();
    this.run("init");
  }

  /** No machine exists that could run a provisioner. */
  deploy() {
    this.write((key, value) => (key === "provisioner" ? undefined : value));
    this.run("apply", "-auto-approve", "-parallelism=100");
    this.write();
    this.isDeployed = true;
  }

  /**
   * Returns the processor time of a plan with its providers, in milliseconds.
   *
   * @param {string[]} wrapper the command that runs Terraform
   */
  plan(wrapper = []) {
    const { cwd, env } = this;
    const { output, time } = timedProcess([...wrapper, env.TERRAFORM_BINARY_NAME, "plan", "-no-color"], { cwd, env });
    const summary = /^(Plan: .*|No changes\.)/m.exec(output)?.[0];
    if ((summary === "No changes.") !== this.isDeployed) {
      throw new Error(`the plan has an unexpected result:\n${output.slice(-4000)}`);
    }
    return time;
  }

  /** @param {(key: string, value: unknown) => unknown} [replacer] */
  write(replacer) {
    writeFileSync(join(this.cwd, "cdk.tf.json"), JSON.stringify(this.json, replacer));
  }

  /** @param {string[]} args */
  run(...args) {
    const { cwd, env } = this;
    execFileSync(env.TERRAFORM_BINARY_NAME, args, { cwd, env, stdio: ["ignore", "ignore", "inherit"] });
  }
}

/** The emulated AWS identifies the account by the key, and checks no signature. */
async function createBucket({ endpoint, accessKeyId }, name) {
  const authorization = `AWS4-HMAC-SHA256 Credential=${accessKeyId}/20200101/us-east-1/s3/aws4_request`;
  const { ok, status } = await fetch(`${endpoint}/${name}`, { method: "PUT", headers: { authorization } });
  if (!ok) {
    throw new Error(`the emulated AWS has answered ${status} to the creation of the bucket ${name}`);
  }
}

module.exports = { EmulatedStack };
