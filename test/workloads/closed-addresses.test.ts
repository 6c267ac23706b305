import { DataAwsDbInstance } from "@cdktf/provider-aws/lib/data-aws-db-instance";
import { DbInstance, DbInstanceConfig } from "@cdktf/provider-aws/lib/db-instance";
import { ElasticacheReplicationGroup } from "@cdktf/provider-aws/lib/elasticache-replication-group";
import { RdsClusterInstance } from "@cdktf/provider-aws/lib/rds-cluster-instance";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { SecurityGroupRule } from "@cdktf/provider-aws/lib/security-group-rule";
import { App, Fn, TerraformStack, TerraformVariable } from "cdktf";
import {
  ClusterApplicationOptions,
  Connections,
  MarathonApplication,
  MarathonPod,
  MesosCluster,
  MesosClusterProps,
  Port,
} from "../../lib";
import { newNetwork, newStack, warningsWithId } from "../support/cluster";
import { published } from "../traefik/published";

const closed = (stack: TerraformStack) => warningsWithId(stack, "address-without-connection");

function withDatabase(props: Partial<MesosClusterProps> = {}, config: Partial<DbInstanceConfig> = {}) {
  const stack = newStack();
  const cluster = new MesosCluster(stack, "Cluster", { name: "prod", trial: true, ...props });
  const group = new SecurityGroup(stack, "Group", { vpcId: cluster.network.vpcId });
  const db = new DbInstance(stack, "Orders", {
    engine: "postgres",
    instanceClass: "db.t4g.micro",
    vpcSecurityGroupIds: [group.id],
    ...config,
  });
  const add = (options: ClusterApplicationOptions = { env: { PGHOST: db.address } }, id = "Shop") =>
    cluster.addApplication(id, { image: "shop:1", ...options });
  return { stack, cluster, group, db, add };
}

type Fixture = ReturnType<typeof withDatabase>;

describe("the address of a database", () => {
  test("without a connection names the pool and the call", () => {
    const { stack, add } = withDatabase();
    add();

    expect(closed(stack)).toEqual([
      "test/Cluster/Shop: the application /shop has the address of test/Orders, but no security group rule connects test/Cluster/Agents to it; " +
        `call its connections.allowTo(group, Port.tcp(5432), "database") with the database's security group`,
    ]);
  });

  test.each<[string, (fixture: Fixture) => unknown]>([
    ["in a URL", ({ add, db }) => add({ env: { URL: `postgres://${db.endpoint}/orders`, HOST: db.address } })],
    ["in a function", ({ add, db }) => add({ env: { HOST: Fn.element(Fn.split(":", db.endpoint), 0) } })],
    ["in an argument", ({ add, db }) => add({ args: ["--host", db.address] })],
    ["as a literal", ({ add }) => add({ env: { HOST: "orders.c9akciq32.eu-west-1.rds.amazonaws.com" } })],
    ["from a lookup", ({ add, stack }) => add({ env: { HOST: new DataAwsDbInstance(stack, "Found").address } })],
    [
      "of a cache",
      ({ add, stack }) =>
        add({
          env: {
            HOST: new ElasticacheReplicationGroup(stack, "Cache", { replicationGroupId: "a", description: "a" })
              .primaryEndpointAddress,
          },
        }),
    ],
    ["in a job", ({ cluster, db }) => cluster.addJob("Report", { cmd: `psql -h ${db.address}` })],
    ["with a connection to a different port", ({ add, group }) => add().connections.allowTo(group, Port.tcp(3306), "orders")],
    [
      "with a connection to a different group",
      ({ add, stack }) => add().connections.allowTo(new SecurityGroup(stack, "Other"), Port.tcp(5432), "other"),
    ],
    [
      "with a connection of only one pool",
      ({ add, cluster, group }) => {
        add();
        add({ pool: cluster.addAgentPool("Second") }, "Other").connections.allowTo(group, Port.tcp(5432), "orders");
      },
    ],
  ])("gets a warning %s", (_, define) => {
    const fixture = withDatabase();
    define(fixture);
    expect(closed(fixture.stack)).toHaveLength(1);
  });

  test.each<[string, (fixture: Fixture) => unknown]>([
    ["allowTo()", ({ add, group }) => add().connections.allowTo(group, Port.tcp(5432), "orders")],
    ["allowToCidr()", ({ add }) => add().connections.allowToCidr("10.20.0.0/16", Port.tcp(5432), "orders")],
    [
      "a neighbor's connection",
      ({ add, group }) => [add(), add({}, "Other").connections.allowTo(group, Port.tcp(5432), "orders")],
    ],
    [
      "a group by its ID",
      ({ add, stack }) =>
        add().connections.allowTo(Connections.fromSecurityGroupId(stack, "Known", "sg-1"), Port.tcp(5432), "orders"),
    ],
    [
      "a lookup and its connection",
      ({ add, stack, group }) =>
        add({ env: { HOST: new DataAwsDbInstance(stack, "Found").address } }).connections.allowTo(
          group,
          Port.tcp(1433),
          "orders",
        ),
    ],
    [
      "your own rule",
      ({ add, stack, cluster }) => {
        add();
        const { securityGroupId } = cluster.agents.connections;
        new SecurityGroupRule(stack, "All", {
          securityGroupId,
          type: "egress",
          protocol: "-1",
          fromPort: 0,
          toPort: 0,
          cidrBlocks: ["10.0.0.0/8"],
        });
      },
    ],
    ["only its name", ({ add, db }) => add({ env: { DATABASE: db.identifier, ARN: db.arn } })],
  ])("gets no warning with %s", (_, define) => {
    const fixture = withDatabase();
    define(fixture);
    expect(closed(fixture.stack)).toEqual([]);
  });

  test("gets no warning if the agents have your security group", () => {
    const { stack, add } = withDatabase({ agents: { securityGroupIds: ["sg-0123456789abcdef0"] } });
    add();
    expect(closed(stack)).toEqual([]);
  });

  test("is compared at the database's own port", () => {
    const { stack, add, group } = withDatabase({}, { port: 6000 });
    add().connections.allowTo(group, Port.tcp(6000), "orders");
    expect(closed(stack)).toEqual([]);
  });

  test.each<[string, (fixture: Fixture) => string]>([
    [
      "a replica",
      ({ stack, db }) =>
        new DbInstance(stack, "Replica", { engine: "postgres", instanceClass: "db.t4g.micro", replicateSourceDb: db.identifier })
          .address,
    ],
    [
      "an instance of Aurora",
      ({ stack }) =>
        new RdsClusterInstance(stack, "Reader", {
          engine: "aurora-postgresql",
          instanceClass: "db.t4g.medium",
          clusterIdentifier: "a",
        }).endpoint,
    ],
  ])("is not compared at the default port for %s, which inherits its port", (_, addressOf) => {
    const fixture = withDatabase({}, { port: 6000 });
    fixture.add({ env: { HOST: addressOf(fixture) } }).connections.allowTo(fixture.group, Port.tcp(6000), "orders");
    expect(closed(fixture.stack)).toEqual([]);
  });

  test("costs no search of the app for each application", () => {
    const searchesWith = (count: number) => {
      const { stack, add } = withDatabase();
      Array.from({ length: count }, (_, index) => add(undefined, `Shop${index}`));
      const searches = [stack, stack.node.root].map(({ node }) => jest.spyOn(node, "findAll"));
      expect(closed(stack)).toHaveLength(count);
      return searches.map(({ mock }) => mock.calls.length);
    };
    expect(searchesWith(3)).toEqual(searchesWith(1));
  });

  test("is compared with the rules that follow an earlier synthesis", () => {
    const { stack, add, group } = withDatabase();
    add().connections.allowTo(group, Port.tcp(5432), "orders");
    closed(stack);

    const { address } = new DbInstance(stack, "Stock", { engine: "mysql", instanceClass: "db.t4g.micro" });
    add({ env: { HOST: address } }, "Other").connections.allowTo(group, Port.tcp(3306), "stock");
    expect(closed(stack)).toEqual([]);
  });

  test("in a pod, which has no connections, names a different call", () => {
    const { stack, marathon } = published([], null);
    const { address } = new DataAwsDbInstance(stack, "Found");
    const main = { name: "main", resources: { cpus: 0.1, mem: 64 }, exec: { command: { shell: `psql -h ${address}` } } };
    new MarathonPod(stack, "Pod", { marathon, definition: { id: "/pod", containers: [main] } });

    expect(closed(stack)).toEqual([expect.stringContaining(".allowFrom(pool, port,")]);
  });

  test("is found in a different stack", () => {
    const { stack, cluster, db, group } = withDatabase();
    const app = stack.node.root as App;
    const other = newStack("other", app);
    const shop = cluster.inStack(other).addApplication("Shop", { image: "shop:1", env: { PGHOST: db.address } });
    const pool = cluster.addAgentPool("Second");
    Connections.fromSecurityGroupId(stack, "Known", group.id).allowFrom(pool, Port.tcp(5432), "orders");
    other.prepareStack();

    expect(closed(other)).toEqual([expect.stringMatching(`^${shop.node.path}: .* connects test/Cluster/Agents to it`)]);
  });
});

describe("the URL of a private route", () => {
  const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABC" };

  function calling(
    traefik: MesosClusterProps["traefik"],
    options = (api: MarathonApplication): ClusterApplicationOptions => ({ env: { API_URL: api.url } }),
    stack = newStack(),
  ) {
    const network = newNetwork(stack, { availabilityZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"] });
    const cluster = new MesosCluster(stack, "Cluster", { name: "prod", network, traefik: { publicHttps, ...traefik } });
    const api = cluster.addApplication("Api", { image: "api:1", port: 80 });
    cluster.addApplication("Web", { image: "web:1", port: 80, routes: [{ internetFacing: true }], ...options(api) });
    return { stack, cluster, api };
  }

  test.each<[MesosClusterProps["traefik"], number]>([
    [{}, 1],
    [{ clientCidrs: ["192.168.0.0/24"] }, 1],
    [{ clientCidrs: ["192.168.0.0/24"], loadBalancer: false }, 1],
    [{ clientCidrs: ["10.0.0.0/8"] }, 0],
    [{ clientCidrs: ["10.0.0.0/8"], httpPort: 8000 }, 1],
    [{ loadBalancer: false, securityGroupIds: ["sg-0123456789abcdef0"] }, 0],
  ])("with the Traefik %j gets %i warnings", (traefik, count) => {
    expect(closed(calling(traefik).stack)).toEqual(
      Array(count).fill(expect.stringMatching(/\/web has the address of the application \/api.*add \/api to its dependencies$/)),
    );
  });

  test.each<[string, number, (api: MarathonApplication) => ClusterApplicationOptions]>([
    ["as a literal", 1, () => ({ env: { API_URL: "http://api.prod.apps.internal/v1" } })],
    ["with dependencies", 0, (api) => ({ env: { API_URL: api.url }, dependencies: [api] })],
    ["of the application itself", 0, () => ({ routes: [{}], env: { BASE_URL: "http://web.prod.apps.internal" } })],
    ["for browsers", 0, (api) => ({ env: { CORS_ORIGIN: api.url, CSRF_TRUSTED_ORIGINS: api.url } })],
    ["as a host alone", 0, () => ({ env: { ALLOWED_HOSTS: "api.prod.apps.internal" } })],
  ])("%s gets %i warnings", (_, count, options) => {
    expect(closed(calling({}, options).stack)).toHaveLength(count);
  });

  test("gets no warning if the clients' networks are unknown", () => {
    const stack = newStack();
    const clientCidrs = [new TerraformVariable(stack, "clients", {}).stringValue];
    expect(closed(calling({ clientCidrs }, undefined, stack).stack)).toEqual([]);
  });

  test("in a job names the call that opens it, and a public URL needs none", () => {
    const { stack, cluster, api } = calling({}, () => ({}));
    cluster.addJob("Report", { cmd: `curl ${api.url}/report` });
    cluster.addJob("Probe", { cmd: "curl https://web.apps.example.com" });

    expect(closed(stack)).toEqual([
      expect.stringMatching(/the job report .*traefik.connections.allowFrom\(pool, Port.tcp\(80\)/),
    ]);
  });
});
