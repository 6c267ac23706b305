import { spawnSync } from "child_process";
import { mkdirSync, mkdtempSync, rmSync } from "fs";
import { join } from "path";
import { parse } from "yaml";
import { read } from "./support/manual";
import { output, temporaryFolder } from "./support/tools";

interface Step {
  readonly name?: string;
  readonly if?: string;
  readonly run?: string;
  readonly with?: Readonly<Record<string, unknown>>;
}

const TEXT = read("docs/pipeline/platform.yml");
const WORKFLOW = parse(TEXT) as {
  on: { push: { branches: string[] } };
  jobs: { platform: { environment: string; concurrency: unknown; env: Record<string, string>; steps: Step[] } };
};
const JOB = WORKFLOW.jobs.platform;

const stepNamed = (name: string) => JOB.steps.find((step) => step.name === name) as Step;
const GUARD = stepNamed("Refuse an old commit");

test("deploys from the branch and the environment that the role for deployments trusts", () => {
  const trust = read("docs/pipeline/deploy-trust.json");
  const [, environment] = /:environment:(\w+)"/.exec(trust) ?? [];
  expect(JOB.environment).toBe(`\${{ github.event_name != 'pull_request' && '${environment}' || '' }}`);
  expect(WORKFLOW.on.push.branches).toEqual([/"refs\/heads\/(\w+)"/.exec(trust)?.[1]]);
});

test("asks for no longer session than the guide allows the role", () => {
  const [, longest] = /--max-session-duration (\d+)/.exec(read("docs/pipelines.md")) ?? [];
  expect(stepNamed("Log in to AWS").with?.["role-duration-seconds"]).toBe(
    `\${{ github.event_name == 'push' && ${longest} || 3600 }}`,
  );
});

test("checks the commit of every deployment before the login, and deploys one commit at a time", () => {
  expect(JOB.steps.indexOf(GUARD)).toBeLessThan(JOB.steps.indexOf(stepNamed("Log in to AWS")));
  // Without a function such as always(), a condition skips its step after a failure.
  expect([GUARD.if, stepNamed("Deploy").if]).toEqual(Array(2).fill("github.event_name == 'push'"));
  expect(TEXT).not.toContain("continue-on-error");
  expect(JOB.concurrency).toBe("platform-${{ github.event_name }}-${{ github.ref }}");
  // A private repository refuses a fetch without the token.
  expect(JOB.steps[0].with?.["persist-credentials"]).toBe(`\${{ ${GUARD.if} }}`);
});

test("runs the project's tests before it has credentials", () => {
  const index = JOB.steps.findIndex(({ run }) => run === "npm test");
  expect(JOB.steps[index]?.if).toBe("github.event_name != 'schedule'");
  expect(index).toBeLessThan(JOB.steps.indexOf(stepNamed("Log in to AWS")));
});

test("sets the variable that the guide takes a tag from", () => {
  const [, name] = /new TerraformVariable\(stack, "(\w+)"/.exec(read("docs/pipelines.md")) ?? [];
  expect(JOB.env[`TF_VAR_${name}`]).toBe("${{ github.sha }}");
});

test("edits no comment, because all workflows of a repository comment as the same user", () => {
  expect(TEXT).not.toContain("--edit-last");
});

describe("the deployment", () => {
  const root = temporaryFolder();

  test.each([
    ["deploys all stacks of a project without staging", "my-cluster", 0, ["*"]],
    ["deploys staging first", "staging", 0, ["staging", "*"]],
    ["leaves production unchanged if staging fails", "staging", 1, ["staging"]],
  ])("%s", (_, stack, status, deployed) => {
    const cwd = mkdtempSync(join(root, "case-"));
    mkdirSync(join(cwd, "cdktf.out/stacks", stack), { recursive: true });
    const script = `npm() { echo "$*"; return ${status}; }\n${stepNamed("Deploy").run}`;

    const stdout = deployed.map((name) => `run deploy -- ${name} --auto-approve\n`).join("");
    expect(spawnSync("bash", ["-e", "-c", script], { cwd, encoding: "utf8" })).toMatchObject({ status, stdout });
  });
});

describe("the check of the commit", () => {
  const root = temporaryFolder();
  const env = {
    PATH: process.env.PATH,
    HOME: root,
    GIT_CONFIG_NOSYSTEM: "1",
    GITHUB_REF: "refs/heads/main",
    GITHUB_REF_NAME: "main",
  };
  const git = (cwd: string, ...args: string[]) =>
    output("git", ["-c", "user.name=Test", "-c", "user.email=test@example.com", ...args], { cwd, env }).trim();
  let origin: string;
  let runner: string;

  function commit(message: string): string {
    git(origin, "commit", "--allow-empty", "--message", message);
    return git(origin, "rev-parse", "HEAD");
  }

  /** Like actions/checkout, fetches only the job's commit, and names it main. */
  function checkOut(sha: string): void {
    git(runner, "init");
    git(runner, "remote", "add", "origin", `file://${origin}`);
    git(runner, "fetch", "--no-tags", "--depth=1", "origin", `+${sha}:refs/remotes/origin/main`);
    git(runner, "checkout", "--force", "-B", "main", "refs/remotes/origin/main");
  }

  /** Runs the step with GitHub's options for `shell: bash`. */
  function runGuard(): { status: number | null; stdout: string } {
    const args = ["--noprofile", "--norc", "-eo", "pipefail", "-c", GUARD.run ?? ""];
    const { status, stdout } = spawnSync("bash", args, { cwd: runner, env, encoding: "utf8" });
    return { status, stdout };
  }

  const refusalFor = (sha: string) => ({ status: 1, stdout: expect.stringMatching(`^::error::.* main is now at ${sha}`) });

  beforeEach(() => {
    const folder = mkdtempSync(join(root, "case-"));
    [origin, runner] = ["origin", "runner"].map((name) => join(folder, name));
    [origin, runner].forEach((path) => mkdirSync(path));
    git(origin, "init", "--initial-branch", "main");
  });

  test("passes the newest commit, whatever other branches and tags have", () => {
    commit("first");
    checkOut(commit("second"));
    git(origin, "switch", "--create", "topic/refs/heads/main");
    commit("not merged");
    git(origin, "tag", "main");
    expect(runGuard()).toEqual({ status: 0, stdout: "" });
  });

  test("refuses a job that runs again, or that has waited while somebody merged", () => {
    const [old, newest] = [commit("first"), commit("second")];
    checkOut(old);
    expect(runGuard()).toEqual(refusalFor(newest));
  });

  test("refuses a job if somebody merges during the synthesis", () => {
    checkOut(commit("first"));
    const newest = commit("second");
    expect(runGuard()).toEqual(refusalFor(newest));
  });

  test("refuses a commit that a forced push has removed", () => {
    const kept = commit("first");
    checkOut(commit("second"));
    git(origin, "reset", "--hard", kept);
    expect(runGuard()).toEqual(refusalFor(kept));
  });

  test.each<[string, () => unknown]>([
    ["the repository does not answer", () => rmSync(origin, { recursive: true })],
    ["the branch is gone", () => git(origin, "branch", "--move", "trunk")],
  ])("fails if %s", (_, change) => {
    checkOut(commit("first"));
    change();
    expect(runGuard().status).toBeGreaterThan(0);
  });
});
