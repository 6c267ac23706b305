import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { objectUrl } from "../../../lib/contracts/software/lock-file";
import { VendorServers } from "../../fakes/vendors/vendor-servers";
import { newCertificate } from "../../support/keys/certificate";
import { Project } from "../../support/projects/project";
import { addMachine, download, HOST, sha256 } from "../software/vendor-stack";

/** The folder `bucket` stands for the bucket. */
const AWS = `#!/bin/sh
case "$*" in
  *get-caller-identity*) echo '{"Account": "1"}' ;;
  "s3 cp "*) shift $(($# - 2)); cp -R "$1" "$HOME/bucket" ;;
esac
`;

const [project, servers] = [new Project(), new VendorServers(newCertificate([HOST]))];
afterAll(() => {
  servers.stop();
  project.remove();
});

test("mirror copies a download into the bucket, and locks it", async () => {
  const url = `https://${HOST}/tool`;
  servers.files.set(url, "a tool");
  Object.assign(project.environment, await servers.start(project.folder));
  writeFileSync(join(project.folder, "aws"), AWS);
  project.synthesize((stack) => addMachine(stack, { downloads: [download(url, "a tool")] }));

  expect(await project.run("mirror", "s3://software/mesos")).toMatchObject({ status: 0 });
  const file = { file: "tool", sha256: sha256("a tool") };
  expect(Object.values(project.lock.entries)).toMatchObject([[file]]);
  expect(readFileSync(objectUrl(join(project.folder, "bucket"), file), "utf8")).toBe("a tool");
});
