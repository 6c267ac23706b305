import {
  JenkinsMesos,
  MarathonApplication,
  MarathonPod,
  MesosFramework,
  MesosResources,
  MetronomeConstraint,
  MetronomeJob,
  MetronomeService,
  Port,
  TraefikDiscovery,
} from "../../../lib";
import { LEAST } from "../../jenkins/jenkinses";
import { archive } from "../../metronome/metronomes";
import { findings, platform } from "./platform";

const PORT = Port.tcp(5432);

/** Traefik comes last, so `host` is a lazy value. */
function withDatabase() {
  const cluster = platform({ attributes: { pool: "main" } });
  const { stack, marathon, masters, nativeJavaLibrary } = cluster;
  const db = new MarathonApplication(stack, "Db", { marathon, id: "/db", cmd: "db", routes: [{ tcpPort: 5432 }] });
  const env = { PGHOST: db.host };
  const metronome = new MetronomeService(stack, "Metronome", { masters, archive: archive(), nativeJavaLibrary });
  const traefik = new TraefikDiscovery(stack, "Traefik", { marathon, tcpPorts: [5432], size: 1 });
  const job = (id: string, props: object = { env }) => new MetronomeJob(stack, id, { metronome, id, cmd: "psql", ...props });
  return { ...cluster, db, env, traefik, job };
}

test("each kind of client gets a warning about a closed port", () => {
  const { stack, marathon, masters, env, job, fromFile, agents, traefik } = withDatabase();
  traefik.connections.allowFrom(agents, Port.tcp(80), "a different port");
  traefik.connections.allowFrom(agents, Port.udp(5432), "a different protocol");
  agents.connections.allowToCidr("10.99.0.0/24", PORT, "a different database");

  const containers = [{ name: "main", resources: { cpus: 1, mem: 64 }, environment: env }];
  const pod = new MarathonPod(stack, "Pod", { marathon, definition: { id: "/pod", containers } });
  for (const client of [job("lazy"), job("literal", { cmd: "psql -h db.marathon" }), pod]) {
    expect(findings(client).warnings).toContain(
      "no rule opens the port 5432 to test/Agents; call traefik.connections.allowFrom(client, Port.tcp(5432),",
    );
  }

  const framework = new MesosFramework(stack, "Own", { masters, command: ["/usr/bin/scheduler"], environment: env });
  expect(findings(framework).warnings).toContain("no rule opens the port 5432 to test/Own");
  expect(findings(fromFile("Web", { id: "web", cmd: "web db.marathon:5432" })).warnings).toContain("add /db to its dependencies");
  expect(findings(job("other", { cmd: "psql -h db.marathon.mesos" })).warnings).toBe("");
});

test.each([false, true])("Jenkins' environment gets a warning unless the port is open: %s", (isOpen) => {
  const { stack, masters, env, traefik } = withDatabase();
  const jenkins = new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, environment: env });
  if (isOpen) {
    traefik.connections.allowFrom(jenkins, PORT, "clients of /db");
  }
  expect(findings(jenkins).warnings.includes("no rule opens the port 5432 to test/Jenkins")).toBe(!isOpen);
});

test.each<[string, (cluster: ReturnType<typeof withDatabase>) => unknown]>([
  ["the advised call", ({ traefik, agents }) => traefik.connections.allowFrom(agents, PORT, "clients of /db")],
  ["an application in its pool", ({ fromFile }) => fromFile("Web", { id: "web", cmd: "web", dependencies: ["/db"] })],
  [
    "a pair of rules for networks",
    ({ traefik, agents }) => {
      traefik.connections.allowFromCidr("10.20.0.0/16", PORT, "clients");
      agents.connections.allowToCidr("10.20.0.0/16", PORT, "database");
    },
  ],
])("%s opens the port for a job, but only in that pool", (_, open) => {
  const cluster = withDatabase();
  const { env, job, pool } = cluster;
  const pinned = job("pinned", { env, constraints: [MetronomeConstraint.is("pool", "main")] });
  open(cluster);
  expect(findings(pinned).warnings).toBe("");

  // Its agents are too small for the application.
  pool("Small", { resources: MesosResources.parse("cpus:0.5") });
  expect(findings(pinned).warnings).toBe("");
  expect(findings(job("anywhere", { env, cpus: 0.1 })).warnings).toContain("the port 5432 to test/Small;");
});
