import { Project } from "../../support/projects/project";
import { closedMasters } from "./closed-masters";

const project = new Project();
afterAll(() => project.remove());

test("list-secrets prints the names of a hardened cluster's parameters", async () => {
  project.synthesize(closedMasters);
  const { status, stdout } = await project.run("list-secrets");
  expect(status).toBe(0);
  expect(stdout).toMatch(/^(\/c\/\S+\n)+$/);
  expect(stdout).toContain("/c/tls/authority\n/c/tls/authority-key\n");
});
