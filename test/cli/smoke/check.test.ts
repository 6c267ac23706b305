import { Project } from "../../support/projects/project";
import { addMachine } from "../software/vendor-stack";

const project = new Project();
afterAll(() => project.remove());

test("check names the account, and compares the quota with the machines", async () => {
  project.synthesize(addMachine);
  expect(await project.check()).toEqual(
    expect.arrayContaining([
      "ok account mesos: account 123456789012, eu-west-1",
      "ok quota on-demand vCPUs of standard instances in eu-west-1: the machines need 2, and the quota is 64",
    ]),
  );
});
