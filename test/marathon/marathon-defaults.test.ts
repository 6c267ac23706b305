import { App } from "cdktf";
import * as mesos from "../../lib";
import { newCluster } from "../cluster/clusters";
import { newStack, Synthesized, warningsWithId } from "../support/cluster";
import { composed, HARDENED, LOGIN, OPEN, printedAtUpgrade, TLS } from "./default-clusters";

const machineOf = ({ stack }: Pick<ReturnType<typeof composed>, "stack">, name = "master-1") =>
  mesos.SynthesizedCluster.fromStack(stack).machine(name);
const optionsOf = (cluster: ReturnType<typeof composed>) => machineOf(cluster).file("/etc/default/marathon").content;

const step = (each: mesos.ClosingStep) => ({ security: mesos.ClusterSecurity.closed({ step: each, openFrameworks: [] }) });
const secretEnv = { TOKEN: mesos.Secret.fromParameter("/token") };

function withTraefik(parts: Parameters<typeof composed>[0], props: Partial<mesos.TraefikDiscoveryProps> = {}) {
  const cluster = composed(parts);
  new mesos.TraefikDiscovery(cluster.stack, "Traefik", { marathon: cluster.marathon, domain: "apps.internal", ...props });
  return cluster;
}

describe("a Marathon with only its masters", () => {
  test("has task_killing, also beside the user's features", () => {
    expect(optionsOf(composed())).toMatch(/^MARATHON_ENABLE_FEATURES="?task_killing"?$/m);
    const marathon = { options: { enableFeatures: ["gpu_resources", "task_killing"] } };
    expect(optionsOf(composed({ marathon }))).toMatch(/^MARATHON_ENABLE_FEATURES="?task_killing,gpu_resources"?$/m);
  });

  test.each<[string, Parameters<typeof composed>[0], string | undefined]>([
    ["in a hardened cluster", {}, "marathon"],
    ["with a principal", { masters: OPEN, marathon: { authentication: LOGIN } }, "marathon"],
    ["without a principal", { masters: OPEN }, undefined],
    ["in the first step of hardening", { masters: step(mesos.ClosingStep.ACCEPT) }, undefined],
    ["as a new framework in the second step", { masters: step(mesos.ClosingStep.AUTHENTICATE) }, "marathon"],
    ["with its own", { marathon: { options: { mesosRole: "services" } } }, "services"],
    ["with *", { marathon: { options: { mesosRole: "*" } } }, undefined],
  ])("has the right role %s", (_, parts, role) => {
    expect(/^MARATHON_MESOS_ROLE="?([^"\n]*)/m.exec(optionsOf(composed(parts)))?.[1]).toBe(role);
  });

  test("closes its HTTP port with tls, unless the program keeps it", () => {
    const endpointOf = (marathon: object) => composed({ masters: OPEN, marathon }).marathon.endpoints[0];
    expect(endpointOf({ tls: TLS })).toBe("https://master-1.mesos.example.internal:8443");
    expect(endpointOf({ tls: TLS, httpPort: 8081, options: { disableHttp: false } })).toMatch(/^http:.*:8081$/);
    expect(() => endpointOf({ tls: TLS, httpPort: 8081 })).toThrow("httpPort has no effect, because tls closes that port");
  });

  test("warns about a pool without zones only beside one with zones", () => {
    const { stack, masters } = composed();
    new mesos.MesosAgentPool(stack, "Plain", { masters, size: 1, zoneAware: false });
    expect(warningsWithId(stack, "agents-without-zone")).toEqual([]);

    new mesos.MesosAgentPool(stack, "Zoned", { masters, size: 1 });
    expect(warningsWithId(stack, "agents-without-zone")).toEqual([expect.stringContaining("cannot spread over test/Plain")]);
  });

  test("has the same machines before and after its first secret", () => {
    const cluster = withTraefik({ masters: OPEN });
    cluster.add("Plain", { cmd: "serve" });
    const before = ["master-1", "traefik-1"].map((name) => machineOf(cluster, name).text);
    expect(before[1]).toContain("master-1.mesos.example.internal:8444");

    cluster.add("Secret", { cmd: "serve", secretEnv });
    expect(["master-1", "traefik-1"].map((name) => machineOf(cluster, name).text)).toEqual(before);
  });

  test("refuses a secret with readyForSecrets: false, unless it has allowedSecrets", () => {
    const add = (marathon: object) =>
      composed({ marathon: { readyForSecrets: false, ...marathon } }).add("A", { cmd: "serve", secretEnv });
    expect(() => add({})).toThrow("secrets require readyForSecrets of test/Marathon");
    expect(() => add({ allowedSecrets: { parameterPaths: ["/apps"] } })).not.toThrow();
  });

  test("refuses a template that reads variables, until the program chooses", () => {
    const synthesize = (marathon: object) =>
      Synthesized.of(withTraefik({ masters: OPEN, marathon }, TEMPLATE_WITH_VARIABLES).stack);
    expect(() => synthesize({})).toThrow("template reads .Env, but test/Marathon hides the variables");
    expect(() => synthesize({ readyForSecrets: false })).not.toThrow();
  });
});

const version1 = { binary: { version: "1.7.33" }, extraFlags: { "entryPoints.http.forwardedHeaders.insecure": "true" } };
const TEMPLATE = { ...version1, template: "{{range .Applications}}{{.ID}}{{end}}" };
const TEMPLATE_WITH_VARIABLES = { ...version1, template: "{{range .Applications}}{{.Env}}{{end}}" };

describe("the first plan of a stack from 0.6.0", () => {
  const printed = ({ stack }: Pick<ReturnType<typeof composed>, "stack">, path = "Marathon") =>
    printedAtUpgrade(stack)[path] ?? [];
  const NOT_READY = ["readyForSecrets: false"];

  test.each<[string, Parameters<typeof composed>[0], string[]]>([
    ["that was open", {}, []],
    ["that was hardened", { masters: HARDENED }, ['options: { mesosRole: "*" }']],
    ["with a principal", { marathon: { authentication: LOGIN } }, ['options: { mesosRole: "*" }']],
    ["with tls", { marathon: { tls: TLS } }, ["options: { disableHttp: false }"]],
    [
      "with both",
      { masters: OPEN, marathon: { authentication: LOGIN, tls: TLS } },
      ['options: { mesosRole: "*", disableHttp: false }'],
    ],
    [
      "with the printed options",
      { masters: OPEN, marathon: { authentication: LOGIN, tls: TLS, options: { mesosRole: "*", disableHttp: false } } },
      [],
    ],
  ])("keeps the options of a Marathon %s", (_, parts, expected) => {
    expect(printed(composed(parts))).toEqual(expected);
  });

  test("keeps the definitions of applications", () => {
    const withApplication = (marathon: object) => {
      const cluster = composed({ marathon });
      cluster.add("Web", { container: { docker: { image: "web" } }, healthChecks: [{ path: "/" }] });
      return [printed(cluster), printed(cluster, "Web")];
    };
    expect(withApplication({})).toEqual([["resilientApplications: false"], []]);
    expect(withApplication({ resilientApplications: false })).toEqual([[], []]);
  });

  test("stops in the stack that has the application", () => {
    const cluster = composed();
    const own = newStack("own", App.of(cluster.stack));
    new mesos.MarathonApplication(own, "Web", { marathon: cluster.marathon, id: "/web", cmd: "serve $PORT0" });
    expect(printed(cluster)).toEqual([]);
    expect(JSON.stringify(own.toTerraform())).toContain("resilientApplications: false // in test/Marathon");
  });

  test.each<[string, Parameters<typeof composed>[0], object, string[]]>([
    ["with access", { masters: OPEN }, {}, []],
    ["with the new default for access", { machines: {} }, {}, NOT_READY],
    ["without access", { machines: { ignoreDefaults: [mesos.DefaultSetting.ACCESS] } }, {}, NOT_READY],
    ["in a hardened cluster", { machines: {}, masters: HARDENED, marathon: { options: { mesosRole: "*" } } }, {}, []],
    ["with secrets", { machines: {}, marathon: { allowedSecrets: { parameterPaths: ["/apps"] } } }, {}, []],
    ["with a template", { masters: OPEN }, TEMPLATE, NOT_READY],
    ["with the printed property", { machines: {}, masters: OPEN, marathon: { readyForSecrets: false } }, TEMPLATE, []],
  ])("keeps the connection of a Traefik %s", (_, parts, traefik, expected) => {
    expect(printed(withTraefik(parts, traefik))).toEqual(expected);
  });

  test.each<[string, Partial<mesos.MesosClusterProps>, string[]]>([
    ["by default", {}, []],
    ["in a step of hardening", { masters: step(mesos.ClosingStep.ACCEPT) }, []],
    ["that is open", { masters: OPEN }, []],
    ["with a template", { traefik: TEMPLATE }, NOT_READY],
  ])("keeps the Marathon of a MesosCluster %s", (_, props, expected) => {
    const made = newCluster({ trial: true, ...props });
    made.cluster.addApplication("Web", { image: "web", port: 80, healthCheckPath: "/" });
    expect(printedAtUpgrade(made.stack)).toEqual(expected.length === 0 ? {} : { "Cluster/Marathon": expected });
    expect(machineOf(made, "prod-master-1").file("/etc/default/marathon").content).toMatch(/^MARATHON_MESOS_ROLE="?marathon/m);
  });
});
