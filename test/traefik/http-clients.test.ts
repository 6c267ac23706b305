import { App, TerraformStack } from "cdktf";
import {
  Connections,
  MachineAccess,
  MarathonApplication,
  MarathonApplicationProps,
  MarathonConstraint,
  MarathonGroup,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MetronomeJob,
  MetronomeService,
  NodeGroup,
  Port,
  Secret,
  Size,
  SynthesizedCluster,
  TraefikDiscovery,
  TraefikDiscoveryProps,
  ZooKeeperEnsemble,
} from "../../lib";
import { newNetwork, newStack, Synthesized, warningsWithId } from "../support/cluster";
import { PUBLIC_HTTPS } from "./published";

type ApplicationProps = Partial<MarathonApplicationProps>;
type TraefikProps = Partial<TraefikDiscoveryProps>;

const IN_FRONT = { cmd: "serve", constraints: [MarathonConstraint.like("pool", "Front")] };

function cluster() {
  const stack = newStack();
  const nodes = new NodeGroup(stack, "Master", {
    network: newNetwork(stack),
    size: 1,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper: new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes }) });
  const marathon = new MarathonService(stack, "Marathon", {
    masters,
    options: { mesosRole: "services" },
    authentication: { principal: "marathon", secret: Secret.fromParameter("/marathon") },
  });

  const pool = (id: string, scope = stack) => new MesosAgentPool(scope, id, { masters, attributes: { pool: id } });
  const traefik = (props: TraefikProps = {}) => new TraefikDiscovery(stack, "Traefik", { marathon, size: 1, ...props });
  const api = (props: ApplicationProps = {}) =>
    new MarathonApplication(stack, "Api", { marathon, id: "/back/api", cmd: "serve", ...props });
  const web = (scope = stack) => {
    const called = MarathonApplication.fromMarathonApplicationAttributes(scope, "Called", { applicationId: "/back/api" });
    return new MarathonApplication(scope, "Web", { marathon, id: "/web", ...IN_FRONT, routes: [], dependencies: [called] });
  };
  return { stack, masters, marathon, pool, traefik, api, web };
}

function calling(traefikProps: TraefikProps = {}, apiProps: ApplicationProps = {}) {
  const { stack, pool, traefik, api, web } = cluster();
  api(apiProps);
  web();
  return { stack, front: pool("Front"), traefik: traefik(traefikProps) };
}

const opened = (stack: TerraformStack) =>
  SynthesizedCluster.fromStack(stack).edges.flatMap((edge) => /^(.*): tasks to HTTP routes$/.exec(edge)?.[1] ?? []);

/** The construct path and the description of each inbound rule for port 80. */
const rulesOf = (stack: TerraformStack) =>
  Object.entries(Synthesized.of(stack).resources("aws_vpc_security_group_ingress_rule"))
    .filter(([, rule]) => rule.from_port === 80)
    .map(([path, { description }]) => ({ path, description }));

describe("dependencies", () => {
  test.each(["pools traefik api web", "pools traefik web api", "web api traefik pools", "api web pools traefik"])(
    "open Traefik only to the caller's pool, in the order %s",
    (order) => {
      const { stack, pool, traefik, api, web } = cluster();
      const steps: Record<string, () => unknown> = { pools: () => [pool("Front"), pool("Back")], traefik, api, web };
      order.split(" ").forEach((name) => steps[name]());

      expect(opened(stack)).toEqual(["Front -> Traefik 80/tcp"]);
      expect(warningsWithId(stack, "traefik-without-clients")).toEqual([]);
    },
  );

  test.each(["/shop/api", "/back"])("in a group open the routes of %s", (dependency) => {
    const { stack, marathon, pool, traefik, api } = cluster();
    pool("Front");
    traefik();
    new MarathonGroup(stack, "Shop", {
      marathon,
      id: "/shop",
      groups: [{ id: "/shop/front", dependencies: [dependency], applications: [{ id: "/shop/front/web", ...IN_FRONT }] }],
      applications: [{ id: "/shop/api", cmd: "serve" }],
    });
    api();

    expect(opened(stack)).toEqual(["Front -> Traefik 80/tcp"]);
  });

  test("open the load balancer, at the ports of both entry points", () => {
    const secret = Secret.fromParameter("/tls");
    const { stack } = calling({
      loadBalancer: true,
      httpPort: 8000,
      https: { certificate: secret, privateKey: secret, port: 8443 },
    });

    expect(opened(stack)).toEqual(["Front -> Traefik/LoadBalancer 8000/tcp", "Front -> Traefik/LoadBalancer 8443/tcp"]);
  });

  test.each<[string, ApplicationProps]>([
    ["no route", { routes: [] }],
    ["only a public route", { routes: [{ internetFacing: true }] }],
    ["only a TCP route", { routes: [{ tcpPort: 5432 }] }],
    ["no port", { portDefinitions: [] }],
    ["traefik.enable=false", { labels: { "traefik.enable": "false" } }],
    [
      "a volume and no sign of HTTP",
      { container: { volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }] } },
    ],
  ])("open nothing for an application with %s", (_, props) => {
    const { stack } = calling({ publicHttps: PUBLIC_HTTPS, tcpPorts: [5432] }, props);

    expect(opened(stack)).toEqual([]);
    expect(warningsWithId(stack, "traefik-without-clients")).toEqual([]);
  });

  test("warn instead if Traefik has constraints", () => {
    const { stack } = calling({ constraints: ["tag==admin"] });

    expect(opened(stack)).toEqual([]);
    expect(warningsWithId(stack, "dependency-without-connection")).toEqual([expect.stringContaining("/web open no HTTP route")]);
  });

  test("give their rule the address that allowFrom() gives it", () => {
    const { stack, traefik, front } = calling();
    const [{ path }] = rulesOf(stack);
    traefik.connections.allowFrom(front, Port.tcp(80), "ours");

    expect(rulesOf(stack)).toEqual([{ path, description: "ours" }]);
  });

  test("put the rule into a later pool's stack, unless the user has that rule", () => {
    const { stack, pool, traefik, api, web } = cluster();
    const app = stack.node.root as App;
    const { securityGroupId } = traefik().connections;
    const team = newStack("team", app);
    const front = pool("Front", team);
    api();
    web(team);
    app.synth();

    expect(stack.dependencies).toHaveLength(0);
    expect(rulesOf(team)).toEqual([{ path: expect.stringMatching(/^Front\//), description: "tasks to HTTP routes" }]);

    Connections.fromSecurityGroupId(team, "Proxy", securityGroupId).allowFrom(front, Port.tcp(80), "ours");
    expect(rulesOf(team)).toEqual([{ path: expect.stringMatching(/^Proxy\//), description: "ours" }]);
  });

  test("of a job name the call that opens an application's port", () => {
    const { stack, masters, api } = cluster();
    const props = { metronome: new MetronomeService(stack, "Metronome", { masters }), id: "report", cmd: "report" };

    expect(() => new MetronomeJob(stack, "Report", { ...props, dependencies: [api() as never] })).toThrow(
      /must be a MetronomeJob.*got .*test\/Api.*traefik\.connections\.allowFrom\(agents, Port\.tcp/,
    );
  });
});

test.each<[string, number, TraefikProps, number?]>([
  ["no client", 1, {}],
  ["a load balancer without clients", 1, { loadBalancer: true }],
  ["only a rule for its dashboard", 1, {}, 8088],
  ["a rule for a network", 0, {}, 80],
  ["empty clientCidrs", 0, { clientCidrs: [] }],
  ["your security group", 0, { securityGroupId: "sg-0123456789abcdef0" }],
])("a Traefik with private routes and %s has %i warnings", (...[, count, props, port]) => {
  const { stack, pool, traefik, api } = cluster();
  const { connections } = traefik(props);
  pool("Front");
  api();
  if (port !== undefined) {
    connections.allowFromCidr("10.9.0.0/16", Port.tcp(port), "office");
  }

  expect(warningsWithId(stack, "traefik-without-clients")).toHaveLength(count);
});
