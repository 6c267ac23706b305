import { TerraformVariable } from "cdktf";
import { DockerEngine, ImageProvider, MesosAgentPool, Secret } from "../../../lib";
import { Synthesized } from "../../support/cluster";
import { describeUnless } from "../../support/describe-unless";
import { missingSystemdAnalyze, unitComplaints } from "../../support/formats/systemd-analyze";
import { evaluate } from "../../support/terraform/evaluate";
import { withMasters } from "../clusters";
import { agent, contentOf, flagFiles, XENIAL } from "./agents";

const REGISTRY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
const ecrRepositories = [`${REGISTRY}/team/*`];
const docker = DockerEngine.distribution();
const imageProviders = [ImageProvider.DOCKER];
const CONFIG = "/etc/mesos-constructs/docker/config.json";

test("makes Docker's client call the credential helper, whose cache stays out of sandboxes", () => {
  const machine = agent({ docker, ecrRepositories });
  expect(machine.packages).toContain("amazon-ecr-credential-helper");
  expect(JSON.parse(machine.file(CONFIG).content)).toEqual({ auths: {}, credHelpers: { [REGISTRY]: "ecr-login" } });
  expect(machine.text).toContain("Environment=DOCKER_CONFIG=/etc/mesos-constructs/docker\n");
  expect(machine.text).toContain("Environment=AWS_ECR_CACHE_DIR=/run/ecr-login\n");
  expect(machine.text).not.toContain("ecr-login.timer");
});

test("gives the Mesos containerizer no flag with a token, and no Docker engine", () => {
  const machine = agent({ imageProviders, ecrRepositories });
  expect(flagFiles(machine)).not.toHaveProperty("docker_config");
  expect(contentOf(machine, CONFIG)).toBeUndefined();
  expect(machine.text).toContain("Wants=ecr-login.service ecr-login.timer\n");
  expect(machine.text).toMatch(/Package: .*docker\.io/);
});

describeUnless(missingSystemdAnalyze, "systemd", () => {
  test("accepts the service and the timer", () => {
    const units = agent({ imageProviders, ecrRepositories }).files.filter(({ path }) => /ecr-login\.(service|timer)$/.test(path));
    expect([units.length, unitComplaints(units)]).toEqual([2, ""]);
  });
});

test("shares Docker's file with dockerRegistries", () => {
  const dockerRegistries = [{ registry: "quay.io", username: "ci", password: Secret.fromParameter("/quay") }];
  const machine = agent({ docker, dockerRegistries, ecrRepositories });
  expect(contentOf(machine, CONFIG)).toBeUndefined();
  expect(contentOf(machine, "/etc/mesos-constructs/secrets.json")).toMatch(/quay\.io.*credHelpers.*ecr-login/);
});

test("allows pulls from literal URLs, references, and whole registries", () => {
  const { stack, masters } = withMasters();
  const url = new TerraformVariable(stack, "url", { type: "string" }).stringValue;
  new MesosAgentPool(stack, "Agents", { masters, docker, ecrRepositories: [`${REGISTRY}/team/*`, url, REGISTRY] });
  const { policy } = Synthesized.of(stack).resource("aws_iam_role_policy", "Agents/Nodes/permissions");
  const template = String(policy).replace(/\$\{data\.aws_partition[^}]*\}/g, "aws");
  const { Statement } = JSON.parse(evaluate(template, { url: "210987654321.dkr.ecr.us-east-2.amazonaws.com/a/b" }));
  const Action = ["ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer", "ecr:BatchCheckLayerAvailability"];
  expect(Statement).toEqual([
    { Effect: "Allow", Action: "ecr:GetAuthorizationToken", Resource: "*" },
    { Effect: "Allow", Action, Resource: "arn:aws:ecr:eu-west-1:123456789012:repository/team/*" },
    { Effect: "Allow", Action, Resource: "arn:aws:ecr:us-east-2:210987654321:repository/a/b" },
    { Effect: "Allow", Action, Resource: "arn:aws:ecr:eu-west-1:123456789012:repository/*" },
  ]);
});

test.each([
  [{ ecrRepositories }, /ecrRepositories requires agents that run Docker images/],
  [{ docker, ecrRepositories: [] }, /ecrRepositories must not be empty/],
  [{ docker, ecrRepositories: ["web"] }, /must contain URLs of ECR repositories/],
  [{ docker, ecrRepositories: [`${REGISTRY}/web:1`] }, /without a scheme and a tag/],
  [
    { docker, ecrRepositories, flags: { dockerConfig: { auths: {} } } },
    /dockerConfig cannot be set together with ecrRepositories/,
  ],
  [{ docker, ecrRepositories, ...XENIAL }, /ecrRepositories requires one of .*Debian 12/],
  [{ imageProviders, ecrRepositories, environment: { CURL_HOME: "/a" } }, /"CURL_HOME"; leave it out: ecrRepositories sets it/],
])("rejects invalid settings %#", (props, message) => {
  const { stack, masters } = withMasters("packages" in props ? XENIAL : {});
  expect(() => new MesosAgentPool(stack, "Agents", { masters, ...props })).toThrow(message);
});
