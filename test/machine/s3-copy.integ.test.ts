import { spawnSync } from "child_process";
import { createHash, randomBytes } from "crypto";
import { readFileSync, writeFileSync } from "fs";
import { join } from "path";
import { OperatingSystem } from "../../lib";
import { s3CopyFile } from "../../lib/machine/software/s3-downloads";
import { EmbeddedAws } from "../../scripts/embedded-aws/embedded-aws";
import { FakeAws } from "../fakes/secrets/fake-aws";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { HANGS, temporaryFolder } from "../support/tools";

describe("s3-copy", () => {
  const folder = temporaryFolder();
  const [script, source, target, notes] = ["s3-copy", "source", "target", "notes"].map((name) => join(folder, name));
  const content = randomBytes(200_000);
  let store: EmbeddedAws;
  let aws: FakeAws;

  const request = (method: string, url: string) =>
    fetch(url.replace("s3:/", store.endpoint), {
      method,
      headers: { authorization: `AWS4-HMAC-SHA256 Credential=${store.accessKeyId}/20200101/us-east-1/s3/aws4_request` },
    });

  beforeAll(async () => {
    [store, aws] = await Promise.all([EmbeddedAws.start(), FakeAws.start()]);
    await request("PUT", "s3://example.builds");
    writeFileSync(script, s3CopyFile(OperatingSystem.DEBIAN_12).content);
    writeFileSync(source, content);
  }, HANGS);
  afterAll(() => Promise.all([store.stop(), aws.stop()]));

  describe.each(PYTHONS)("with %s", (python) => {
    const url = `s3://example.builds/${python}/a+b=1.tar.gz`;

    function copy(from: string, to: string) {
      writeFileSync(notes, "");
      const env = { ...aws.environment, NOTES: notes, PYTHONPATH: join(__dirname, "../fakes/secrets") };
      const { status, stderr } = spawnSync(pythonPath(python), ["-B", script, from, to], {
        env,
        encoding: "utf8",
        timeout: HANGS,
      });
      return { status, stderr, waits: readFileSync(notes, "utf8").split("sleep").length - 1 };
    }

    test("uploads a file with its checksum, and never overwrites it", async () => {
      await aws.setUp({ s3: { endpoint: store.endpoint } });
      expect(copy(source, url)).toEqual({ status: 0, stderr: "", waits: 0 });
      expect(copy(script, url)).toEqual({ status: 0, stderr: "", waits: 0 });
      const { headers } = await request("HEAD", url);
      expect(headers.get("x-amz-meta-sha256")).toBe(createHash("sha256").update(content).digest("hex"));
    });

    test("downloads from a bucket in a different region", async () => {
      await aws.setUp({ s3: { endpoint: store.endpoint, region: "us-west-2" } });
      writeFileSync(target, "old");
      expect(copy(url, target)).toEqual({ status: 0, stderr: "", waits: 1 });
      expect(readFileSync(target).equals(content)).toBe(true);
    });

    test("waits for a missing permission, and then prints the reason", async () => {
      const instances = { "127.0.0.1": { name: "none", policies: [], managedPolicies: [] } };
      await aws.setUp({ s3: { endpoint: store.endpoint }, instances });
      expect(copy(url, target)).toEqual({ status: 1, stderr: "s3-copy: HTTP Error 403: FORBIDDEN Access Denied\n", waits: 30 });
    });
  });
});
