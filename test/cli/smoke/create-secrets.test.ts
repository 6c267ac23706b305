import { X509Certificate } from "crypto";
import { readdirSync, readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { Project } from "../../support/projects/project";
import { closedMasters } from "./closed-masters";

/** An empty Parameter Store, which keeps each request for a new parameter in a file. */
const AWS = `#!/bin/sh
for last; do :; done
case $2 in
  get-caller-identity) echo '{"Account": "1"}' ;;
  describe-*) echo '[]' ;;
  get-parameters*) echo '{"Parameters": []}' ;;
  put-parameter) cp "\${last#file://}" "$HOME/parameter-$$" ;;
esac
`;

const project = new Project();
afterAll(() => project.remove());

test("create-secrets stores an authority, and a master's certificate that it has signed", async () => {
  writeFileSync(join(project.folder, "aws"), AWS);
  project.synthesize(closedMasters);
  expect(await project.run("create-secrets")).toMatchObject({ status: 0, stderr: "" });

  const requests = readdirSync(project.folder)
    .filter((name) => name.startsWith("parameter-"))
    .map((name) => JSON.parse(readFileSync(join(project.folder, name), "utf8")));
  const certificate = (name: RegExp) => new X509Certificate(requests.find(({ Name }) => name.test(Name)).Value);
  expect(certificate(/mesos-master\/certificate$/).verify(certificate(/authority$/).publicKey)).toBe(true);
});
