import { execFileSync } from "child_process";
import { readdirSync, writeFileSync } from "fs";
import { delimiter, join } from "path";
import { setTimeout } from "timers/promises";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { pythonWithMoto } from "../../../../scripts/embedded-aws/python";
import { installAwsCli } from "../../../support/aws/aws-cli";
import { describeWithAws } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { AcceptanceRun } from "../../../support/projects/acceptance";
import { FASTER_TERRAFORM } from "../../../support/terraform/terraform";
import { temporaryFolder } from "../../../support/tools";

const ACCOUNT = "123456789012";
const ROLE = "mesos-acceptance";

/** The script takes the emulated AWS for a real account. The remains of the first killed run are a stranger for the later runs. */
describeWithAws("scripts/acceptance in an account with a stranger's resources", (aws) => {
  jest.setTimeout(1_800_000);
  const folder = temporaryFolder();
  let env: NodeJS.ProcessEnv;
  let original: string[];
  let firstRun: AcceptanceRun;

  const output = (program: string, ...args: string[]) =>
    execFileSync(program, args, { env, encoding: "utf8", maxBuffer: 2 ** 28 });
  const resources = () => output(pythonWithMoto(), join(__dirname, "account.py"), "list").split("\n");
  const start = (...args: string[]) => new AcceptanceRun([ACCOUNT, "--yes", "--only", "destroy", ...args], env);

  function expectResources(expected: string[]): void {
    const actual = resources();
    const added = actual.filter((each) => !expected.includes(each));
    expect({ added, removed: expected.filter((each) => !actual.includes(each)) }).toEqual({ added: [], removed: [] });
  }

  async function kill(run: AcceptanceRun): Promise<void> {
    run.process.kill("SIGKILL");
    await run.status;
    // The emulator may still be working on the run's last requests.
    await setTimeout(10_000);
  }

  /** Runs the command that the killed run has printed. */
  async function cleanUp({ stderr }: AcceptanceRun): Promise<void> {
    const [, args] = /^ {2}scripts\/acceptance (.*)/m.exec(stderr) as string[];
    const cleaner = new AcceptanceRun([...args.split(" "), "--yes"], env);
    await cleaner.expectStatus(0);
    expect(cleaner.stdout).toBe("Nothing of this run is left.\n");
  }

  beforeAll(() => {
    installAwsCli(folder);
    writeFileSync(join(folder, "session-manager-plugin"), "#!/bin/sh\n", { mode: 0o755 });
    env = {
      ...aws().environment(),
      ...FASTER_TERRAFORM,
      PATH: [__dirname, folder, process.env.PATH].join(delimiter),
      REAL_AWS: join(folder, "aws"),
      FAKE_AWS: join(PROJECT, "scripts/embedded-aws/bin/aws"),
      XDG_CACHE_HOME: folder,
    };
    output(pythonWithMoto(), join(__dirname, "account.py"), "populate");
    output("aws", "iam", "create-role", "--role-name", ROLE, "--assume-role-policy-document", "{}");
    for (const name of ["deploy", "acceptance"]) {
      const document = `file://${join(PROJECT, `docs/${name}-policy.json`)}`;
      output("aws", "iam", "put-role-policy", "--role-name", ROLE, "--policy-name", name, "--policy-document", document);
    }
    original = resources();
  });

  test("refuses the credentials of a different account", async () => {
    const run = new AcceptanceRun(["210987654321", "--yes"], env);
    await run.expectStatus(1);
    expect(run.stderr).toContain(`your credentials belong to the account ${ACCOUNT}, not to 210987654321`);
  });

  test("prints the cost, and changes nothing without a confirmation", async () => {
    const run = new AcceptanceRun([ACCOUNT], env);
    await run.expectStatus(1);
    expect(run.stderr).toMatch(/cost up to [12]\.\d\d US dollars an hour[^]*nothing was changed/);
    expectResources(original);
  });

  test("leaves snapshots, secrets, and its VPC if it is killed during the destroy", async () => {
    firstRun = start();
    await firstRun.untilLogged(/aws_ebs_volume.*Destruction complete/);
    await kill(firstRun);
    const kinds = resources().flatMap((each) => (each.includes(firstRun.id) ? each.split(" ")[0] : []));
    expect(kinds).toEqual(expect.arrayContaining(["describe_snapshots", "describe_parameters", "describe_vpcs"]));
  });

  test("removes only its own remains after a kill while the deployment creates the secrets", async () => {
    const before = resources();
    const run = start();
    await run.untilLogged(/mesos_constructs_secrets_\w+.*Creating/);
    await eventually(300, async () => expect(output("aws", "ssm", "describe-parameters")).toContain(`/mesos/${run.id}/`));
    await kill(run);
    await cleanUp(run);
    expectResources(before);
  });

  test("removes only its own remains after a kill during the deployment", async () => {
    const before = resources();
    const run = start();
    await run.untilLogged(/aws_autoscaling_group.*Creation complete/);
    await kill(run);
    await cleanUp(run);
    expectResources(before);
  });

  test("cleans up and reports after Ctrl-C, also if it is pressed twice", async () => {
    const before = resources();
    const run = start("--role", `arn:aws:iam::${ACCOUNT}:role/${ROLE}`);
    await run.untilLogged(/aws_subnet.*Creation complete/);
    run.process.kill("SIGINT");
    await eventually(300, async () => expect(run.stderr).toContain("Cleaning up"));
    run.process.kill("SIGINT");
    await run.expectStatus(1);
    expect(run.checks("passed")).toEqual(["role"]);
    expect(run.checks("failed")).toEqual([]);
    expect(run.stdout).toContain("started with --time-limit 240 --role ARN --only destroy");
    expect(run.stdout).toMatch(/^\| destroy .* not run .* the run was interrupted/m);
    expect(run.stdout).toContain("Nothing of this run is left.");
    expect(run.stdout).not.toContain(ACCOUNT);
    expect(run.stderr).toContain(`warning: ${firstRun.id} has resources here`);
    expectResources(before);
  });

  test("cleans up and reports at its time limit, and refuses a second clean-up until then", async () => {
    const before = resources();
    const run = start("--time-limit", "1");
    await run.untilLogged(/\] cdktn deploy/);
    await expect(cleanUp(run)).rejects.toThrow(`${run.id} is still running`);
    await run.expectStatus(1);
    expect(run.stdout).toMatch(/\*\*failed\*\* .* the time limit of 1 minute has passed[^]*Nothing of this run is left/);
    expectResources(before);
  });

  test("removes the remains of the killed destroy, so that the account is as it was", async () => {
    await cleanUp(firstRun);
    expectResources(original);
    expect(readdirSync(join(folder, "mesos-acceptance"))).toEqual([]);
  });
});
