import { spawnSync } from "child_process";
import { copyFileSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { MachineAccess, MesosMasters, NodeGroup, ZooKeeperEnsemble } from "../../../lib";
import { program } from "../../../lib/bundler/program";
import { secretListsIn } from "../../../lib/contracts/secrets/secret-list";
import { SECRETS_PROGRAM, SecretsStepInput } from "../../../lib/contracts/stack/secrets-step";
import libraryPackage from "../../../package.json";
import { newNetwork, Synthesized } from "../../support/cluster";
import { bundledStep } from "../../support/package/bundled-command";
import { Project } from "../../support/projects/project";

const ACCOUNT = "123456789012";

/** It refuses to store the first secret, so a run needs no certificates. */
const AWS = `#!/bin/sh
echo "$*" >> "$HOME/calls"
case "$*" in
  *get-caller-identity*) echo '{"Account": "${ACCOUNT}"}' ;;
  *get-parameters*) echo '{"Parameters": []}' ;;
  *put-parameter*) echo 'An error occurred (AccessDeniedException)' >&2; exit 254 ;;
  *) echo '[]' ;;
esac
`;

let project: Project;
beforeAll(() => {
  project = new Project();
  writeFileSync(join(project.folder, "aws"), AWS);
});
afterAll(() => project.remove());

/** Runs the step as Terraform does, whose provider has reported an account and a region. */
function step({
  provider = {},
  access = undefined as MachineAccess | undefined,
  account = ACCOUNT,
  variables = {},
  isStale = false,
}) {
  const stack = project.synthesize((each) => {
    Object.assign(each.node.findChild("aws"), provider);
    const nodes = new NodeGroup(each, "Nodes", { network: newNetwork(each), size: 1, access });
    new MesosMasters(each, "Masters", { nodes, zooKeeper: new ZooKeeperEnsemble(each, "ZooKeeper", { nodes }) });
  });
  const [list] = secretListsIn(Synthesized.of(stack).json.locals);
  const values = { [list.account]: account, [list.region]: "eu-north-1", "${var.profile}": "chosen" };
  const input: SecretsStepInput = { stack: "mesos", values: isStale ? [] : Object.entries(values) };
  const cwd = join(project.folder, "cdktf.out/stacks/mesos");
  copyFileSync(bundledStep(SECRETS_PROGRAM), join(cwd, SECRETS_PROGRAM));
  writeFileSync(join(project.folder, "calls"), "");
  const env = { ...project.environment, BUNDLE: SECRETS_PROGRAM, SECRETS_INPUT: JSON.stringify(input), ...variables };
  const { status, stderr } = spawnSync("/bin/sh", ["-c", program("terraform/create-secrets.sh")], { cwd, env, encoding: "utf8" });
  return { status, stderr, calls: readFileSync(join(project.folder, "calls"), "utf8").match(/.+/g) ?? [] };
}

test("the package has the program", () => {
  expect(libraryPackage.files).toContain(`build/cli/${SECRETS_PROGRAM}`);
});

const access = () => MachineAccess.systemsManager({ profile: "operator" });

test.each([
  ["the provider's profile", "chosen", { profile: "${var.profile}", region: undefined }],
  ["the profile of access, if the AWS CLI cannot use the provider's keys", "operator", { accessKey: "AKIA", secretKey: "x" }],
])("uses Terraform's region and %s", (_, profile, provider) => {
  const { calls } = step({ provider, access: access(), variables: { AWS_REGION: "us-east-1" } });
  expect(calls).toContainEqual(expect.stringContaining("put-parameter"));
  expect(calls.filter((call) => !call.includes(`--region eu-north-1 --profile ${profile} `))).toEqual([]);
});

test("fails if it may not store a secret", () => {
  expect(step({})).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/cannot create the cluster's secrets: .*put-parameter failed.*; add this permission/),
  });
});

test.each<[string, () => Parameters<typeof step>[0], string]>([
  ["the AWS CLI uses a different account", () => ({ account: "210987654321" }), "but Terraform deploys mesos to 210987654321"],
  ["the stack has changed since the plan", () => ({ isStale: true }), "a synthesis has changed mesos"],
  ["Node.js is missing", () => ({ variables: { PATH: project.folder } }), "Node.js is not in the PATH"],
  ["the AWS CLI is missing", () => ({ variables: { PATH: "/nowhere", JSII_NODE: process.execPath } }), "aws is not in the PATH"],
])("fails before it reads a secret if %s", (_, options, error) => {
  const { status, stderr, calls } = step(options());
  expect([status, stderr, calls.filter((call) => call.startsWith("ssm"))]).toEqual([1, expect.stringContaining(error), []]);
});
