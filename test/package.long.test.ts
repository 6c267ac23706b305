import { join } from "path";
import { ModuleKind } from "typescript";
import { expectEarlyCheck, missingRegistry, pack, README_APP } from "./package.fixtures";
import { describeUnless } from "./support/describe-unless";
import { IS_LONG_RUN } from "./support/long-run";
import { commitProject, ConsumerApp, TIMEOUT } from "./support/package/installed-package";
import { NewProject } from "./support/projects/new-project";
import { temporaryFolder } from "./support/tools";

jest.setTimeout(TIMEOUT);

describeUnless(missingRegistry, "the npm package in a user's own project", () => {
  const folder = temporaryFolder();
  let app: ConsumerApp;

  beforeAll(async () => {
    app = new ConsumerApp(join(folder, "app"), README_APP);
    // An install from a git URL builds the package again, which takes minutes.
    await app.install(IS_LONG_RUN ? await commitProject(join(folder, "repository")) : await pack(folder));
  });

  test("runs the README's first app", async () => {
    expect(await app.synthesize(ModuleKind.CommonJS)).toContain("aws_instance");
  });

  test("the installed command writes a project that works", async () => {
    const project = new NewProject(join(folder, "trial"));
    await project.shell("../app/node_modules/.bin/mesos-constructs init --trial");

    expect(await project.shell("npm run cost")).toMatch(/cdktn synth[^]*my-cluster: about \d+ US dollars/);
    await expectEarlyCheck(project.folder, "my-cluster");
  });
});
