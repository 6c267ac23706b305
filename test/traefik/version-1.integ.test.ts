/** @needs TRAEFIK_1 */
import * as fc from "fast-check";
import { TraefikDiscoveryProps } from "../../lib";
import { eventually } from "../support/eventually";
import { sample } from "../support/sample";
import { answer, freePorts, get, LoopbackCluster, RunningApplication } from "./running-traefik";
import { fragment, traefik, trustingClients } from "./traefik";

jest.setTimeout(300_000);

/** `TRAEFIK_CASES=200` makes a longer search. */
const CASES = Number(process.env.TRAEFIK_CASES ?? 50);

/** The labels whose text Traefik pastes into TOML, and those that enable their sections. */
const LABELS = [
  ...["backend", "domain", "portIndex", "protocol", "weight"],
  ...`circuitbreaker.expression healthcheck.headers healthcheck.hostname healthcheck.interval healthcheck.path healthcheck.scheme
    loadbalancer.method loadbalancer.stickiness loadbalancer.stickiness.cookieName loadbalancer.stickiness.sameSite maxconn.amount
    maxconn.extractorfunc buffering.retryExpression responseForwarding.flushInterval`
    .split(/\s+/)
    .map((name) => `backend.${name}`),
  ...`auth.basic auth.basic.users auth.digest.users auth.headerField auth.forward.address auth.forward.authResponseHeaders
    auth.forward.tls.ca auth.forward.tls.cert auth.forward.tls.key entryPoints errors.NAME.backend errors.NAME.query
    errors.NAME.status headers.allowedHosts headers.contentSecurityPolicy headers.customRequestHeaders
    headers.customResponseHeaders headers.hostsProxyHeaders headers.SSLHost headers.SSLProxyHeaders priority
    rateLimit.extractorFunc rateLimit.rateSet.NAME.period rateLimit.rateSet.NAME.average redirect.entryPoint redirect.regex
    redirect.replacement rule whiteList.sourceRange`
    .split(/\s+/)
    .flatMap((name) => [`frontend.${name}`, `NAME.frontend.${name}`]),
];

const PIECES = [
  ..."\"\\\n\r\t\0 ,:;|.[]{}#='aé1\u007f\u0085\ufffd😀",
  "\\d",
  "\\u00",
  "\\ud800",
  '"""',
  "||",
  "true",
  "10s",
  "X-A:",
];
const TEXT = fc.array(fc.constantFrom(...PIECES), { maxLength: 8 }).map((pieces) => pieces.join(""));

describe("the real Traefik 1.7", () => {
  let cluster: LoopbackCluster;
  let [http, unused] = [0, 0];
  beforeAll(async () => void (unused = await freePorts(1)));
  beforeEach(() => void (cluster = new LoopbackCluster()));
  afterEach(() => cluster.stop());

  /** @param isFiltered whether the filter prepares the routes, which it does not for 1.6 */
  async function start(props: Partial<TraefikDiscoveryProps> = {}, isFiltered = true): Promise<void> {
    http = await freePorts(2);
    const context = { endpoints: [`http://127.0.0.1:${await cluster.marathon()}`] };
    const role = fragment(traefik(isFiltered ? "1.7.33" : "1.6.5", { httpPort: http, apiPort: http + 1, ...props }, context));
    await cluster.installRole(role);
    cluster.start(role.units?.[0].content ?? "");
  }

  /** Returns Traefik's configuration as soon as it has these applications. */
  async function show(applications: readonly RunningApplication[]) {
    const id = `mark${Math.floor(Math.random() * 1e9)}`;
    cluster.applications = [...applications, { id: `/${id}`, ports: [unused] }];
    const read = async () => (await get(http + 1, "localhost", "/api/providers/marathon")).body;
    await eventually(30, async () => {
      cluster.announce();
      expect(cluster.log.match(/.*Failed to render.*|.*panic.*/)?.[0] ?? (await read())).toContain(id);
    });
    return JSON.parse((await read()).replaceAll(id, "mark"));
  }

  test("reads the backslashes and quotes of a label literally, even if they would be valid in TOML", async () => {
    await start();
    const app = async (id: string, rule: string, policy: string) => {
      const labels = { "traefik.frontend.rule": rule, "traefik.frontend.headers.customResponseHeaders": policy };
      return { id, labels, ports: [await cluster.task(id)] };
    };
    await show([
      await app("/plain", String.raw`Host:plain;Path:/item/{id:\d+}`, 'X.Team: "shop"\n||X-B:b'),
      await app("/valid", String.raw`Host:valid;Path:/item/{id:\b12\b}`, String.raw`X.Team: \"a\\b\"||X-B:b`),
    ]);
    for (const [host, team] of Object.entries({ plain: '"shop"', valid: String.raw`\"a\\b\"` })) {
      expect(await get(http, host, "/item/12")).toMatchObject({ body: `/${host}`, headers: { "x.team": team, "x-b": "b" } });
      expect(await answer(http, host, "/item/d")).toBe(404);
    }
  });

  test("accepts changes whatever the IDs and labels of other applications are", async () => {
    await start();
    const label = fc.tuple(fc.constantFrom(...LABELS), TEXT, TEXT);
    const application = fc.record({
      id: fc.constantFrom("/a/b", "/a-b", "/a.b", "/a", "/a-b-2", "/a-service-a", "/a--b"),
      labels: fc
        .array(label, { maxLength: 40, size: "max" })
        .map((all) => Object.fromEntries(all.map(([name, part, value]) => [`traefik.${name.replace("NAME", part)}`, value]))),
      ports: fc.constant([await cluster.task("a"), await cluster.task("b")]),
    });
    const groups = sample(fc.uniqueArray(application, { selector: ({ id }) => id }), CASES);
    while (groups.length > 0) {
      await show(groups.splice(0, 10).flatMap((group, index) => group.map((each) => ({ ...each, id: `/${index}${each.id}` }))));
    }
  });

  test.each<Partial<TraefikDiscoveryProps>>([{}, { groupsAsSubDomains: true, marathonLbCompatibility: true }])(
    "gets the same names, rules, and servers through the filter as without it, with %j",
    async (props) => {
      const first = await freePorts(20);
      const app = (id: string, labels: Record<string, string> = {}, more = {}) => ({
        id,
        labels,
        ports: [first + id.length, first],
        ...more,
      });
      const ownAddress = { state: "TASK_RUNNING", id: "a", host: "127.0.0.1", ipAddresses: [{ ipAddress: "127.0.0.9" }] };
      const applications = [
        app("/shop/web.v2", { "traefik.portIndex": "1", "traefik.backend.loadbalancer.stickiness": "true" }),
        app("/other-domain", { "traefik.domain": "example.test", "traefik.port": "81", "traefik.tags": "a" }),
        app("/balanced", { HAPROXY_0_VHOST: "lb.example.test", HAPROXY_GROUP: "external" }),
        app("/parts", { "traefik.Admin_UI.portIndex": "1", "traefik.api.frontend.rule": "Path:/api", "traefik.weight": "3" }),
        app("/blue", { "traefik.backend": "colors", "traefik.frontend.rule": "Host:colors" }),
        app("/greenish", { "traefik.backend": "colors" }),
        app("/a/b"),
        app("/canary", { "traefik.backend": "/a/b" }),
        app("/off", { "traefik.enable": "false" }),
        app("/lists", { "traefik.frontend.auth.basic.users": "a:b,\n c:d\n", "traefik.frontend.whiteList.sourceRange": "::1" }),
        app("/pages", { "traefik.frontend.errors.x.backend": "-parts-service-api", "traefik.frontend.errors.x.status": "500" }),
        app("/named-network", {}, { networks: [{ mode: "container" }], tasks: [ownAddress] }),
      ];
      const configuration = async (isFiltered: boolean) => {
        await start({ ...props, extraFlags: trustingClients() }, isFiltered);
        // The names of servers and rules appear nowhere else.
        return JSON.parse(JSON.stringify(await show(applications)), (key, value) =>
          ["servers", "routes"].includes(key)
            ? Object.values(value)
                .map((each) => JSON.stringify(each))
                .sort()
            : value,
        );
      };
      const filtered = await configuration(true);
      await cluster.stop();
      cluster = new LoopbackCluster();
      expect(filtered).toEqual(await configuration(false));
    },
  );

  test.each([
    [{}, "127.0.0.1"],
    [trustingClients(), "203.0.113.7"],
  ])("with the flags %j, gives the task of a client that forges its address %s", async (extraFlags, address) => {
    await start({ extraFlags });
    await show([{ id: "/web", ports: [await cluster.task("web")] }]);
    const { headers } = await get(http, "web.marathon", "/", { headers: { "x-real-ip": "203.0.113.7" } });
    expect(headers["x-request"]).toContain(`"x-real-ip":"${address}"`);
  });

  test("keeps the prefix that a rule has stripped, and an application's own headers, when it replaces those of clients", async () => {
    await start();
    const labels = {
      "traefik.frontend.rule": "PathPrefixStrip:/shop",
      "traefik.frontend.headers.customRequestHeaders": "x-forwarded-proto:https",
    };
    await show([{ id: "/web", labels, ports: [await cluster.task("web")] }]);
    expect(JSON.parse(String((await get(http, "any", "/shop/a")).headers["x-request"]))).toMatchObject({
      "x-forwarded-prefix": "/shop",
      "x-forwarded-proto": "https",
    });
  });

  test("removes the last route", async () => {
    await start();
    await show([{ id: "/web", ports: [await cluster.task("web")] }]);
    cluster.applications = [{ id: "/worker", ports: [] }];
    cluster.announce();
    await eventually(30, async () => expect(await answer(http, "web.marathon")).toBe(404));
  });
});
