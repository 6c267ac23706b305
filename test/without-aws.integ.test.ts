import { exec, execFile, execFileSync, execSync, spawn, spawnSync } from "child_process";
import { text } from "stream/consumers";
import { promisify } from "util";
import { libraryGlobals } from "./cli/library-globals";

// These tests only read environments, so they contact nothing if the guard is broken.

const { PATH } = process.env;

const DEFAULTS = {
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
  BOTO_CONFIG: "/dev/null",
  AWS_EC2_METADATA_SERVICE_ENDPOINT: "http://127.0.0.1:1",
};
const GUARDED = { ...DEFAULTS, AWS_EC2_METADATA_DISABLED: "true" };

/** The variables for AWS in the output of `env`. */
function awsVariables(printed: string | Buffer): Record<string, string> {
  const matches = [...String(printed).matchAll(/^((?:AWS|BOTO)_\w+)=(.*)$/gm)];
  return Object.fromEntries(matches.map(([, name, value]) => [name, value]));
}

test("guards the environments of a test file and of the library", () => {
  for (const env of [process.env, libraryGlobals.process.env]) {
    expect(Object.keys(DEFAULTS).map((name) => env[name])).toEqual(Object.values(DEFAULTS));
  }
});

test("drops a contributor's keys, profile, files, and endpoints, and keeps the settings for downloads", () => {
  const decoys = [
    "AWS_ACCESS_KEY_ID",
    "AWS_PROFILE",
    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
    "AWS_WEB_IDENTITY_TOKEN_FILE",
    "AWS_ENDPOINT_URL",
    "HTTPS_PROXY",
    ...Object.keys(GUARDED),
  ];
  const script = 'require(process.argv[1]).hideRealAws(); child_process.spawnSync("env", { stdio: "inherit" })';
  const printed = execFileSync(process.execPath, ["-e", script, require.resolve("../scripts/test-runner/without-aws")], {
    env: { PATH, ...Object.fromEntries(decoys.map((name) => [name, "decoy"])) },
  });
  expect(awsVariables(printed)).toEqual(GUARDED);
  expect(String(printed)).toContain("HTTPS_PROXY=decoy\n");
});

describe.each<[string, (env?: NodeJS.ProcessEnv) => Promise<string | Buffer>]>([
  ["spawn", (env) => text(spawn("env", { env }).stdout)],
  ["exec", async (env) => (await promisify(exec)("env", { env })).stdout],
  ["execFile", async (env) => (await promisify(execFile)("env", [], { env })).stdout],
  ["spawnSync", async (env) => spawnSync("sh", ["-c", "env"], env && { env }).stdout],
  ["execSync", async (env) => execSync("env", env && { env })],
  ["execFileSync", async (env) => execFileSync("env", undefined, env && { env })],
])("a program from %s", (_, printEnvironment) => {
  test("is guarded with an inherited, a small, or an unset environment", async () => {
    for (const env of [undefined, { PATH }, { ...process.env, AWS_EC2_METADATA_SERVICE_ENDPOINT: undefined }]) {
      expect(awsVariables(await printEnvironment(env))).toEqual(GUARDED);
    }
  });

  test("keeps a test's fakes, and may ask its metadata service", async () => {
    const fakes = {
      AWS_ACCESS_KEY_ID: "fake",
      AWS_CONFIG_FILE: "/fake",
      AWS_EC2_METADATA_SERVICE_ENDPOINT: "http://127.0.0.1:2",
    };
    const printed = await printEnvironment({ ...process.env, ...fakes, LINES_OF_TEXT: "a=b\nc" });
    expect(awsVariables(printed)).toEqual({ ...DEFAULTS, ...fakes });
    expect(String(printed)).toContain("LINES_OF_TEXT=a=b\nc\n");
  });
});
