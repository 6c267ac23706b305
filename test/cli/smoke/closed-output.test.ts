import { spawn, spawnSync } from "child_process";
import { once } from "events";
import { closeSync, openSync } from "fs";
import { text } from "stream/consumers";
import { Project } from "../../support/projects/project";
import { closedMasters } from "./closed-masters";

const project = new Project();
const options = { cwd: project.folder, env: project.environment };
const words = [project.program, "cost"];

beforeAll(() => project.synthesize(closedMasters));
afterAll(() => project.remove());

test("a command finishes quietly if its reader has closed the pipe", async () => {
  const child = spawn(process.execPath, words, options);
  child.stdout.destroy();
  const [stderr, [status]] = await Promise.all([text(child.stderr), once(child, "exit")]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
});

test("a command fails if its output is lost on a full disk", () => {
  const full = openSync("/dev/full", "w");
  const { status, stderr } = spawnSync(process.execPath, words, {
    ...options,
    stdio: ["ignore", full, "pipe"],
    encoding: "utf8",
  });
  closeSync(full);
  expect({ status, stderr }).toEqual({ status: 1, stderr: "mesos-constructs: cannot write to stdout (ENOSPC)\n" });
});
