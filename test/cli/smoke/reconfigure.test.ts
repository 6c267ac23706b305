import { writeFileSync } from "fs";
import { join } from "path";
import { Project } from "../../support/projects/project";
import { closedMasters } from "./closed-masters";

const project = new Project();
afterAll(() => project.remove());

const withApp = (app: string) => writeFileSync(join(project.folder, "cdktf.json"), JSON.stringify({ app, context: { own: 1 } }));

test("reconfigure runs the project's app, and changes nothing before the first deployment", async () => {
  expect(await project.run("reconfigure")).toMatchObject({ status: 1, stderr: expect.stringContaining("cdktf.json must exist") });
  withApp('echo "Error: $CDKTF_CONTEXT_JSON" >&2; exit 1');
  expect((await project.run("reconfigure")).stderr).toBe('mesos-constructs: the app fails: Error: {"own":1}; correct it\n');
  withApp("true");
  project.synthesize(closedMasters);
  writeFileSync(join(project.folder, "terraform"), "#!/bin/sh\n", { mode: 0o755 });
  expect(await project.run("reconfigure")).toMatchObject({ status: 0, stdout: expect.stringContaining("found no deployed") });
});
