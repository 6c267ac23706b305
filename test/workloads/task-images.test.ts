import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { App, TerraformStack } from "cdktf";
import { MachineContent, MesosAgentPool, Port } from "../../lib";
import { newStack, Synthesized, warningsWithId } from "../support/cluster";
import { needsCluster } from "./needs-cluster";

const REGISTRY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com";
const from = (image: string) => ({ container: { docker: { image } } });
const imageIn = (stack: TerraformStack, name: string) =>
  from(`${new EcrRepository(stack, `${name} images`, { name }).repositoryUrl}:1.4`);

/** The machines of a pool, and the repositories that their role can read. */
function contentOf(stack: TerraformStack, pool = "Agents") {
  const result = Synthesized.of(stack);
  const own = (type: string) => Object.entries(result.resources(type)).filter(([path]) => path.startsWith(`${pool}/`));
  return {
    machines: JSON.stringify([own("aws_instance"), own("null_resource"), result.json.locals.mesos_texts]),
    repositories: JSON.stringify(own("aws_iam_role_policy")).match(/(?<=:repository\/)[\w/*]+/g) ?? [],
  };
}

test("gives a later pool the same machines as ecrRepositories does", () => {
  const [derived, listed] = [undefined, [`${REGISTRY}/team/*`]].map((ecrRepositories) => {
    const { stack, addPool, addApplication, addJob } = needsCluster();
    addApplication("Shop", from(`${REGISTRY}/team/shop:1`));
    addPool("Agents", { ecrRepositories });
    addJob("Report", { docker: { image: `${REGISTRY}/team/report@sha256:${"0a".repeat(32)}` } });
    expect(warningsWithId(stack, "no-ecr-access")).toEqual([]);
    return contentOf(stack);
  });
  expect([derived.repositories, listed.repositories]).toEqual([["team/shop", "team/report"], ["team/*"]]);
  expect(derived.machines.includes("credHelpers")).toBe(true);
  expect(derived.machines === listed.machines).toBe(true);
});

test("follows references, and changes no machine for a further repository", () => {
  const [one, two] = [["shop"], ["api", "shop"]].map((names) => {
    const { stack, addPool, addApplication } = needsCluster();
    const pool = addPool("Agents");
    names.forEach((name) => addApplication(name, imageIn(stack, name)));
    const { machines, repositories } = contentOf(stack, pool.node.id);
    return { repositories, logins: machines.match(/credHelpers.{300}/g) };
  });
  expect(two).toEqual({ repositories: ["api", "shop"], logins: one.logins });
  expect(one.logins?.[0]).toContain("data.aws_caller_identity.Agents_Registry");
});

test("grants only the repositories that a pool lacks and needs", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents", { ecrRepositories: [`${REGISTRY}/team/*`] });
  addApplication("Shop", from(`${REGISTRY}/team/shop:1`));
  addApplication("Api", imageIn(stack, "api"));
  addApplication("Pay", { ...imageIn(stack, "pay"), pool: addPool("Payments", { dedicated: true }) });
  expect(["Agents", "Payments"].map((pool) => contentOf(stack, pool).repositories)).toEqual([["team/*", "api"], ["pay"]]);
});

test("does not take a listed registry for that of a reference, or any archive for a login", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents", { ecrRepositories: [`${REGISTRY}/*`] });
  addPool("More");
  const fetch = ["credit-model.tar.gz", "schema-registry.tgz", "docker-compose.zip"].map((name) => ({
    uri: `https://example.com/${name}`,
  }));
  addApplication("Shop", { ...imageIn(stack, "shop"), fetch });

  const { machines, repositories } = contentOf(stack);
  expect(repositories).toEqual(["*", "shop"]);
  expect(machines.includes("data.aws_caller_identity.Agents_Registry")).toBe(true);
  expect(warningsWithId(stack, "no-ecr-access")).toEqual([]);
});

test.each(["a task", "machine content"])("keeps a login that %s brings later", (source) => {
  const { stack, addPool, addApplication } = needsCluster();
  const { nodes } = addPool("Agents");
  addApplication("Shop", from(`${REGISTRY}/shop:1`));
  if (source === "a task") {
    addApplication("Old", { ...from("quay.io/old:1"), fetch: [{ uri: "file:///etc/docker.tar.gz" }] });
  } else {
    new MachineContent(stack, "Login", { nodes, files: [{ path: "/root/.docker/config.json", content: "{}" }] });
  }
  expect(contentOf(stack).machines.includes("DOCKER_CONFIG")).toBe(false);
  expect(warningsWithId(stack, "no-ecr-access")).toEqual([expect.stringContaining("ecrRepositories of test/Agents")]);
});

test("names each pool that it cannot equip", () => {
  const { stack, masters, addPool, addApplication } = needsCluster();
  addPool("Agents");
  addPool("Own", { instanceProfileName: "agents" });
  MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Imported", { masters, securityGroupId: "sg-0123456789abcdef0" });
  addApplication("Shop", from(`${REGISTRY}/shop:1`));
  expect(warningsWithId(stack, "no-ecr-access")).toEqual([
    expect.stringMatching(/test\/Own pull.*does not manage the IAM role/),
    expect.stringMatching(/test\/Imported pull.*is imported/),
  ]);
});

test("forms no cycle with a repository in the application's stack", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents");
  const team = newStack("team", App.of(stack));
  addApplication("Shop", imageIn(team, "shop"), team);
  [stack, team].forEach((each) => each.prepareStack());
  expect(warningsWithId(team, "no-ecr-access")).toEqual([expect.stringMatching(/test\/Agents pull.*literal URL/)]);
});

test("names the pools that cannot reach the port of a registry", () => {
  const { stack, addPool, addApplication } = needsCluster();
  addPool("Agents").connections.allowToCidr("10.9.0.7/32", Port.tcp(5000), "registry");
  addApplication("Shop", from("registry.example.net:5000/shop:1"));
  addApplication("Api", from("registry.example.net:5001/api:1")).connections.allowToCidr(
    "10.9.0.7/32",
    Port.tcp(5001),
    "registry",
  );
  addPool("Later");
  expect(warningsWithId(stack, "closed-registry-port")).toEqual([expect.stringMatching(/^test\/Shop: test\/Later cannot pull/)]);
});
