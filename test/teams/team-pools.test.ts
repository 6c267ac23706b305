import { MesosAgentPool, MesosAgentPoolProps, Port, Warnings } from "../../lib";
import { newCluster } from "../cluster/clusters";
import { Synthesized } from "../support/cluster";
import { clusterForTeams, documentOf } from "../support/stacks/team-machine";

const REPOSITORY = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop";

describe("a team that has moved to its own pool", () => {
  const { stack, cluster, addTeam } = clusterForTeams();
  const pool = cluster.addAgentPool("Own", { dedicated: true });
  const team = addTeam("Shop", { pool, formerPools: [cluster.agents], ecrRepositories: [REPOSITORY] });
  team.addTaskRole("web");
  team.connections.allowToCidr("10.9.0.0/16", Port.tcp(5432), "database");
  const synthesized = Synthesized.of(stack);
  const pathsWith = (type: string, text: string) =>
    Object.entries(synthesized.resources(type)).flatMap(([path, each]) => (JSON.stringify(each).includes(text) ? path : []));
  const ofBothPools = [expect.stringContaining("Agents"), expect.stringContaining("Own")];

  test("releases only there", () => {
    expect(documentOf(stack).share.constraints).toEqual([["dedicated_pool", "LIKE", "test/Cluster/Own"]]);
  });

  test("keeps its role, its images, and its connections on its former pool", () => {
    expect(synthesized.resource("aws_iam_role", "Shop/role web/TaskRole/role").assume_role_policy).toMatch(/Agents.*Own/);
    expect(pathsWith("aws_iam_role_policy", "repository/shop")).toEqual(ofBothPools);
    expect(pathsWith("aws_vpc_security_group_egress_rule", "10.9.0.0/16")).toEqual(ofBothPools);
  });

  test("gets its new document after the updates of its pools", () => {
    const { depends_on } = synthesized.resource("aws_ssm_document", "Shop/team-document");
    expect(depends_on).toEqual(expect.arrayContaining([expect.stringMatching(/^null_resource\.Cluster_Own_/)]));
  });
});

test("a former pool must belong to the team's cluster", () => {
  const formerPools = [newCluster().cluster.agents];
  expect(() => clusterForTeams().addTeam("Shop", { formerPools })).toThrow("formerPools must belong to the masters");
});

describe("the prefix of a team's variables", () => {
  const withPool = (flags: MesosAgentPoolProps["flags"]) => {
    const made = clusterForTeams();
    made.cluster.addAgentPool("Other", { flags });
    return { ...made, team: made.addTeam("Shop") };
  };

  test("requires the library's Docker client on each pool, unless the platform does without it", () => {
    const { stack, team } = withPool({ docker: "/opt/docker" });
    expect(team.node.validate()).toEqual([expect.stringContaining("cannot use the pool test/Cluster/Other, which has its own")]);

    Warnings.of(team).acknowledge("team-variables-reach-agent");
    expect(documentOf(stack).share.variablePrefix).toBe("");
  });

  test("stays if no pool needs that consent", () => {
    const { stack, team } = withPool({});
    Warnings.of(team).acknowledge("team-variables-reach-agent");
    expect(documentOf(stack).share).toMatchObject({
      variablePrefix: "team_",
      dockerParameters: expect.arrayContaining([{ key: "cap-drop", value: "NET_RAW" }]),
    });
  });

  test("is unknown to an imported pool", () => {
    const { stack, cluster, addTeam } = clusterForTeams();
    MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Other", { masters: cluster.masters, cidrBlocks: ["10.9.0.0/16"] });
    expect(addTeam("Shop").node.validate()).toEqual([expect.stringContaining("test/Other, which is imported")]);
  });
});

test("the team's parameter leaves out a list that does not fit", () => {
  const { stack, addTeam } = clusterForTeams();
  addTeam("Shop", { hosts: Array.from({ length: 300 }, (_, index) => `host-${index}.shop.corp`) }).addTaskRole("web");
  const { value } = Synthesized.of(stack).resource("aws_ssm_parameter", "Shop/team-parameter");
  expect(value).toContain('"allowed":{"taskRoles":["web"],"parameterPrefixes":[],"secretArnPrefixes":[],"publicHosts":[]}}');
});

test("with Traefik 1, a team cannot share a backend with the platform", () => {
  const { cluster } = newCluster({ taskLogs: {}, traefik: { binary: { version: "1.7.33" } } });
  cluster.addApplication("ShopWeb", { image: "a:1", port: 80, routes: [{ host: "store.corp" }] });
  const [shop, other] = [cluster.addTeam("Shop"), cluster.addTeam("Sho")];
  expect([shop.node.validate(), other.node.validate()]).toEqual([[expect.stringContaining("the ID /shop-web")], []]);

  Warnings.of(shop).acknowledge("team-shares-backend");
  expect(shop.node.validate()).toEqual([]);
});
