import { App, TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  MachineAccess,
  MarathonApplication,
  MarathonApplicationProps,
  MarathonConstraint,
  MarathonGroup,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  NodeGroup,
  Secret,
  Size,
  TraefikDiscovery,
  TraefikDiscoveryProps,
  ZooKeeperEnsemble,
  Warnings,
} from "../../lib";
import { deployed } from "../marathon/files/loading";
import { archive, LIBRARY } from "../marathon/marathons";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";

const VOLUME = { container: { volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }] } };
const ROUTED = { ...VOLUME, routes: [{ tcpPort: 5432 }] };

/** A cluster whose other parts a test adds in its own order. */
function cluster() {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Nodes", {
    network: newNetwork(stack),
    size: 1,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }),
    security: ClusterSecurity.open(),
  });
  const marathon = new MarathonService(stack, "Marathon", {
    ...{ masters, packages: archive(), nativeJavaLibrary: LIBRARY, options: { mesosRole: "marathon" } },
    authentication: { principal: "marathon", secret: Secret.fromParameter("/marathon") },
  });
  return {
    stack,
    marathon,
    pool: (id = "Agents") => new MesosAgentPool(stack, id, { masters, attributes: { pool: id } }),
    traefik: (props: Partial<TraefikDiscoveryProps> = {}) =>
      new TraefikDiscovery(stack, "Traefik", { marathon, tcpPorts: [5432], size: 1, ...props }),
    app: (id: string, props: Partial<MarathonApplicationProps> = {}, scope = stack) =>
      new MarathonApplication(scope, id.replaceAll("/", ""), { marathon, id, cmd: "serve", ...props }),
  };
}

/** Who can connect to a port, as `source -> target` with the names of the security groups' owners. */
function opened(stack: TerraformStack, port = 5432): string[] {
  const owner = (value: unknown) => /aws_security_group\.(\w+?)_SecurityGroup/.exec(String(value))?.[1];
  return Object.values(Synthesized.of(stack).resources("aws_vpc_security_group_ingress_rule"))
    .filter((rule) => rule.from_port === port)
    .map((rule) => `${owner(rule.referenced_security_group_id) ?? rule.cidr_ipv4} -> ${owner(rule.security_group_id)}`);
}

const urlsOf = (stack: TerraformStack) => Synthesized.of(stack).json.output.application_urls?.value;

function warningsOf(stack: TerraformStack): string[] {
  Warnings.of(stack).acknowledge("not-enough-resources");
  Synthesized.of(stack);
  return warnings(stack).filter((text) => text.includes("the application /"));
}

describe("a client", () => {
  test("gets the host and the port, and only its pools get the connection, in any order", () => {
    const { stack, pool, traefik, app } = cluster();
    pool("Early");
    const db = app("/shop/db", ROUTED);
    const constraints = [MarathonConstraint.unlike("pool", "Other")];
    app("/web", { dependencies: [db], constraints, env: { SHOP_DB_PORT: "own" } });
    traefik({ clientCidrs: ["10.99.0.0/24"] });
    ["Late", "Other"].forEach((id) => pool(id));
    app("/worker", { dependencies: [db], constraints, routes: [], env: { PGHOST: db.host } });
    expect(opened(stack).sort()).toEqual(["Early -> Traefik", "Late -> Traefik"]);
    expect(deployed(stack, "web").definition.env).toEqual({
      SHOP_DB_HOST: "shop-db.marathon",
      SHOP_DB_PORT: "own",
    });
    expect(deployed(stack, "worker").definition.env).toEqual({
      PGHOST: "shop-db.marathon",
      SHOP_DB_HOST: "shop-db.marathon",
      SHOP_DB_PORT: "5432",
    });
    expect(urlsOf(stack)).toEqual({ "/shop/db": ["tcp://shop-db.marathon:5432"], "/web": ["http://web.marathon"] });
    expect(warningsOf(stack)).toEqual([]);
  });

  test("is needed to open the port", () => {
    const { stack, pool, traefik, app } = cluster();
    pool();
    expect(traefik({ clientCidrs: ["10.99.0.0/24"] }).ports.map(String)).toEqual(["80/tcp"]);
    app("/db", ROUTED);
    expect(opened(stack)).toEqual([]);
  });

  test("in a separate stack connects through the load balancer, with rules in the cluster's stack", () => {
    const { stack, pool, traefik, app } = cluster();
    pool();
    traefik({ loadBalancer: true });
    const shop = new TerraformStack(App.of(stack), "shop");
    app("/web", { dependencies: [app("/db", ROUTED, shop)] }, shop);
    expect(opened(stack).sort()).toEqual(["Agents -> Traefik_LoadBalancer", "Traefik_LoadBalancer -> Traefik"]);
    expect(Object.values(Synthesized.of(stack).resources("aws_lb_listener")).map(({ port }) => port)).toEqual([80, 5432]);
    expect(
      shop.node.findAll().filter((each) => "terraformResourceType" in each && /^aws/.test(String(each.terraformResourceType))),
    ).toEqual([]);
  });

  test("can come before its database in a group", () => {
    const { stack, marathon, pool, traefik } = cluster();
    pool();
    traefik();
    const applications = [
      { id: "/shop/web", cmd: "serve", dependencies: ["/shop/db"] },
      { id: "/shop/db", cmd: "serve", ...ROUTED },
    ];
    new MarathonGroup(stack, "Shop", { marathon, id: "/shop", applications });
    expect(opened(stack)).toEqual(["Agents -> Traefik"]);
    expect(deployed(stack, "Shop").definition.apps).toContainEqual(
      expect.objectContaining({ env: { SHOP_DB_HOST: "shop-db.marathon", SHOP_DB_PORT: "5432" } }),
    );
  });
});

test.each(["before", "after"])("synthesis warns about a client that has only the host, with Traefik defined %s it", (order) => {
  const { stack, pool, traefik, app } = cluster();
  pool();
  if (order === "before") {
    traefik();
  }
  const db = app("/db", ROUTED);
  app("/forgetful", { env: { DATABASE: `postgres://${db.host}/shop` } });
  app("/client", { env: { PGHOST: db.host }, dependencies: [db] });
  app("/other", { cmd: "psql -h otherdb.marathon" });
  if (order === "after") {
    traefik();
  }
  expect(warningsOf(stack)).toEqual([
    expect.stringMatching(/\/forgetful uses the host of the application \/db, .*; add \/db to its dependencies/),
  ]);
});

test("synthesis warns about dependencies that do not connect, and about routes that would surprise", () => {
  const { stack, marathon, pool, traefik, app } = cluster();
  pool();
  traefik({ privateZone: false, tcpPorts: [5432, 5433, 5434] });
  app("/a", { dependencies: [app("/closed", { ...VOLUME, routes: [] }), app("/stateless")] });
  app("/b", {
    dependencies: [MarathonApplication.fromMarathonApplicationAttributes(stack, "Later", { applicationId: "/later" })],
  });
  app("/later", { ...ROUTED, instances: 2 });
  app("/c", { dependencies: [app("/db", { routes: [{ tcpPort: 5433 }] })] });
  const backend = new MarathonGroup(stack, "Backend", {
    ...{ marathon, id: "/backend" },
    applications: [{ id: "/backend/db", cmd: "serve", routes: [{ tcpPort: 5434 }] }],
  });
  new MarathonGroup(stack, "Front", {
    marathon,
    id: "/front",
    applications: [{ id: "/front/web", cmd: "serve" }],
    dependencies: [backend],
  });
  expect(warningsOf(stack)).toEqual([
    expect.stringMatching(
      /\/a only wait for the application \/closed, and open no connection to it; give \/closed a route with tcpPort/,
    ),
    expect.stringContaining("define /later before its clients"),
    expect.stringContaining("spreads the connections to the application /later over 2 instances"),
    expect.stringContaining("/c cannot resolve the name of the application /db"),
    expect.stringContaining("list /backend/db itself in the dependencies"),
  ]);
});

test("a database without routes gets no route, and so has no url", () => {
  const { stack, pool, traefik, app } = cluster();
  pool();
  traefik({ tcpPorts: undefined });
  const db = app("/db", { ...VOLUME, healthChecks: [{ command: "pg_isready" }] });
  app("/wiki", { ...VOLUME, healthChecks: [{ path: "/" }] });
  expect(urlsOf(stack)).toEqual({ "/wiki": ["http://wiki.marathon"] });
  expect(deployed(stack, "db").definition.labels).toEqual({ "traefik.enable": "false" });
  expect(warningsOf(stack)).toEqual([]);

  void db.url;
  expect(() => stack.runAllValidations()).toThrow("url of the application /db is unknown");
});

test.each<[string, Partial<TraefikDiscoveryProps>, Array<Partial<MarathonApplicationProps>>]>([
  ["must be in tcpPorts of a TraefikDiscovery for its Marathon, got 5432", { tcpPorts: [] }, [ROUTED]],
  ["must differ from that of the application /app0", {}, [ROUTED, ROUTED]],
  [
    "routes[0].internetFacing of the application /app0 cannot be combined with tcpPort",
    {},
    [{ routes: [{ tcpPort: 5432, internetFacing: true }] }],
  ],
  ["routes[0].tcpPort of the application /app0 must be", {}, [{ routes: [{ tcpPort: 0 }] }]],
  ["tcpPorts requires Traefik 2.11", { binary: { version: "1.7.33" } }, []],
  ["tcpPorts must have each port once", { tcpPorts: [5432, 5432] }, []],
  ["two components use the same port of one machine", { tcpPorts: [8088] }, []],
])("synthesis refuses: %s", (message, ofTraefik, applications) => {
  expect(() => {
    const { stack, pool, traefik, app } = cluster();
    pool();
    traefik(ofTraefik);
    applications.forEach((props, index) => app(`/app${index}`, props));
    Synthesized.of(stack);
  }).toThrow(message);
});
