import { SENDING, TEAM_REQUEST } from "../../lib/contracts/teams/call";
import { runWithFakes } from "../fakes/fake-commands";

const VARIABLES = "REGION=r PROFILE= ROLE_ARN= IF_FAILED= PARAMETER=/p DOCUMENT=d SECONDS_TO_RUN=60 PROBE=probe REQUEST=release";

const refuse = (code: string) => `echo "An error occurred (${code})" >&2; exit 254`;

/** @param fault a branch of the shell's `case` for the arguments of the AWS CLI */
function send(fault: string, framework = "marathon") {
  const aws = `case "$*" in
    ${fault} ;;
    *get-parameter*) echo '{"format":1,"marathon":"eni-1 eni-2","metronome":"","version":"0.7.1"}' ;;
    *describe-network*) echo "i-\${6#eni-}" ;;
    *send-command*probe*) echo probe ;;
    *send-command*) echo release ;;
    *"--query Status"*) echo Success ;;
    *"probe --query StandardOutputContent"*) echo time 1800000000 ;;
    *) printf '%s\\n' Success deployed mesos-constructs-standard-error ;;
  esac`;
  const date = 'echo 1234567890123 >> "$dir/clock"; wc -c < "$dir/clock"';
  const result = runWithFakes(`${VARIABLES} FRAMEWORK=${framework}\n${TEAM_REQUEST}`, {
    commands: { aws, date, sleep: "" },
    real: ["cat", "grep", "head", "mktemp", "od", "rm", "sed", "tail", "tr", "wc"],
  });
  const receivers = result.calls.flatMap((call) => /send-command --instance-ids (\S+) .*release/.exec(call)?.[1] ?? []);
  return { ...result, receivers };
}

describe("a team's request", () => {
  test.each([
    ["has no instance", "*eni-1*) echo None"],
    ["is stopped", `*send-command*i-1*) ${refuse("InvalidInstanceId")}`],
    ["has lost its power", "*invocation*i-1*) echo Pending"],
    ["is not set up", "*invocation*i-1*) echo Failed"],
    ["does not tell its time", '*i-1*"--query StandardOutputContent"*) echo'],
    ["is busy", "*invocation*i-1*) echo InProgress"],
  ])("goes to the second machine if the first %s", (_, fault) => {
    const stdout = expect.stringMatching(`^(.*eni-1.*\n)?${SENDING} to i-2\ndeployed\n$`);
    expect(send(fault)).toMatchObject({ status: 0, receivers: ["i-2"], stdout });
  });

  test("has the machine's time, and not that of the team's computer", () => {
    expect(send("none) :").calls).toContainEqual(expect.stringMatching(/\["release"\],"step":\["run [0-9a-f]{16} 1800000000"\]/));
  });

  test("waits while all machines are busy", () => {
    const fault = '*"--query Status"*) if [ "$(date)" -lt 300 ]; then echo InProgress; else echo Success; fi';
    expect(send(fault)).toMatchObject({ status: 0, receivers: [expect.any(String)] });
  });

  test("takes no place after ten minutes without room", () => {
    const fault = `*send-command*reserve*) echo full ;; *"full --query Status"*) echo Failed ;; *"full --query"*) echo Busy`;
    expect(send(fault)).toMatchObject({ status: 0, receivers: ["i-1"], stdout: expect.stringContaining("machines are busy") });
  });

  test("is not sent to a platform that publishes no version", () => {
    const { status, stderr, calls } = send(`*get-parameter*) echo '{"format":1,"marathon":"eni-1"}'`);
    expect([status, calls.filter((call) => call.includes("send-command"))]).toEqual([1, []]);
    expect(stderr).toMatch(/^.*the platform has version 0\.5\.0 .*ask the platform to upgrade.*\n$/);
  });

  test("shows why the probe of a machine has failed", () => {
    const fault = '*"--query StandardErrorContent"*) echo this machine lacks the program ;; *invocation*) echo Failed';
    const stderr = expect.stringMatching(/lacks the program[^]*nothing has changed/);
    expect(send(fault)).toMatchObject({ status: 1, receivers: [], stderr });
  });

  test("is repeated after throttling", () => {
    const fault = `*send-command*release*) [ -e "$dir/tried" ] || { : > "$dir/tried"; ${refuse("ThrottlingException")}; }; echo release`;
    expect(send(fault)).toMatchObject({ status: 0, receivers: ["i-1", "i-1"] });
  });

  test.each([
    ["nothing has changed", "*invocation*) echo Pending", []],
    ["cannot read /p", `*get-parameter*) ${refuse("AccessDeniedException")}`, []],
    ["did not confirm", `*send-command*release*) ${refuse("InternalServerError")}`, ["i-1"]],
    ["ended with Failed", "*invocation*release*) echo Failed", ["i-1"]],
    ["can still run", "*invocation*release*) echo InProgress", ["i-1"]],
  ])('fails with "%s", and is never sent twice', (text, fault, receivers) => {
    expect(send(fault)).toMatchObject({ status: 1, receivers, stderr: expect.stringContaining(text) });
  });

  test("names the platform's version after a refusal, and after no other failure", () => {
    const failing = (text: string) =>
      send(`*invocation*release*) printf '%s\\n' Failed '' mesos-constructs-standard-error '${text}'`).stderr;
    expect(failing("refused for the team shop: tty is not available")).toContain("the platform has version 0.7.1 of");
    expect(failing("timed out")).not.toContain("the platform has version");
  });

  test("names the platform's option if the team has no Metronome", () => {
    expect(send("none) :", "metronome").stderr).toContain("set jobs in addTeam()");
  });
});
