import { readFileSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { S3Object } from "@cdktf/provider-aws/lib/s3-object";
import { SsmParameter } from "@cdktf/provider-aws/lib/ssm-parameter";
import { TerraformHclModule, TerraformResource, TerraformStack } from "cdktf";
import { ClusterSecurity, MesosAgentPool, MesosMasters, Secret, SoftwareMirror, ZooKeeperEnsemble } from "../../../lib";
import { downloadKey } from "../../../lib/contracts/software/lock-file";
import { missingForVendors } from "../../fakes/vendors/repositories";
import { newNetwork } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { addMachine, HOST, sha256 } from "../software/vendor-stack";
import { TOOL, aws, error, project, readsSecret, servers, setUpVendors, step, tool } from "./step";

const SECRET_ARN = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:token-AbCdEf";

describeUnless(missingForVendors(), "the early check", () => {
  setUpVendors();

  describe("secrets", () => {
    const parameter = Secret.fromParameter("/team/token");

    test.each<[string, Secret, string[], RegExp]>([
      ["a missing parameter", parameter, [], /^stops[^]*- secret \/team\/token: does not exist\n +Fix: create it/],
      ["one that it may only list", parameter, [error("get-parameters", "AccessDeniedException")], /^stops[^]*does not exist/],
      [
        "an existing one that it may only list",
        parameter,
        [error("get-parameters", "AccessDeniedException"), `*describe-parameters*) echo '["/team/token"]'`],
        /^continues\n.* no fault in its 3 checks/,
      ],
      ["one that it may not see", parameter, [error("-parameters", "AccessDeniedException")], /^continues\nNot checked/],
      [
        "a missing secret",
        Secret.fromSecretsManager(SECRET_ARN),
        [error("describe-secret", "ResourceNotFoundException")],
        /^stops/,
      ],
      [
        "a denied secret",
        Secret.fromSecretsManager(SECRET_ARN),
        [error("describe-secret", "AccessDeniedException")],
        /^continues\nNot/,
      ],
    ])("judges %s", async (_, secret, cases, expected) => {
      project.synthesize((stack) => readsSecret(stack, secret));
      aws(...cases);
      expect(await step()).toMatch(expected);
    });

    const stored = (name: string) => (stack: TerraformStack) =>
      new SsmParameter(stack, "Own", { name, type: "String", value: "x" });
    const command = {
      terraformResourceType: "terraform_data",
      provisioners: [{ type: "local-exec" as const, command: "./create" }],
    };

    test.each<[string, string, (stack: TerraformStack) => unknown]>([
      ["continues", "its parameter", stored("/team/token")],
      ["continues", "a parameter with a computed name", stored("/${var.team}/token")],
      ["continues", "a module", (stack) => new TerraformHclModule(stack, "Own", { source: "example/secrets/aws" })],
      ["continues", "a command", (stack) => new TerraformResource(stack, "Own", command)],
      ["stops", "a different parameter", stored("/${var.team}/other")],
    ])("%s if the stack has %s", async (expected, _, add) => {
      project.synthesize((stack) => [readsSecret(stack, parameter), add(stack)]);
      expect((await step()).split("\n")[0]).toBe(expected);
    });

    test("that the deployment creates are no fault", async () => {
      project.synthesize((stack) => {
        const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
        const masters = new MesosMasters(stack, "Masters", {
          zooKeeper,
          security: ClusterSecurity.closed({ parameters: "/mesos" }),
        });
        new MesosAgentPool(stack, "Agents", { masters, size: 20 });
      });
      expect(await step()).not.toContain("secret");
      expect(readFileSync(join(project.folder, "calls"), "utf8")).not.toContain("get-parameters ");
    });
  });

  test.each([
    ["s3://own/tools/tool", "tools/tool", "continues"],
    ["s3://own/tools/tool", "tools/other", "stops"],
    [`https://${HOST}/tools/tool`, "tools/tool", "continues"],
  ])("with the missing %s and an upload of %s, it %s", async (url, objectKey, expected) => {
    project.synthesize((stack) => [addMachine(stack, tool(url)), new S3Object(stack, "Own", { bucket: "own", key: objectKey })]);
    expect((await step()).split("\n")[0]).toBe(expected);
  });

  test("with a mirror, it looks for the locked objects, and needs neither the lock file nor a vendor", async () => {
    const file = { name: "tool", origin: TOOL, sha256: sha256("a tool"), file: "tool" };
    const entries = { [downloadKey(file.sha256)]: [file], unused: [{ ...file, file: "unused" }] };
    writeFileSync(project.lockFile, JSON.stringify({ version: 1, location: "s3://own/mesos", entries }));
    project.synthesize((stack) => [
      addMachine(stack, tool()),
      new SoftwareMirror(stack, "Mirror", { lockFile: project.lockFile }),
    ]);
    rmSync(project.lockFile);
    aws(error("list-objects", "NoSuchBucket"));
    expect(await step()).toMatch(/^stops[^]*\/tool does not exist\n +Fix: run `.* mirror s3:\/\/own\/mesos`/);
    aws(`*list-objects*--prefix=mesos/*) echo '["mesos/${file.sha256}/tool"]'`);
    expect(await step()).toMatch(/^continues\n.* no fault in its 3 checks/);
    expect(servers.requests).toEqual([]);
  });
});
