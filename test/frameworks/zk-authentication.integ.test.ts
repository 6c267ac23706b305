import { readFileSync, statSync } from "fs";
import { userInfo } from "os";
import { join } from "path";
import { Secret } from "../../lib";
import { stateUrl, stateUrlVariable } from "../../lib/frameworks/framework-role";
import { writeSecretFiles } from "../fakes/secrets/write-secret-files";
import { describeUnless } from "../support/describe-unless";
import { missingSystemdReader, readBySystemd } from "../support/formats/environment-file";
import { inFolder } from "../support/tools";

describeUnless(missingSystemdReader, "the URL of the state, with special characters in user and password", () => {
  const username = 'st"a$te`\\@';
  const password = "p:ss w/ord?#%2F$`\"'\\{}";
  const url = `zk://${username}:${password}@a:2181,b:2181/marathon`;
  const authentication = { username, password: Secret.unsafePlainText(password) };

  test("is read correctly by systemd and the start script", () => {
    inFolder((folder) => {
      const file = (name: string) => ({ path: join(folder, name), mode: "0400", owner: userInfo().username, before: [] });
      const zkUrl = "zk://a:2181,b:2181/marathon";
      const files = [
        { ...file("variables"), content: stateUrlVariable("MARATHON_ZK", zkUrl, authentication) },
        { ...file("zk"), content: stateUrl(zkUrl, authentication) },
      ];
      expect(writeSecretFiles("python3", folder, files).output).toBe("");
      const [variables, text] = files.map(({ path }) => readFileSync(path, "utf8"));
      expect(readBySystemd(variables)).toEqual({ MARATHON_ZK: url });
      expect(text).toBe(`${url}\n`);
      expect(files.map(({ path }) => (statSync(path).mode & 0o777).toString(8))).toEqual(["400", "400"]);
    });
  });
});
