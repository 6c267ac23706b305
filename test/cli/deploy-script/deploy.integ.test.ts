import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { deploy } from "../../../cli/deploy-script/deploy";
import { libraryGlobals } from "../library-globals";
import { enterProject } from "./project";
import { interceptSignals } from "./signals";

const RETRY = "Correct the cause, and run the same command again.";

afterEach(() => jest.restoreAllMocks());

/** Deploys a stack with shell code in place of cdktn and the library's command. */
async function deployWith(code: string, stack = "prod", cdk: "cdktn" | "cdktf" = "cdktn") {
  const folder = enterProject(stack);
  for (const name of [cdk, "mesos-constructs"]) {
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} $*" >> calls\n${code}\n`, { mode: 0o755 });
  }
  jest.replaceProperty(libraryGlobals.process, "env", { PATH: folder });
  interceptSignals();

  const printed = { stdout: "", stderr: "" };
  for (const stream of ["stdout", "stderr"] as const) {
    jest.spyOn(libraryGlobals.process[stream], "write").mockImplementation((text) => Boolean((printed[stream] += text)));
  }

  const status = await deploy(cdk, ["--auto-approve"]);
  return { status, ...printed, calls: readFileSync(join(folder, "calls"), "utf8").trimEnd().split("\n") };
}

test("synthesizes, creates the secrets, deploys, and prints the result on standard output", async () => {
  const code = `case $1 in
    synth) echo Synthesized ;;
    deploy) echo 'prod  Initializing the backend...'; echo 'Apply complete! Resources: 1 added.' ;;
  esac`;
  expect(await deployWith(code)).toEqual({
    status: 0,
    calls: ["cdktn synth", "mesos-constructs create-secrets prod", "cdktn deploy --skip-synth --auto-approve"],
    stdout: expect.stringMatching(/^Synthesized\nInitializing.*\nApply complete.*\n\nDeployed prod: 1 added\.\nHealth/),
    stderr: "",
  });
});

test("prints the cause of a failed synthesis on standard error", async () => {
  expect(await deployWith("echo 'Error: name is wrong' >&2; echo '    at main.ts:1' >&2; exit 3")).toMatchObject({
    status: 3,
    calls: ["cdktn synth"],
    stderr: `\nNothing was deployed, because the synthesis failed:\n  name is wrong\n${RETRY}\n`,
  });
});

test("does not deploy without the secrets", async () => {
  expect(await deployWith('[ "$1" = synth ] || exit 3')).toMatchObject({
    status: 3,
    calls: ["cdktn synth", "mesos-constructs create-secrets prod"],
    stderr: `\nNothing was deployed, because create-secrets failed; see its output above.\n${RETRY}\n`,
  });
});

test.each([
  ["cdktn", `\ncdktn failed with the exit status 3; see its output above.\n${RETRY}\n`],
  ["cdktf", ""],
] as const)("deploys a stack without secrets with %s, and adds a result only for cdktn", async (cdk, stderr) => {
  expect(await deployWith('[ "$1" = synth ] || exit 3', "apps", cdk)).toMatchObject({
    status: 3,
    calls: [`${cdk} synth`, `${cdk} deploy --skip-synth --auto-approve`],
    stderr,
  });
});
