import { DataAwsEcrImage } from "@cdktf/provider-aws/lib/data-aws-ecr-image";
import { DataAwsPartition } from "@cdktf/provider-aws/lib/data-aws-partition";
import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { Aspects, Fn, Lazy, TerraformLocal, TerraformStack, TerraformVariable } from "cdktf";
import { MachineContent, MesosAgentPoolProps, Secret } from "../../lib";
import { warningsWithId } from "../support/cluster";
import { needsCluster, withAspects } from "./needs-cluster";

const REGISTRY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
const from = (image: string) => ({ container: { docker: { image } } });
const repositoryIn = (stack: TerraformStack, id = "Images") => new EcrRepository(stack, id, { name: "shop" });
const variableIn = (stack: TerraformStack, fallback?: string) =>
  new TerraformVariable(stack, `value${stack.node.children.length}`, { default: fallback }).stringValue;
const loginFor = (registry: string) => ({
  dockerRegistries: [{ registry, username: "acme", password: Secret.fromParameter("/registry") }],
});

function accessOf(stack: TerraformStack) {
  const result = withAspects(stack);
  const policies = JSON.stringify(Object.values(result.resources("aws_iam_role_policy")));
  return {
    repositories: policies.match(/(?<=:repository\/)([\w/*]+|\$\{.*?\})/g) ?? [],
    logins: JSON.stringify(result.json).match(/credHelpers.*?\\n {2}\}|credHelpers.{400}/)?.[0] ?? "",
    warnings: warningsWithId(stack, "no-ecr-access"),
  };
}

function clusterWith(imageIn: (stack: TerraformStack) => string, pool: Partial<MesosAgentPoolProps> = {}): TerraformStack {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents", pool);
  addApplication("Shop", from(imageIn(stack)));
  return stack;
}

describe.each<[string, (stack: TerraformStack) => string]>([
  ["imageUri", (stack) => new DataAwsEcrImage(stack, "Image", { repositoryName: "shop", imageTag: "1" }).imageUri],
  ["Fn.format()", (stack) => Fn.format("%s:v%d", [repositoryIn(stack).repositoryUrl, 7])],
  ["Fn.join()", (stack) => Fn.join(":", [repositoryIn(stack).repositoryUrl, variableIn(stack)])],
  [
    "nested calls",
    (stack) => `${Fn.join("/", [Fn.format("%s.dkr.ecr.eu-west-1.amazonaws.com", [variableIn(stack)]), "shop"])}:1`,
  ],
  ["dnsSuffix", (stack) => `123456789012.dkr.ecr.eu-west-1.${new DataAwsPartition(stack, "Partition").dnsSuffix}/shop:1`],
])("an image with %s", (_, imageIn) => {
  test("gets its permission and its login", () => {
    expect(accessOf(clusterWith(imageIn))).toEqual({
      repositories: ["shop"],
      logins: expect.stringContaining(".dkr.ecr."),
      warnings: [],
    });
  });

  test("gets no warning on a pool that lists it", () => {
    const { repositories, warnings } = accessOf(clusterWith(imageIn, { ecrRepositories: [`${REGISTRY}/shop`] }));
    expect([[...new Set(repositories)], warnings]).toEqual([["shop"], []]);
  });
});

test("an imageUri from a different account names its own registry", () => {
  const config = { repositoryName: "shop", imageTag: "1", registryId: "210987654321" };
  const { repositories, logins } = accessOf(clusterWith((stack) => new DataAwsEcrImage(stack, "Image", config).imageUri));
  expect([...repositories, logins]).toEqual(Array(2).fill(expect.stringContaining("data.aws_ecr_image.Image.image_uri")));
});

test("warns if references can hide a registry of ECR, unless the pool has a source of images", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents");
  addPool("Listed", { ecrRepositories: [`${REGISTRY}/*`] });
  addPool("LoggedIn", loginFor("quay.io"));
  const { nodes } = addPool("Own");
  new MachineContent(stack, "Login", { nodes, files: [{ path: "/root/.docker/config.json", content: "{}" }] });

  const hidden = {
    Whole: variableIn(stack),
    Registry: `${variableIn(stack)}/shop:1`,
    Default: `${variableIn(stack, `${REGISTRY}/shop`)}:1`,
    Local: new TerraformLocal(stack, "image", `${REGISTRY}/shop:1`).asString,
    Call: Fn.lower(`${repositoryIn(stack).repositoryUrl}:1`),
  };
  const others = {
    Tag: `shop:${variableIn(stack)}`,
    Host: `${variableIn(stack)}.example.com/shop:1`,
    Public: variableIn(stack, "nginx:1.27"),
    Lazy: Lazy.stringValue({ produce: () => "nginx:1.27" }),
    Formatted: Fn.format("nginx:%s", [variableIn(stack)]),
  };
  Object.entries({ ...hidden, ...others }).forEach(([id, image]) => addApplication(id, from(image)));

  expect(warningsWithId(stack, "no-ecr-access")).toEqual(
    Object.keys(hidden).map((id) => expect.stringMatching(`^test/${id}: .* cannot tell .* ecrRepositories of test/Agents`)),
  );
});

test("warns about a dual-stack address", () => {
  const stack = clusterWith(() => "123456789012.dkr-ecr.eu-west-1.on.aws/shop:1");
  expect(warningsWithId(stack, "no-ecr-access")).toEqual([expect.stringMatching(/dual-stack.*\.amazonaws\.com$/)]);
});

test("names the pools that lack the login of a different pool", () => {
  const { stack, addPool, addApplication } = needsCluster();
  const dockerRegistries = ["ghcr.io", "https://index.docker.io/v1/"].flatMap((each) => loginFor(each).dockerRegistries);
  const pool = addPool("Agents", { dockerRegistries });
  addApplication("Shop", from("ghcr.io/acme/shop:1"));
  addApplication("Hub", from("acme/hub:1"));
  addApplication("Public", from("bitnami/redis:7"));
  addApplication("Placed", { ...from("ghcr.io/acme/shop:1"), pool });
  addPool("Later");
  addPool("Equipped", { dockerRegistries });

  expect(warningsWithId(stack, "no-registry-login")).toEqual(
    ["Shop", "Hub"].map((id) => expect.stringMatching(`^test/${id}: test/Later can run .* that test/Agents has`)),
  );
});

describe("a later change of a repository", () => {
  function changed(change: (repository: EcrRepository) => void) {
    const stack = clusterWith((scope) => `${repositoryIn(scope).repositoryUrl}:1`);
    Aspects.of(stack).add({ visit: (construct) => construct instanceof EcrRepository && change(construct) });
    return accessOf(stack);
  }

  test("of its name reaches the permission", () => {
    expect(changed((repository) => (repository.name = "acme/shop"))).toMatchObject({ repositories: ["acme/shop"], warnings: [] });
    expect(changed((repository) => repository.addOverride("name", "acme/shop")).repositories).toEqual(["acme/shop"]);
  });

  test("of its region is a warning", () => {
    const { warnings } = changed((repository) => repository.addOverride("region", "us-east-1"));
    expect(warnings).toEqual([expect.stringContaining("different region or provider")]);
  });

  test("of its logical ID works for a repository that no image uses", () => {
    const { stack, addPool, addApplication } = needsCluster();
    const [used, newer] = ["Used", "Newer"].map((id) => repositoryIn(stack, id));
    addPool("Agents");
    addApplication("Shop", from(`${used.repositoryUrl}:1`));
    newer.overrideLogicalId("kept");
    expect(Object.keys(withAspects(stack).json.resource.aws_ecr_repository)).toEqual(["Used", "kept"]);
  });
});
