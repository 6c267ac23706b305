import { existsSync, mkdtempSync, readFileSync, rmSync } from "fs";
import { tmpdir, userInfo } from "os";
import { join } from "path";
import { SecretFile } from "../../lib/machine/machine-fragment";
import { Secret } from "../../lib/machine/secrets/secret";
import { FakeAws, Setup } from "../fakes/secrets/fake-aws";
import { BootOptions, writeSecretFiles } from "../fakes/secrets/write-secret-files";
import { PYTHONS } from "../support/programs/pythons";

const YESTERDAY = new Date(Date.now() - 86_400_000);
const TOMORROW = new Date(Date.now() + 86_400_000);
const NOBODY = { AWS_EC2_METADATA_SERVICE_ENDPOINT: "http://127.0.0.1:1" };
const OLD: Setup = { parameters: { a: "old a" }, secrets: { b: '{"field":"old b"}' } };
const ROTATED: Setup = { parameters: { a: "new a" }, secrets: { b: '{"field":"new b"}' } };
const ONLY_PARAMETERS = { Statement: [{ Effect: "Allow", Action: "ssm:*", Resource: "*" }] };

describe("write-secrets at a later boot, in front of AWS,", () => {
  let aws: FakeAws;
  beforeAll(async () => {
    aws = await FakeAws.start();
  });
  afterAll(() => aws.stop());

  describe.each(PYTHONS)("run by %s", (python) => {
    let folder: string;
    beforeEach(() => {
      folder = mkdtempSync(join(tmpdir(), "later-boot-"));
    });
    afterEach(() => rmSync(folder, { recursive: true }));

    /** The second boot of a machine with two secret files, after a change of the second file or of AWS. */
    const secondBoot = async (happens: (path: string) => unknown, boot: BootOptions = {}) => {
      const { b } = await aws.setUp(OLD);
      const [first, second] = [join(folder, "a"), join(folder, "b")];
      const file = (path: string, secret: Secret): SecretFile => ({
        path,
        mode: "0400",
        owner: userInfo().username,
        content: [{ secret: secret._reference }],
        before: [],
      });
      const files = [file(first, Secret.fromParameter("a")), file(second, Secret.fromSecretsManager(b, { jsonField: "field" }))];
      const run = (options: BootOptions) =>
        writeSecretFiles(python, folder, files, { environment: aws.environment, describedAt: YESTERDAY, ...options });
      expect(run({})).toMatchObject({ status: 0, output: "" });
      await happens(second);
      const { status, output, waits } = run(boot);
      const contents = [first, second].map((path) => (existsSync(path) ? readFileSync(path, "utf8") : "gone"));
      return { status, said: output.replaceAll(folder, "").replaceAll(b, "B"), tries: waits.length, contents };
    };

    test("writes changed secrets", async () => {
      const written = { status: 0, said: "", tries: 0, contents: ["new a", "new b"] };
      expect(await secondBoot(() => aws.setUp(ROTATED))).toEqual(written);
    });

    test("changes no file if AWS does not answer, and writes a warning to the journal", async () => {
      expect(await secondBoot(() => undefined, { environment: NOBODY })).toEqual({
        status: 0,
        said: expect.stringMatching(/^<4>write-secrets: \/a: a: .*Connection refused.*; keeping the existing files\n$/),
        tries: 5,
        contents: ["old a", "old b"],
      });
    });

    test("changes no file if AWS denies one secret", async () => {
      const role = { name: "Nodes", policies: [ONLY_PARAMETERS], managedPolicies: [] };
      expect(await secondBoot(() => aws.setUp({ ...ROTATED, instances: { "127.0.0.1": role } }))).toEqual({
        status: 0,
        said: expect.stringMatching(/^<4>write-secrets: \/b: B: .*AccessDeniedException.*; keeping the existing files\n$/),
        tries: 5,
        contents: ["old a", "old b"],
      });
    });

    test.each([
      ["a file is gone", (path: string) => rmSync(path), YESTERDAY, ["old a", "gone"]],
      ["the description of the files is a newer one", () => undefined, TOMORROW, ["old a", "old b"]],
    ])("fails if AWS does not answer and %s", async (_, happens, describedAt, contents) => {
      expect(await secondBoot(happens, { environment: NOBODY, describedAt })).toEqual({
        status: 1,
        said: expect.stringMatching(/^write-secrets: \/a: a: .*Connection refused[^;]*\n$/),
        tries: 30,
        contents,
      });
    });

    test("writes no secret if one changed value is invalid", async () => {
      expect(await secondBoot(() => aws.setUp({ ...ROTATED, secrets: { b: '{"other":"new b"}' } }))).toEqual({
        status: 1,
        said: "write-secrets: /b: B: must be UTF-8 text, and a jsonField must name one value in it\n",
        tries: 0,
        contents: ["old a", "old b"],
      });
    });
  });
});
