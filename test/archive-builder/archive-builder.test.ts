import { randomBytes } from "crypto";
import { gzipSync } from "zlib";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { Testing } from "cdktf";
import { ArchiveBuilder, ArchiveBuilderProps, Duration, MachineImage, OperatingSystem, Size } from "../../lib";
import { buildUserData, resolveBuild } from "../../lib/archive-builder/build";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";

type Changes = Partial<ArchiveBuilderProps>;

const PROPS = { commands: ["mkdir out", "echo hello > out/greeting"], folder: "out" };

function create(changes: Changes = {}, stack = newStack()) {
  const { url } = new ArchiveBuilder(stack, "Build", { network: newNetwork(stack), ...PROPS, ...changes });
  return { stack, key: url.slice(url.indexOf("archives/")) };
}

test("keeps the names of existing archives", () => {
  expect(create().key).toBe("archives/c71d750148f614d9221fdd5f682bf8e4.tar.gz");
});

test.each<[string, boolean, Changes]>([
  ["commands", true, { commands: ["true"] }],
  ["folder", true, { folder: "other" }],
  ["image", true, { image: MachineImage.ami("ami-1") }],
  ["system", true, { operatingSystem: OperatingSystem.DEBIAN_12 }],
  ["spelling of the folder", false, { folder: "/build/out/" }],
  ["limits", false, { instanceType: "c5.large", timeout: Duration.hours(1), rootVolumeSize: Size.gibibytes(30) }],
])("a change of the %s needs a new archive: %s", (_, isNew, changes) => {
  expect(create(changes).key !== create().key).toBe(isNew);
});

test("lets the instance only upload its archive and log, and opens no port", () => {
  const { stack, key } = create({ bucketName: "builds" });
  const synthesized = Synthesized.of(stack);
  const policies = Object.values(synthesized.resources("aws_iam_role_policy"));
  expect(policies.flatMap(({ policy }) => JSON.parse((policy as string).replace(/\$\{.*?\}/g, "aws")).Statement)).toEqual(
    [key, `${key}.log`].map((name) => ({ Effect: "Allow", Action: "s3:PutObject", Resource: `arn:aws:s3:::builds/${name}` })),
  );
  for (const type of ["aws_iam_role_policy_attachment", "aws_vpc_security_group_ingress_rule", "aws_s3_bucket"]) {
    expect(synthesized.resources(type)).toEqual({});
  }
});

test("builds after the permissions and the outbound rules exist", () => {
  const { depends_on: before } = Synthesized.of(create().stack).resource("terraform_data", "Build/build");
  expect((before as string[]).map((address) => address.split(".")[0])).toEqual(
    expect.arrayContaining(["aws_iam_role_policy", "aws_vpc_security_group_egress_rule", "aws_s3_bucket_public_access_block"]),
  );
});

test("uses the provider's credentials, unless profile is set", () => {
  const credentials = (changes: Changes) => {
    const { stack } = create(changes);
    Object.assign(stack.node.findChild("aws"), { profile: "ci", assumeRole: [{ roleArn: "arn:deploy" }] });
    return Synthesized.of(stack).resource("terraform_data", "Build/cancel").input;
  };
  expect(credentials({})).toMatchObject({ PROFILE: "ci", ROLE_ARN: "arn:deploy" });
  expect(credentials({ profile: "builds" })).toMatchObject({ PROFILE: "builds", ROLE_ARN: "" });
});

test("warns about credentials that the AWS CLI cannot use", () => {
  const { stack } = create();
  (stack.node.findChild("aws") as AwsProvider).accessKey = "example";
  Testing.synth(stack, true);
  expect(warnings(stack)).toEqual([expect.stringMatching(/^test\/Build: the AWS CLI cannot use access_key .*; set profile$/)]);
});

test("fits the longest commands into user data, with the mirror of CentOS", () => {
  const build = resolveBuild("Build", {
    commands: [randomBytes(6850).toString("base64")],
    folder: "out",
    operatingSystem: OperatingSystem.centos7From("https://mirror.example.com"),
    image: MachineImage.ami("ami-1"),
  });
  const userData = buildUserData(build, `s3://${"b".repeat(180)}`, gzipSync(build.commands).toString("base64"));
  expect(userData.length).toBeLessThan(16_000);
  expect(userData).toMatch(/#!\/usr\/bin\/python2\.7'[^]*baseurl=https:\/\/mirror\.example\.com/);
});

test.each<[string, Changes]>([
  ["commands must not be empty", { commands: [" "] }],
  ["commands must have at most 7000 bytes", { commands: [randomBytes(7000).toString("base64")] }],
  ["folder must be the path of a directory", { folder: "/" }],
  ["folder must be the path of a directory", { folder: "out/../.." }],
  ["folder must be the path of a directory", { folder: "$HOME" }],
  ["bucketName must be the name of an S3 bucket", { bucketName: "s3://builds" }],
  ["timeout must be a Duration of whole seconds, at least 1", { timeout: Duration.seconds(0) }],
  ["image must be for arm64", { instanceType: "m7g.large", image: MachineImage.lookup({ owner: "self", name: "builder-*" }) }],
  ["image is required", { operatingSystem: OperatingSystem.CENTOS_7 }],
  ["permissionsBoundary cannot be combined", { permissionsBoundary: "arn:boundary", instanceProfileName: "ours" }],
])("rejects invalid properties: %s", (message, changes) => {
  expect(() => create(changes)).toThrow(`[test/Build] ${message}`);
});
