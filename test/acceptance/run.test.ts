import { spawn } from "child_process";
import { once } from "events";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { print, printError } from "../../cli/terminal/output";
import { cleanUp } from "../../scripts/acceptance-app/clean-up/clean-up";
import * as folders from "../../scripts/acceptance-app/options";
import { Project } from "../../scripts/acceptance-app/project";
import { removeCrashedRun, runAcceptance } from "../../scripts/acceptance-app/run";
import { FailureWithOutput } from "../../scripts/acceptance-app/shell";
import { temporaryFolder } from "../support/tools";
import { fakeContext, RUN } from "./fake-context";

jest.mock("../../cli/terminal/output");
jest.mock("../../scripts/acceptance-app/clean-up/clean-up");
jest.mock("../../scripts/acceptance-app/preparation", () => ({ prepare: async () => "", headingOf: async () => "" }));
jest.mock("../../scripts/acceptance-app/checks", () => ({ CHECKS: [{ name: "status", run: async () => "healthy" }] }));
jest.mock("../../scripts/demo-app/cdk-cli", () => ({ SIGNALS: [] }));

const { options } = fakeContext({ options: { isLocal: true, yes: true } });
const cache = temporaryFolder();
const readVariables = jest.spyOn(Project.prototype, "awsVariables");
const runCommand = jest.spyOn(Project.prototype, "runWithoutCluster");
const inProject = (name: string) => join(folders.projectFolder(options), name);

beforeEach(() => {
  process.env.XDG_CACHE_HOME = cache;
  [folders.projectFolder(options), folders.resultFolder(options)].forEach((folder) => mkdirSync(folder, { recursive: true }));
  writeFileSync(inProject("settings.json"), "{}");
  jest.clearAllMocks();
  jest.mocked(cleanUp).mockResolvedValue([]);
  readVariables.mockResolvedValue({});
  runCommand.mockResolvedValue("");
});
afterAll(() => rmSync(folders.resultFolder(options), { recursive: true }));

test("prints the results and fails if the clean-up breaks", async () => {
  runCommand.mockRejectedValue(new Error("podman hangs"));
  expect(await runAcceptance(options)).toBe(false);
  expect(print).toHaveBeenCalledWith(expect.stringMatching(/1 passed[^]*The clean-up has not finished/));
  expect(printError).toHaveBeenCalledWith(expect.stringMatching(`podman hangs[^]*--clean-up ${RUN}`));
  expect(readFileSync(inProject("process"), "utf8")).toBe(String(process.pid));
});

test("finishes a local clean-up whose container is already gone", async () => {
  readVariables.mockRejectedValue(new FailureWithOutput("local run exited with 1", "the local cluster is not running"));
  expect(await removeCrashedRun(options)).toBe(true);
  expect(cleanUp).not.toHaveBeenCalled();
  expect(runCommand).toHaveBeenCalledWith("mesos-constructs", "local", "down");
});

test.each([
  ["acceptance-app/main.js", expect.stringContaining(`${RUN} is still running`), 0],
  ["a-different-program", true, 1],
])("cleans up only after the run's process has ended, if its ID belongs to %s", async (program, expected, cleanUps) => {
  const child = spawn("sh", ["-c", "read line", program]);
  await once(child, "spawn");
  writeFileSync(inProject("process"), String(child.pid));
  const result = await removeCrashedRun(options).catch(({ message }) => message);
  child.kill();
  expect(result).toEqual(expected);
  expect(cleanUp).toHaveBeenCalledTimes(cleanUps);
});
