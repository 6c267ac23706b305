import { readFileSync } from "node:fs";
import { userInfo } from "node:os";
import { join } from "node:path";
import { DockerEngine, Secret } from "../../../lib";
import { describeUnless } from "../../support/describe-unless";
import { pythonNamed, PYTHONS } from "../../support/programs/pythons";
import { inFolder, output } from "../../support/tools";
import { agent, contentOf } from "./agents";

const HUB = {
  registry: "https://index.docker.io/v1/",
  username: "büro",
  password: Secret.unsafePlainText('p:ä"$s\\'),
};
const docker = DockerEngine.distribution();

describe.each(PYTHONS)("Docker's configuration file, written by %s", (command) => {
  const python = pythonNamed(command);

  describeUnless(python === undefined ? [command] : [], "the script", () => {
    test("writes all credentials in Docker's format", () => {
      const machine = agent({
        docker,
        dockerRegistries: [HUB, { ...HUB, registry: "registry.example.com:5000", username: "x" }],
      });
      const files = JSON.parse(contentOf(machine, "/etc/mesos-constructs/secrets.json") ?? "");
      inFolder((folder) => {
        const path = join(folder, "config.json");
        const description = join(folder, "secrets.json");
        const script = join(folder, "write-secrets");
        output("tee", [description], { input: JSON.stringify([{ ...files[0], path, owner: userInfo().username }]) });
        output("tee", [script], { input: contentOf(machine, "/usr/local/sbin/write-secrets") });
        output(python as string, [script, description]);
        const base64 = (text: string) => Buffer.from(text).toString("base64");
        expect(JSON.parse(readFileSync(path, "utf8"))).toEqual({
          auths: {
            "https://index.docker.io/v1/": { auth: base64('büro:p:ä"$s\\') },
            "registry.example.com:5000": { auth: base64('x:p:ä"$s\\') },
          },
        });
      });
    });
  });
});
