import { spawnSync } from "node:child_process";
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { TEAM_REQUEST } from "../../lib/contracts/teams/call";
import { TEAM_PROGRAM } from "../../lib/teams/team-program";
import { CLOCK } from "../remote/run-command";
import { clusterForTeams, documentOf, filledScript, withProgram } from "../support/stacks/team-machine";
import { HANGS, inFolder } from "../support/tools";

const KEY = "0123456789abcdef";

/** Waits until the file `end` exists. */
const PROGRAM = `import os, sys, time
if "release" in sys.stdin.read().split('"request"')[1]:
    print("offers declined: not enough memory", flush=True)
    open(os.environ["TMPDIR"] + "/begun", "w").close()
    while os.path.exists(os.environ["TMPDIR"]) and not os.path.exists(os.environ["TMPDIR"] + "/end"):
        time.sleep(0.02)
    print("deployed")
`;

const { stack, addTeam } = clusterForTeams();
["Shop", "Blog"].forEach((id) => addTeam(id));
const [shop, blog] = ["Shop", "Blog"].map((id) => withProgram(documentOf(stack, id).script, PROGRAM));

/** Runs the document in the file `document`. The release ends after 40 seconds, and the AWS CLI then prints "ended". */
const AWS = String.raw`cd "$TMPDIR"
case "$*" in
  *get-parameter*) echo '{"marathon":"eni-1","version":"1.0.0"}' ;;
  *describe-network*) echo i-1 ;;
  *send-command*)
    field() { echo "$2" | sed "s/.*\"$1\":\[\"\([^\"]*\).*/\1/"; }
    request=$(field request "$*")
    sed "s/REQUEST/$request/; s/STEP/$(field step "$*")/" document > "$request.sh"
    if [ "$request" = probe ]; then sh probe.sh > probe.out; echo probe; exit; fi
    { sh release.sh > release.out; : > done; } > /dev/null 2>&1 3>&- &
    until [ -e begun ] || [ -e done ]; do /bin/sleep 0.02; done
    echo release ;;
  *"probe --query Status"*) echo Success ;;
  *"probe --query"*) cat probe.out ;;
  *)
    [ "$(date)" -ge 40 ] || exec echo InProgress
    : > end
    until [ -e done ]; do /bin/sleep 0.02; done
    echo ended >&3
    echo Success; cat release.out; echo mesos-constructs-standard-error ;;
esac`;

const runDocument = (script: string, folder: string, step: string) =>
  spawnSync("sh", { input: filledScript(script, folder, "probe", step), encoding: "utf8" });

test("a team sees each line of its release once, while it runs, and leaves no files", () => {
  inFolder((folder) => {
    for (const [name, script] of Object.entries({ aws: AWS, ...CLOCK })) {
      writeFileSync(`${folder}/${name}`, `#!/bin/sh\n${script}\n`, { mode: 0o755 });
    }
    writeFileSync(`${folder}/document`, filledScript(shop, folder, "REQUEST", "STEP"));
    const env = {
      ...{ PATH: `${folder}:${process.env.PATH}`, TMPDIR: folder, TRIES: `${folder}/tries` },
      ...{ REGION: "r", PROFILE: "", ROLE_ARN: "", IF_FAILED: "", PARAMETER: "/p", DOCUMENT: "d", FRAMEWORK: "marathon" },
      ...{ SECONDS_TO_RUN: "600", PROBE: "probe", REQUEST: "release", SHOWS_PROGRESS: "yes" },
    };

    expect(spawnSync("sh", ["-c", `exec 3>&1\n${TEAM_REQUEST}`], { env, encoding: "utf8", timeout: HANGS })).toMatchObject({
      status: 0,
      stdout: "mesos-constructs: sending the request to i-1\noffers declined: not enough memory\nended\ndeployed\n",
      stderr: "",
    });
    const left = readdirSync(folder, { recursive: true, encoding: "utf8" });
    expect(left.filter((name) => /^tmp\.|\.prod\.shop\./.test(name))).toEqual([]);
  });
});

test("a team cannot read the progress of a different team, even with its key", () => {
  inFolder((folder) => {
    mkdirSync(`${folder}/mesos-constructs.prod.shop.${KEY}`);
    writeFileSync(`${folder}/mesos-constructs.prod.shop.${KEY}/out`, "first\nsecond\n");
    expect([shop, blog].map((script) => runDocument(script, folder, `read ${KEY} 1`).stdout)).toEqual(["0:\n2:second\n", "0:\n"]);
  });
});

test("requests leave a worker of the SSM agent free for their progress", () => {
  inFolder((folder) => {
    const answers = [1, 2, 3, 4, 5].map((number) => runDocument(shop, folder, `reserve ${KEY.slice(1)}${number}`));
    const withRoom = expect.stringMatching(/^0 time \d+\n$/);
    expect(answers.map(({ status, stdout }) => `${status} ${stdout}`)).toEqual([...Array(4).fill(withRoom), "1 Busy\n"]);
  });
});

describe("a team's document", () => {
  const script = withProgram(documentOf(stack).script, 'print("deployed")');

  test.each([
    [240, { status: 0, stdout: "1:deployed\n", stderr: "" }],
    [300, { status: 1, stdout: "", stderr: expect.stringContaining("more than five minutes old") }],
    [8 * 3600, { status: 1, stdout: "", stderr: expect.stringContaining("Nothing has changed") }],
  ])("judges a request that arrives %d seconds after its probe", (delay, result) => {
    inFolder((folder) => {
      const [, time] = /^time (\d+)$/m.exec(runDocument(script, folder, "time").stdout) ?? [];
      expect(runDocument(script, folder, `run ${KEY} ${Number(time) - delay}`)).toMatchObject(result);
    });
  });

  test.each(["missing", "empty"])("fails if the machine's program is %s, and leaves no files", (name) => {
    inFolder((folder) => {
      writeFileSync(`${folder}/empty`, "", { mode: 0o755 });
      const broken = documentOf(stack).script.replaceAll(TEAM_PROGRAM, `${folder}/${name}`);
      for (const step of [`reserve ${KEY}`, `run ${KEY} ${Math.floor(Date.now() / 1000)}`]) {
        const stderr = expect.stringMatching(/this machine lacks .*ask the platform to deploy/);
        expect(runDocument(broken, folder, step)).toMatchObject({ status: 1, stdout: "", stderr });
      }
      expect(readdirSync(folder)).toEqual(["empty"]);
    });
  });
});
