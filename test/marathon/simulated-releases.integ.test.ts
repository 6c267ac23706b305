import { spawnSync } from "child_process";
import { join } from "path";
import { pythonPath } from "../support/programs/pythons";

test("the simulated Marathon restarts, scales, and resumes releases as the real one does", () => {
  const { status, stderr } = spawnSync(
    pythonPath(),
    ["-B", "-m", "unittest", "discover", "test/marathon", "simulated_releases.py"],
    {
      cwd: join(__dirname, "../.."),
      encoding: "utf8",
    },
  );
  expect(stderr).toMatch(/Ran [1-9]\d* tests.*\s+OK\n$/);
  expect(status).toBe(0);
});
