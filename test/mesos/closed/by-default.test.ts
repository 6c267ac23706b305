import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { parameterNames, secretsOf } from "../../../cli/secrets/generated";
import {
  ClusterSecurity,
  FormerPaths,
  MesosAgentPool,
  MesosCluster,
  MesosMasters,
  MesosMastersOptions,
  Warnings,
  ZooKeeperEnsemble,
} from "../../../lib";
import { printedAtUpgrade } from "../../marathon/default-clusters";
import { allWarnings, newNetwork, newStack, Synthesized } from "../../support/cluster";

function addMasters(stack: TerraformStack, options: MesosMastersOptions = {}): MesosMasters {
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  return new MesosMasters(stack, "Masters", { zooKeeper, ...options });
}

/** The prefixes of the CAs that the deployment creates. */
function prefixes(stack: TerraformStack): string[] {
  const names = parameterNames(secretsOf(Synthesized.of(stack).json));
  return names.flatMap((name) => /^(.*)\/tls\/authority$/.exec(name)?.[1] ?? []);
}

describe("masters without `security`", () => {
  test("are hardened, and get no warning", () => {
    const stack = newStack();
    const masters = addMasters(stack);
    new MesosAgentPool(stack, "Agents", { masters });

    expect(masters.endpoints[0]).toMatch(/^https:/);
    expect(parameterNames(secretsOf(Synthesized.of(stack).json))).toContain("/mesos/test-Masters/principals/agents");
    expect(allWarnings(stack)).toEqual([]);
  });

  test("stop the first plan of an older stack, unless a MesosCluster has created them", () => {
    const [composed, chosen, whole] = [newStack(), newStack(), newStack()];
    addMasters(composed);
    addMasters(chosen, { security: ClusterSecurity.closed() });
    new MesosCluster(whole, "Cluster", { name: "prod" });

    expect(printedAtUpgrade(composed).Masters).toContain("security: ClusterSecurity.open()");
    expect(JSON.stringify([chosen, whole].map(printedAtUpgrade))).not.toContain("ClusterSecurity");
  });
});

test("open masters have no secrets, and no warning that a program could not acknowledge", () => {
  const stack = newStack();
  const masters = addMasters(stack, { security: ClusterSecurity.open() });
  ["open-cluster", "missing-protections"].forEach((id) => Warnings.of(masters).acknowledge(id));

  expect(masters.endpoints[0]).toMatch(/^http:/);
  expect(prefixes(stack)).toEqual([]);
  expect(allWarnings(stack)).toEqual([]);
});

describe("the prefix of the secrets", () => {
  test.each<[MesosMastersOptions, string]>([
    [{ cluster: "prod" }, "/mesos/prod"],
    [{ cluster: "Shop / EU (2)" }, "/mesos/Shop-EU-2-"],
    [{ cluster: "prod", security: ClusterSecurity.closed({}) }, "/mesos/prod"],
    [{ cluster: "prod", security: ClusterSecurity.closed({ parameters: "/own" }) }, "/own"],
  ])("of %j is %s", (options, prefix) => {
    const stack = newStack();
    addMasters(stack, options);
    expect(prefixes(stack)).toEqual([prefix]);
  });

  test("is the path if the name is known only after apply", () => {
    const stack = newStack();
    addMasters(stack, { cluster: new TerraformVariable(stack, "name", { type: "string" }).stringValue });
    expect(prefixes(stack)).toEqual(["/mesos/test-Masters"]);
  });

  test("follows a former path", () => {
    const stack = newStack();
    FormerPaths.of(stack).add("test/Masters", "test/Old");
    addMasters(stack);
    expect(prefixes(stack)).toEqual(["/mesos/test-Old"]);
  });

  test.each<MesosMastersOptions>([{ cluster: "other" }, { cluster: "other", security: ClusterSecurity.closed() }])(
    "and of the logs is the name of a MesosCluster, even with %j",
    (masters) => {
      const stack = newStack();
      const cluster = new MesosCluster(stack, "Cluster", { name: "prod", taskLogs: {}, masters });
      cluster.addApplication("Shop", { image: "nginx:1.27", port: 80 });

      expect(prefixes(stack)).toEqual(["/mesos/prod"]);
      expect(JSON.stringify(Synthesized.of(stack).json)).toContain("/mesos/prod/applications/shop");
    },
  );

  test("differs between stacks whose masters have the same ID", () => {
    const app = Testing.app();
    const stacks = ["staging", "production"].map((id) => newStack(id, app));
    stacks.forEach((stack) => addMasters(stack));
    expect(stacks.flatMap(prefixes)).toEqual(["/mesos/staging-Masters", "/mesos/production-Masters"]);
  });

  test("must be chosen if two stacks would derive the same one", () => {
    const app = Testing.app();
    const stacks = ["staging", "production"].map((id) => newStack(id, app));
    stacks.forEach((stack) => addMasters(stack, { cluster: "shop" }));
    expect(() => prefixes(stacks[0])).toThrow(
      /same passwords.*got "\/mesos\/shop"; choose a prefix with `security: ClusterSecurity.closed\(\{ parameters \}\)`/,
    );
  });
});

describe("imported masters", () => {
  function imported(security?: ClusterSecurity) {
    const stack = newStack();
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
    const masters = MesosMasters.fromMesosMastersAttributes(stack, "Masters", {
      zooKeeper,
      security,
      securityGroupId: "sg-0123456789abcdef0",
    });
    new MesosAgentPool(stack, "Agents", { masters });
    return stack;
  }

  test.each([undefined, ClusterSecurity.open()])("are open with %j", (security) => {
    expect(prefixes(imported(security))).toEqual([]);
  });

  test("have no default prefix", () => {
    expect(() => imported(ClusterSecurity.closed())).toThrow(
      "[test/Masters] parameters of security is required for imported masters",
    );
  });
});
