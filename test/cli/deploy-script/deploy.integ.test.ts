import { readFileSync, renameSync, writeFileSync } from "fs";
import { join } from "path";
import { deploy } from "../../../cli/deploy-script/deploy";
import { NodeGroup } from "../../../lib";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { newNetwork, newStack, Synthesized } from "../../support/cluster";
import { libraryGlobals } from "../library-globals";
import { enterProject } from "./project";
import { interceptSignals } from "./signals";

const RETRY = "Correct the cause, and run the same command again.";

interface Run {
  readonly stacks?: string[];
  readonly cdk?: "cdktn" | "cdktf";
  readonly args?: string[];
  readonly env?: object;
  readonly prepare?: (folder: string) => void;
}

afterEach(() => jest.restoreAllMocks());

/** Deploys a stack with shell code in place of cdktn and the library's command. */
async function deployWith(code: string, { stacks = ["prod"], cdk = "cdktn", args = ["--auto-approve"], env, prepare }: Run = {}) {
  const folder = enterProject(...stacks);
  prepare?.(folder);
  for (const name of [cdk, "mesos-constructs"]) {
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} $*" >> calls\n${code}\n`, { mode: 0o755 });
  }
  jest.replaceProperty(libraryGlobals.process, "env", { PATH: folder, ...env });
  interceptSignals();

  const printed = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const) {
    jest.spyOn(libraryGlobals.process[stream], "write").mockImplementation((text) => Boolean((printed[stream] += text)));
  }

  const status = await deploy(cdk, args);
  return { status, ...printed, calls: readFileSync(join(folder, "calls"), "utf8").trimEnd().split("\n") };
}

test("synthesizes, deploys, and prints the result on standard output", async () => {
  const code = `case $1 in
    synth) echo Synthesized ;;
    deploy) echo 'prod  Initializing the backend...'; echo 'Apply complete! Resources: 1 added.' ;;
  esac`;
  expect(await deployWith(code)).toEqual({
    status: 0,
    calls: ["cdktn synth", "cdktn deploy --skip-synth --auto-approve"],
    stdout: expect.stringMatching(/^Synthesized\nInitializing.*\nApply complete.*\n\nDeployed prod: 1 added\.\nHealth/),
    stderr: "",
  });
});

describe("a stack with dependencies", () => {
  const DEPENDENCIES: Record<string, string[]> = { staging: ["shared"], shared: ["base"], prod: ["shared"], apps: ["prod"] };
  const stacks = ["base", "shared", "staging", "prod", "apps"];
  const prepare = (folder: string) => {
    const write = (file: string, json: object) => writeFileSync(join(folder, "cdktf.out", file), JSON.stringify(json));
    const prod = newStack("prod");
    new NodeGroup(prod, "Nodes", { network: newNetwork(prod), size: 1 });
    write("prod/cdk.tf.json", Synthesized.of(prod).json);
    ["base", "shared"].forEach((name) => write(`${name}/cdk.tf.json`, {}));
    const entries = stacks.map((name) => [name, { workingDirectory: name, dependencies: DEPENDENCIES[name] }]);
    write("manifest.json", { stacks: Object.fromEntries(entries) });
  };
  const deployOf = (args: string, cdk?: Run["cdk"]) => deployWith("", { stacks, prepare, cdk, args: args.split(" ") });

  test.each(["cdktn", "cdktf"] as const)("gets its shared stacks with %s", async (cdk) => {
    expect(await deployOf("staging --auto-approve", cdk)).toMatchObject({
      calls: [`${cdk} synth`, `${cdk} deploy --skip-synth base shared staging --auto-approve`],
      stdout: expect.stringContaining("The deployment includes these dependencies: base, shared\n"),
    });
  });

  test.each(["apps --ignore-missing-stack-dependencies", "apps prod base shared", "*"])("adds nothing to %s", async (args) => {
    expect((await deployOf(args)).calls.at(-1)).toBe(`cdktn deploy --skip-synth ${args}`);
  });

  test.each<[string, object]>([
    ["staging --ignoreMissingStackDependencies", {}],
    ["staging", { CDKTF_IGNORE_MISSING_STACK_DEPENDENCIES: "true" }],
  ])("adds nothing to %s with the variables %j", async (args, env) => {
    const { calls } = await deployWith("", { stacks, prepare, env, args: args.split(" ") });
    expect(calls.at(-1)).toBe(`cdktn deploy --skip-synth ${args}`);
  });

  test.each([
    ["of a team", { locals: { team: { mesosConstructsTeam: { clusterName: "prod", teamName: "search" } } } }],
    ["for an imported cluster", { resource: { null_resource: { web: { triggers: { [DESCRIPTION_KEY]: "{}" } } } } }],
  ])("never adds a stack with applications %s", async (_, json) => {
    const withApplications = (folder: string) => {
      prepare(folder);
      writeFileSync(join(folder, "cdktf.out/base/cdk.tf.json"), JSON.stringify(json));
    };
    await expect(deployWith("", { stacks, prepare: withApplications, args: ["staging"] })).rejects.toThrow(
      "nothing was deployed, because shared depends on base, which changes a running cluster; name base too",
    );
  });

  test.each(["apps", "apps --ignore-missing-stack-dependencies false"])(
    "never adds a stack with machines to %s",
    async (args) => {
      await expect(deployOf(args)).rejects.toThrow(
        "nothing was deployed, because apps depends on prod, which has machines; " +
          "name prod too, or add --ignore-missing-stack-dependencies if it is up to date",
      );
    },
  );
});

test("does not advise a team to run status", async () => {
  const locals = { team: { mesosConstructsTeam: { clusterName: "prod", teamName: "search" } } };
  const prepare = (folder: string) => writeFileSync(join(folder, "cdktf.out/apps/cdk.tf.json"), JSON.stringify({ locals }));
  const code = "echo 'apps  Initializing the backend...'; echo 'Apply complete! Resources: 1 added.'";

  const { stdout } = await deployWith(code, { stacks: ["apps"], prepare });
  expect(stdout).toMatch(/\nDeployed apps: 1 added\.\nAll outputs: .*\n$/);
});

test("prints the cause of a failed synthesis on standard error", async () => {
  expect(await deployWith("echo 'Error: name is wrong' >&2; echo '    at main.ts:1' >&2; exit 3")).toMatchObject({
    status: 3,
    calls: ["cdktn synth"],
    stderr: `\nNothing was deployed, because the synthesis failed:\n  name is wrong\n${RETRY}\n`,
  });
});

test.each([
  ["cdktn", `\nThe deployment of apps did not finish.\ncdktn failed with the exit status 3; see its output above.\n${RETRY}\n`],
  ["cdktf", ""],
] as const)("deploys with %s, and adds a result only for cdktn", async (cdk, stderr) => {
  expect(await deployWith('[ "$1" = synth ] || exit 3', { stacks: ["apps"], cdk })).toMatchObject({
    status: 3,
    calls: [`${cdk} synth`, `${cdk} deploy --skip-synth --auto-approve`],
    stderr,
  });
});

describe("exits with 1", () => {
  const DEPLOYED = "echo 'prod  Apply complete! Resources: 1 added.'";

  test.each([
    ["was not approved", "echo 'apps  Do you want to perform these actions?'", "The plan of apps was not approved"],
    ["has never started", "true", "The deployment of apps did not finish"],
  ])("if one of the named stacks %s", async (_, code, text) => {
    const run = { stacks: ["prod", "apps"], args: ["*"] };
    expect(await deployWith(`[ "$1" = deploy ] || exit 0; ${DEPLOYED}; ${code}`, run)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(`Deployed prod: 1 added.\n${text}`),
    });
  });

  test.each([[[]], [["--outputs-file=own.json"]]])("if cdktf has skipped a stack, with the arguments %j", async (args) => {
    const stacks = ["prod", "web"];
    const prepare = (folder: string) =>
      stacks.forEach((name) => writeFileSync(join(folder, "cdktf.out", name, "cdk.tf.json"), '{"output": {"url": {}}}'));
    const code = `[ "$1" = deploy ] || exit 0; echo '{"prod": {}}' > "\${3#--outputs-file=}"`;
    expect(await deployWith(code, { stacks, cdk: "cdktf", args: [...args, "*"], prepare })).toMatchObject({
      status: 1,
      stderr: "\nThe plan of web was not approved, so it was not applied.\n",
    });
  });
});

test.each<[string, object, string | undefined, string]>([
  ["--output dist", { CDKTF_OUTPUT: "other" }, "other", " --output=dist"],
  ["--output=dist --app=other", {}, undefined, " --app=other --output=dist"],
  ["-o dist -a other", {}, undefined, " --app=other --output=dist"],
  ["-o=dist -a=other", {}, undefined, " --app=other --output=dist"],
  ["prod", { CDKTF_OUTPUT: "dist" }, "other", ""],
  ["prod", {}, "dist", ""],
])("with %s, %j, and the configured folder %s, all steps use one app and one folder", async (args, env, output, ofSynth) => {
  const prepare = (folder: string) => {
    renameSync(join(folder, "cdktf.out"), join(folder, "dist"));
    writeFileSync(join(folder, "cdktf.json"), JSON.stringify({ output }));
  };
  expect((await deployWith("true", { args: args.split(" "), env, prepare })).calls).toEqual([
    `cdktn synth${ofSynth}`,
    `cdktn deploy --skip-synth ${args}`,
  ]);
});
