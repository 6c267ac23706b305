import { spawnSync } from "child_process";
import { join } from "path";
import { pythonPath } from "../support/programs/pythons";

test("the pure logic of programs/api passes its unit tests", () => {
  const { status, stderr } = spawnSync(pythonPath(), ["-B", "-m", "unittest", "discover", "test/programs", "api_logic.py"], {
    cwd: join(__dirname, "../.."),
    encoding: "utf8",
  });
  expect(stderr).toMatch(/Ran [1-9]\d* tests.*\s+OK\n$/);
  expect(status).toBe(0);
});
