import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { awsOf, checkedLocation } from "../../cli/aws/account";
import { AwsCli, fixFor } from "../../cli/aws/aws-cli";
import { callAws, Located } from "../../cli/aws/instances";
import { Provider, Stack } from "../../cli/stacks/stacks";
import { outputOf } from "../../cli/subprocess/subprocess";
import { namedIfSlow, withReminders } from "../../cli/terminal/progress";
import { libraryGlobals } from "./library-globals";

const [OWN, TARGET] = ["111111111111", "222222222222"];

/** Logs each call with its profile or token. Roles that start with `pipeline` refuse everybody. */
const FAKE = `#!/bin/sh
who=\${AWS_SECURITY_TOKEN:-\${AWS_SESSION_TOKEN:-}}
for word; do [ "\${last:-}" != --profile ] || who=$word; last=$word; done
echo "$2 as \${who:-default}" >> "$0.log"
case "$*" in
  *role/pipeline*) echo "An error occurred (AccessDenied) when calling the AssumeRole operation" >&2; exit 254 ;;
  *start-session*) cat "$AWS_SHARED_CREDENTIALS_FILE"; for _ in 1 2; do $(sed -n 's/^credential_process = //p' "$AWS_SHARED_CREDENTIALS_FILE"); done ;;
  *assume-role*Version*) echo "renewed with \${AWS_SHARED_CREDENTIALS_FILE:-the usual file}" ;;
  *assume-role*) printf 'id\\tsecret\\tsession-%s\\n' "$(grep -c assume-role "$0.log")" ;;
  *silent*) exit 1 ;;
  *hang*) exec sleep 30 ;;
  *) case $who in session-*) echo '{"Account": "${TARGET}"}' ;; *) echo '{"Account": "${OWN}"}' ;; esac ;;
esac
`;

const folder = mkdtempSync(join(tmpdir(), "aws-cli-"));
const calls = () => readFileSync(join(folder, "aws.log"), "utf8").trim().split("\n");
let roles = 0;
const newRole = (name = "deploy", account = TARGET) => `arn:aws:iam::${account}:role/${name}${++roles}`;
const stackWith = (settings: Provider) => {
  const provider = { region: "eu-west-1", ...settings };
  return { name: "mesos", provider, json: { provider: { aws: [provider] } } } as unknown as Stack;
};

beforeAll(() => writeFileSync(join(folder, "aws"), FAKE, { mode: 0o755 }));
beforeEach(async () => {
  rmSync(join(folder, "aws.log"), { force: true });
  jest.replaceProperty(libraryGlobals.process, "env", { PATH: `${folder}:/usr/bin:/bin` });
  expect(await outputOf("sh", () => ["-c", "command -v aws"])).toBe(`${folder}/aws\n`);
});
afterEach(() => jest.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

test("assumes the provider's role once for the calls about a stack and about its machines", async () => {
  const roleArn = newRole();
  const stack = stackWith({ profile: "base", assume_role: [{ role_arn: roleArn }] });
  const machine = { location: { region: "eu-west-1" }, nodes: { credentials: { profile: "base", roleArn } } } as Located;
  libraryGlobals.process.env.AWS_SECURITY_TOKEN = "stale";
  const [location] = await Promise.all([checkedLocation(stack), callAws(machine, ["sts", "get-caller-identity"])]);
  expect(location).toBe(`account ${TARGET}, eu-west-1`);
  expect(calls()).toEqual(["assume-role as base", ...Array(2).fill("get-caller-identity as session-1")]);
});

test("assumes the role again, once, before its credentials expire", async () => {
  const aws = new AwsCli("eu-west-1", { roleArn: newRole() });
  await aws.account();
  jest.spyOn(libraryGlobals.Date, "now").mockReturnValue(Date.now() + 45 * 60_000);
  await Promise.all([aws.account(), aws.account()]);
  expect(calls().slice(2)).toEqual(["assume-role as default", ...Array(2).fill("get-caller-identity as session-2")]);
});

test("gives a short script the session, and lets a long one assume the role itself", async () => {
  const roleArn = newRole();
  const aws = new AwsCli("eu-west-1", { profile: "base", roleArn });
  expect(await aws.variables(60)).toMatchObject({ PROFILE: "", ROLE_ARN: "", AWS_SESSION_TOKEN: "session-1" });
  expect(await aws.variables(7200)).toEqual({ REGION: "eu-west-1", PROFILE: "base", ROLE_ARN: roleArn, IF_FAILED: "" });
});

test("gives a session of Systems Manager a profile that assumes the role again", async () => {
  writeFileSync(join(folder, "config"), "[profile base]\nca_bundle = /a\n[default]\nrole_arn = other\nca_bundle = /b\n");
  libraryGlobals.process.env.AWS_CONFIG_FILE = join(folder, "config");
  const { program, args } = await new AwsCli("eu-west-1", { profile: "base", roleArn: newRole() }).longCall([
    "ssm",
    "start-session",
  ]);
  expect(await outputOf(program, args)).toMatch(
    /^\[mesos-constructs-session\]\ncredential_process = .*\nca_bundle = \/b\n(renewed with the usual file\n){2}$/,
  );
  expect(calls().slice(1)).toEqual(["start-session as mesos-constructs-session", ...Array(2).fill("assume-role as base")]);
});

test("uses the operator's credentials instead of a refused role only in the role's account", async () => {
  const notes = jest.spyOn(libraryGlobals.process.stderr, "write").mockReturnValue(true);
  const locate = (account: string) =>
    checkedLocation(stackWith({ profile: "base", assume_role: [{ role_arn: newRole("pipeline", account) }] }));
  await expect(locate(TARGET)).rejects.toThrow(/^cannot assume the role .*AccessDenied.*; use the credentials that deploy/);
  expect(notes).not.toHaveBeenCalled();
  expect(await locate(OWN)).toBe(`account ${OWN}, eu-west-1`);
  expect([calls().at(-1), notes.mock.calls]).toEqual([
    "get-caller-identity as default",
    [[expect.stringContaining("uses your own credentials")]],
  ]);
});

test.each<[string, object]>([
  ["has a variable", { role_arn: `arn:aws:iam::${TARGET}:role/\${var.name}` }],
  ["needs an external ID", { role_arn: newRole(), external_id: "x" }],
])("refuses a different account if the role %s, and ignores the profile that assumes it", async (_, role) => {
  await expect(checkedLocation(stackWith({ profile: "base", assume_role: [role] }))).rejects.toThrow(
    `uses the account ${OWN}, but the stack deploys to ${TARGET}`,
  );
  expect(calls()).toEqual(["get-caller-identity as default"]);
});

test("says that the AWS CLI failed silently", async () => {
  await expect(awsOf(stackWith({})).json(["ec2", "silent"])).rejects.toThrow(
    "aws ec2 silent exited with 1 and printed nothing; ",
  );
});

test("names slow calls in one line, unless an action prints its own progress", async () => {
  const printed = jest.spyOn(libraryGlobals.process.stderr, "write").mockReturnValue(true);
  const timers = jest.spyOn(libraryGlobals, "setInterval");
  const slowCalls = async () => {
    const all = Promise.all(["one", "two", "two"].map((operation) => awsOf(stackWith({})).json(["ec2", operation])));
    await Promise.resolve();
    const [tick] = timers.mock.calls[timers.mock.calls.length - 1];
    [1, 2, 3, 4].forEach(() => tick());
    await all;
  };
  await withReminders("working", slowCalls);
  await slowCalls();
  expect(printed.mock.calls.flat()).toEqual([
    "working\n",
    ...[10, 40].map((seconds) => `still waiting for aws ec2 one, aws ec2 two (${seconds} s)\n`),
  ]);
});

test("a slow call says what it waits for, once for all machines", async () => {
  const printed = jest.spyOn(libraryGlobals.process.stderr, "write").mockClear().mockReturnValue(true);
  const timers = jest.spyOn(libraryGlobals, "setInterval");
  const calls = [
    ["node-1", "the health of"],
    ["node-2", "the health of"],
    ["node-1", "the cluster's lock on"],
  ].map(([name, prefix]) => namedIfSlow(name, () => Promise.resolve(), prefix));
  const [tick] = timers.mock.calls[timers.mock.calls.length - 1];
  tick();
  await Promise.all(calls);
  expect(printed.mock.calls.flat()).toEqual([
    "still waiting for the health of node-1, node-2, and for the cluster's lock on node-1 (10 s)\n",
  ]);
});

test("stops a call at its time limit", async () => {
  await expect(awsOf(stackWith({})).json(["ec2", "hang"], { seconds: 0.1 })).rejects.toThrow(
    "aws ec2 hang did not finish within 0.1 seconds; check your connection",
  );
});

test.each([
  ["Unable to locate credentials", "make `aws sts get-caller-identity` work"],
  ["An error occurred (ExpiredToken) when calling the ListObjectsV2 operation", "make `aws sts get-caller-identity` work"],
  ["The config profile (prod) could not be found", "make `aws sts get-caller-identity` work"],
  ['Could not connect to the endpoint URL: "https://example.com/"', "check your connection"],
  ["SSL validation failed for https://example.com/", "set AWS_CA_BUNDLE"],
  ["An error occurred (AccessDenied) when calling the PutObject operation", "add this permission"],
  ["An error occurred (ParameterLimitExceeded) when calling the PutParameter operation", "correct this"],
])("names the fix for %s", (message, fix) => {
  expect(fixFor(message)).toContain(fix);
});
