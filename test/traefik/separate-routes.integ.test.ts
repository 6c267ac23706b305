import { parse } from "@iarna/toml";
import { PYTHONS } from "../support/programs/pythons";
import { freePorts, get, LoopbackCluster, RunningApplication } from "./running-traefik";
import { fragment, traefik } from "./traefik";

jest.setTimeout(60_000);

interface Route {
  readonly id: string;
  readonly labels: Record<string, string>;
}

// version-1.integ.test.ts and neighbors.integ.test.ts show what the real Traefik makes of these routes.
describe.each(PYTHONS)("the filter for Traefik 1.7, with %s", (python) => {
  const cluster = new LoopbackCluster();
  let port = 0;

  beforeAll(async () => {
    port = await freePorts(1);
    const props = { groupsAsSubDomains: true };
    const endpoints = [`http://127.0.0.1:${await cluster.marathon()}`];
    await cluster.installRole(fragment(traefik("1.7.33", props, { endpoints })), python);
  });
  afterAll(() => cluster.stop());

  const app = (id: string, labels: Record<string, string> = {}, more = {}) => ({ id, labels, ports: [port, port], ...more });

  async function routes(...applications: RunningApplication[]): Promise<Route[]> {
    cluster.applications = applications;
    return JSON.parse((await get(cluster.filterPort, "localhost", "/v2/apps?embed=apps.tasks")).body).apps;
  }

  const names = async (...applications: RunningApplication[]) =>
    (await routes(...applications)).map(
      ({ id, labels }) => `${id} ${labels["traefik.backend"]} ${labels["traefik.frontend.rule"]}`,
    );

  test("gives different routes different names, and keeps their hosts", async () => {
    const off = app("/a--b", { "traefik.enable": "false" });
    const segment = app("/a", { "traefik.B_é.portIndex": "1" });
    expect(await names(off, app("/a/b"), app("/a-b"), segment, app("/a/service/B"))).toEqual([
      "/a-b -a-b Host:b.a.marathon",
      "/a-b-2 -a-b-2 Host:a-b.marathon",
      "/a-service-B -a-service-B Host:b.a.marathon",
      "/a-service-B-2 -a-service-B-2 Host:B.service.a.marathon",
    ]);
  });

  test("shares a backend if the routes are equal or a label asks for it, but never between the routes of one application", async () => {
    const two = { "traefik.backend": "web", "traefik.a.frontend.rule": "Host:a", "traefik.b.frontend.rule": "Host:b" };
    const backends = async (...applications: RunningApplication[]) =>
      (await routes(...applications)).map(({ labels }) => labels["traefik.backend"]);
    expect(await backends(app("/blue", two), app("/green", two))).toEqual(["web", "web-2", "web", "web-2"]);
    expect(await backends(app("/web"), app("/canary", { "traefik.backend": "/web" }))).toEqual(["-web", "-web"]);
    expect(await backends(app("/a/b"), app("/b/a"), app("/a.b", { "traefik.frontend.rule": "Host:b.a.marathon" }))).toEqual([
      "-a-b",
      "-b-a",
      "-a-b",
    ]);
    expect(await backends(app("/a", { "traefik.backend": "x.y" }), app("/b", { "traefik.backend": "x-y" }))).toEqual([
      "x-y",
      "x-y-2",
    ]);
  });

  test.each([
    [String.raw`Path:/{id:\d+}`, String.raw`Path:/{id:\d+}`],
    [String.raw`Path:/{id:\\d+}`, String.raw`Path:/{id:\\d+}`],
    [String.raw`Path:/{name:\bapi\b}`, String.raw`Path:/{name:\bapi\b}`],
    ['Headers:A,"é"\\', 'Headers:A,"é"\\'],
    [String.raw`Host:\ud800`, String.raw`Host:\ud800`],
    ["Host:a;\n  Path:/\0", "Host:a; Path:/\0"],
  ])("makes the label %j valid in TOML", async (label, meaning) => {
    const [{ labels }] = await routes(app("/web", { "traefik.frontend.rule": label }));
    expect(parse(`rule = "${labels["traefik.frontend.rule"]}"`)).toEqual({ rule: meaning });
  });

  test("makes the names of headers and error pages valid in TOML, and keeps the lines of a certificate", async () => {
    const [{ labels }] = await routes(
      app("/web", {
        "traefik.frontend.headers.customResponseHeaders": 'A.B: "c"||:d|| X-E:f',
        'traefik.frontend.errors."é".query': "/",
        "traefik.frontend.auth.forward.tls.ca": "a\nb",
      }),
    );
    expect(labels).toMatchObject({
      "traefik.frontend.headers.customResponseHeaders": String.raw`"A.B": \"c\"||X-E:f`,
      "traefik.frontend.errors._é_.query": "/",
      "traefik.frontend.auth.forward.tls.ca": "a\\u000ab",
    });
  });

  test("omits the routes that would lead to port 80 of an agent", async () => {
    const shown = await routes(
      app("/worker", {}, { ports: [] }),
      app("/stopped-worker", {}, { ports: undefined }),
      app("/index", { "traefik.a.portIndex": "1", "traefik.b.portIndex": "2", "traefik.c.portIndex": "-1" }),
      app("/text", { "traefik.port": "http" }),
      app("/fixed", { "traefik.port": "80" }, { ports: [] }),
      app("/own-address", {}, { ports: [], networks: [{ mode: "container" }] }),
    );
    expect(shown.map(({ id }) => id)).toEqual(["/index-service-a", "/fixed", "/own-address"]);
  });

  test("gives a route the lowest priority if its whole backend has no task", async () => {
    const stopped = { ports: undefined, portDefinitions: [{}] };
    const shared = { "traefik.backend": "web" };
    const shown = await routes(app("/alone", {}, stopped), app("/blue", shared, stopped), app("/green", shared));
    expect(shown.map(({ labels }) => labels["traefik.frontend.priority"])).toEqual(["1", undefined, undefined]);
  });

  test("removes the forwarding headers of clients before it adds those of an application", async () => {
    const label = "traefik.frontend.headers.customRequestHeaders";
    const [{ labels }] = await routes(app("/web", { [label]: "X-Forwarded-Proto:https" }));
    expect(labels[label]).toMatch(/^X-Real-Ip:\|\|X-Forwarded-For:\|\|.*\|\|X-Forwarded-Proto:https$/);
  });
});
