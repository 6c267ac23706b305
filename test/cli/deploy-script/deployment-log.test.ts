import { DeploymentLog } from "../../../cli/deploy-script/deployment-log";

const INIT = "Initializing the backend...";

function read(stdout: string[], stderr: string[] = [], stacks = ["prod"]) {
  const shown: string[] = [];
  const errors: string[] = [];
  const log = new DeploymentLog(
    stacks,
    (line) => shown.push(line),
    (line) => errors.push(line),
  );
  stdout.forEach((line) => log.stdout(line));
  stderr.forEach((line) => log.stderr(line));
  return { log, shown, errors };
}

describe("standard output", () => {
  test("is unchanged until a stack starts", () => {
    const lines = ["", "Notice  A new version exists", `Next: prod  ${INIT}`];
    expect(read(lines).shown).toEqual(lines);
  });

  test("of one stack loses the stack's name, but keeps its colors and indentation", () => {
    const { shown } = read([`\x1b[32mprod\x1b[0m  ${INIT}`, "prod    \x1b[32m+\x1b[0m create", "  - destroy"]);
    expect(shown).toEqual([INIT, "  \x1b[32m+\x1b[0m create", "  - destroy"]);
  });

  test("of several stacks has the stack's name in each line", () => {
    const { shown } = read([`prod  ${INIT}`, `web  ${INIT}`, "prod  first", "second", "web  third"], [], ["prod", "web"]);
    expect(shown).toEqual([`prod  ${INIT}`, `web  ${INIT}`, "prod  first", "prod  second", "web  third"]);
  });

  test("keeps a stack's errors if Terraform initializes it again", () => {
    const { log } = read([`prod  ${INIT}`, "Error: Failed", "╵", "prod  Initializing provider plugins..."]);
    expect(log.stacks.get("prod")?.errors).toEqual([{ title: "Failed", details: [] }]);
  });

  test("hides the final list of outputs, and keeps it for the result", () => {
    const { log, shown } = read([`prod  ${INIT}`, "prod", "  bucket = reports"]);
    expect([shown, log.outputs]).toEqual([[INIT], ["prod", "  bucket = reports"]]);
  });

  test("continues after a line that only looks like the start of that list", () => {
    const { log, shown } = read([`prod  ${INIT}`, "prod", "prod  Plan: 1 to add", "Warning: Deprecated"]);
    expect([shown, log.outputs]).toEqual([[INIT, "Plan: 1 to add", "Warning: Deprecated"], []]);
  });
});

describe("standard error", () => {
  test.each([
    "undefined",
    "\x1b[31mInvoking Terraform CLI failed with exit code 1\x1b[0m",
    "terraform init failed with exit code 127",
  ])("is hidden from %j on, because cdktn has not crashed", (line) => {
    expect(read([], ["Usage Error", line, "Collecting Debug Information..."]).errors).toEqual(["Usage Error"]);
  });

  test.each(["TypeError: Cannot read properties of undefined", "undefined is not a function"])("shows %j", (line) => {
    expect(read([], [line]).errors).toEqual([line]);
  });

  test.each([
    [["Usage Error"], false],
    [["Approval required, but stdin is not a TTY.", "Stopping"], true],
  ])("with %j reports a missing terminal: %s", (lines, expected) => {
    expect(read([], lines).log.needsTerminal).toBe(expected);
  });
});
