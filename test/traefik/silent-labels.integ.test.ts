import { TerraformStack } from "cdktf";
import * as fc from "fast-check";
import { MarathonApplication, SynthesizedCluster, TraefikDiscoveryProps } from "../../lib";
import { flagWarnings } from "../../lib/traefik/configuration/flag-checks";
import { Definitions } from "../../lib/traefik/labels/label-definitions";
import { Synthesized, warnings } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { sample } from "../support/sample";
import { missingForTraefik, realTraefik } from "../support/services/real-traefik";
import { scriptIn } from "../support/steps/run-step";
import { Application, PUBLIC_HTTPS, published } from "./published";
import { freePorts, get, LoopbackCluster } from "./running-traefik";
import { traefik } from "./traefik";

/** `TRAEFIK_CASES=2000` makes a longer search. */
const CASES = Number(process.env.TRAEFIK_CASES ?? 200);

type Options = Record<string, string>;

/** Each entry has an option, values that fit, and values that people get wrong. */
type Entry = readonly [option: string, right: string[], wrong: string[]];

const NUMBERS: [string[], string[]] = [
  ["50", "1000"],
  ["1.5", "ten", "1k", ""],
];
const TIMES: [string[], string[]] = [
  ["10s", "1m30s", "90", "1.5h"],
  ["10 s", "1d", "soon"],
];
const SWITCH: [string[], string[]] = [
  ["true", "True"],
  ["yes", "on", "false"],
];

const MIDDLEWARES: Entry[][] = [
  [["compress", ...SWITCH]],
  [["compress.minResponseBodyBytes", ...NUMBERS]],
  [["addprefix.prefix", ["/v1"], [""]]],
  [
    ["stripPrefix.prefixes", ["/a", "/a,/b"], []],
    ["stripprefix.forceSlash", ...SWITCH],
  ],
  [["stripprefixregex.regex", ["/v[0-9]+", "(?i)/api"], ["/(v", "/(?!x)"]]],
  [
    ["replacepathregex.regex", ["^/(?P<all>.*)"], ["^/(.*", "(a)\\1"]],
    ["replacepathregex.replacement", ["/x"], []],
  ],
  [
    ["basicauth.users", ["a:$apr1$x$y", "a:$2y$x, b:{SHA}y"], ["a", "a:b:c"]],
    ["basicauth.realm", ["staff"], []],
  ],
  [["digestauth.users", [`a:r:${"0".repeat(32)}`], ["a:x"]]],
  [
    ["ipallowlist.sourcerange", ["10.0.0.0/8", "::1,127.0.0.1"], ["10.0.0.0/33", "office", "10.0.0"]],
    ["ipallowlist.ipstrategy.depth", ["1"], ["one"]],
  ],
  [
    ["ratelimit.average", ...NUMBERS],
    ["ratelimit.period", ...TIMES],
    ["ratelimit.sourcecriterion.ipstrategy.depth", ["1"], []],
  ],
  [
    ["inflightreq.amount", ...NUMBERS],
    ["inflightreq.sourcecriterion.requesthost", ["true"], []],
    ["inflightreq.sourcecriterion.requestheadername", [], ["x-user"]],
  ],
  [
    ["retry.attempts", ["3"], ["0", "-1"]],
    // Traefik really waits this long for an application that it cannot serve.
    ["retry.initialinterval", ["10ms", "0m20ms", "0", "0.01s"], TIMES[1]],
  ],
  [
    ["redirectscheme.scheme", ["https"], [""]],
    ["redirectscheme.permanent", ...SWITCH],
  ],
  [
    ["headers.customResponseHeaders.X-Team", ["shop"], []],
    ["headers.stsSeconds", ...NUMBERS],
    ["headers.frameDeny", ...SWITCH],
  ],
  [
    ["buffering.maxRequestBodyBytes", ...NUMBERS],
    ["buffering.retryExpression", ["IsNetworkError() && Attempts() < 2"], ["always"]],
  ],
  [
    ["circuitbreaker.expression", ["NetworkErrorRatio() > 0.5"], ["errors > 5", "NetworkErrorRatio()"]],
    ["circuitbreaker.checkperiod", ...TIMES],
  ],
  [["chain.middlewares", ["next-task@file"], ["nobody", "NAME", "shared0", "login@file"]]],
  [
    ["errors.status", ["500-599"], ["5xx"]],
    ["errors.service", ["noop@internal"], ["pages"]],
  ],
];

const RULES: [string[], string[]] = [
  [
    "Host(`HOST`)",
    'Host("HOST") && !Path(`/x`)',
    "(Host(`HOST`, `b.HOST`) || Host(`c.HOST`)) && PathPrefix(`/`)",
    "host(`HOST`)",
  ],
  [
    "Host:HOST",
    "Host(HOST)",
    "Host('HOST')",
    "Host(`HOST`) & Path(`/`)",
    "Host(`HOST`) && PathPrefix(`api`)",
    "HostSNI(`HOST`)",
    "Host(`HOST`))",
    "hOsT(`HOST`)",
  ],
];

const ROUTER: Entry[] = [
  ["entrypoints", ["http", "http,traefik"], ["web", "https", "public", "HTTP"]],
  ["priority", ["10"], ["high"]],
  ["tls", ["false"], ["true"]],
  ["tls.certresolver", [], ["letsencrypt"]],
  ["service", [], ["nobody", "nobody@file"]],
];

const SERVICE: Entry[] = [
  ["loadbalancer.server.port", ["index:0"], ["index:3", "http", "$PORT0"]],
  ["loadbalancer.server.scheme", ["http"], ["tcp"]],
  ["loadbalancer.passHostHeader", ...SWITCH],
  ["loadbalancer.sticky.cookie", ...SWITCH],
  ["loadbalancer.sticky.cookie.name", ["session"], []],
  ["loadbalancer.serverstransport", [], ["insecure", "insecure@file"]],
  ["loadbalancer.responseforwarding.flushinterval", ["10ms"], ["often"]],
];

const FLAGS: Entry[] = [
  ...["http", "public", "HTTP", "web", "https"].flatMap((name): Entry[] => [
    [`entryPoints.${name}.transport.respondingTimeouts.readTimeout`, ...TIMES],
    [`entryPoints.${name}.transport.keepAliveMaxRequests`, ...NUMBERS],
  ]),
  ["entryPoints.http.forwardedHeaders.trustedIPs", ["10.0.0.0/8,192.0.2.1"], ["all"]],
  ["entryPoints.http.http.middlewares", ["next-task@file"], ["login@file", "shared0"]],
  ["entryPoints.http.http2.maxConcurrentStreams", ...NUMBERS],
  ["accessLog.format", ["json"], ["xml"]],
  ["accessLog.filters.statusCodes", ["400-599,200"], ["5xx"]],
  ["accessLog.filters.minDuration", ...TIMES],
  ["accessLog.fields.headers.defaultMode", ["keep"], ["all"]],
  ["metrics.prometheus", ...SWITCH],
  ["metrics.prometheus.buckets", ["0.1,1,5"], ["100ms"]],
  ["serversTransport.forwardingTimeouts.dialTimeout", ...TIMES],
  ["serversTransport.maxIdleConnsPerHost", ...NUMBERS],
  ["hostResolver.resolvDepth", ...NUMBERS],
  ["ping.terminatingStatusCode", ["204"], ["ok"]],
];

const mostly = <T>(usual: fc.Arbitrary<T>, rare: fc.Arbitrary<T>) =>
  fc.oneof({ arbitrary: usual, weight: 12 }, { arbitrary: rare, weight: 1 });

/** The option with a value, a slip in its name, or nothing. */
function option([name, right, wrong]: Entry): fc.Arbitrary<Options> {
  const values = (list: string[]) =>
    fc.constantFrom<Options>(...(list.length > 0 ? list.map((value) => ({ [name]: value })) : [{}]));
  const names = [`${name}s`, `${name}.value`, name.slice(0, -1), name.toUpperCase(), name.replace(/\.[^.]+$/, "")];
  const slips = fc.constantFrom<Options>({}, ...names.map((each) => ({ [each]: right[0] ?? "true" })));
  return mostly(values(right), fc.oneof(values(wrong), slips));
}

const section = (entries: Entry[]) => fc.tuple(...entries.map(option)).map((all): Options => Object.assign({}, ...all));
const someOf = (entries: Entry[]) => fc.subarray(entries).chain(section);
const below = (prefix: string, options: Options) =>
  Object.fromEntries(Object.entries(options).map(([name, value]) => [`traefik.http.${prefix}.${name}`, value]));

/** `NAME` and `HOST` stand for those of the application. */
const name = mostly(fc.constant("NAME"), fc.constantFrom("shared0", "shared1", "NAME.v2", "NAME-Big"));
const middleware = fc.constantFrom(...MIDDLEWARES).chain(section);

const APPLICATION = fc.record({
  kind: fc.constantFrom("public", "private", "by hand"),
  defined: fc.tuple(name, middleware, mostly(fc.constant({}), middleware)),
  used: mostly(fc.constant(undefined), fc.constantFrom("shared0", "shared1", "NAME@marathon", "NAME@file", "name-big")),
  router: fc.tuple(name, mostly(fc.constantFrom(...RULES[0]), fc.constantFrom(...RULES[1])), someOf(ROUTER)),
  services: fc.array(fc.tuple(name, someOf(SERVICE)), { maxLength: 2 }),
});

const APPLICATIONS = sample(APPLICATION, CASES).map(({ kind, defined, used = defined[0], router, services }, index) => {
  const host = kind === "public" ? `a${index}.apps.example.com` : `a${index}.marathon`;
  const labels = below(`middlewares.${defined[0]}`, { ...defined[1], ...defined[2] });
  const byHand = [
    below(`routers.${router[0]}`, { rule: router[1], middlewares: used, ...router[2] }),
    ...services.map(([service, options]) => below(`services.${service}`, options)),
  ];
  const options =
    kind === "by hand"
      ? { labels: Object.assign(labels, ...byHand) }
      : { labels, routes: [{ internetFacing: kind === "public", middlewares: [used] }] };
  const application: Application = JSON.parse(
    JSON.stringify({ id: `/a${index}`, ...options })
      .replace(/\bNAME\b/g, `n${index}`)
      .replace(/\bHOST\b/g, host),
  );
  return { application, host, isPublic: kind === "public" };
});

/** The definitions that the deployments send to Marathon, by ID. */
function definitionsIn(stack: TerraformStack): Map<string, object> {
  const steps = Object.entries(Synthesized.of(stack).resources("null_resource")).filter(([path]) =>
    path.includes("/Deployment/"),
  );
  const inputs = steps.map(([, step]) => JSON.parse(scriptIn(step).trimEnd().split("\n").at(-2) ?? ""));
  return new Map(inputs.map(({ id, definition }) => [id, definition]));
}

describeUnless(missingForTraefik(), "the real Traefik 2.11", () => {
  const cluster = new LoopbackCluster();
  afterAll(() => cluster.stop());

  test("serves every application that synthesis accepts in silence, with all flags that it accepts in silence", async () => {
    realTraefik();
    const http = await freePorts(4);
    const props = { publicHttps: PUBLIC_HTTPS, httpPort: http, apiPort: http + 1 };
    const candidates: Options = Object.assign({}, ...sample(section(FLAGS), 3));
    const extraFlags = silentFlags(candidates);
    const { stack, accepted } = withoutRefused(APPLICATIONS, { ...props, extraFlags });
    const ports = [await cluster.task("served")];
    const definitions = definitionsIn(stack);
    cluster.applications = accepted.map(({ application }) => ({ id: application.id, ...definitions.get(application.id), ports }));
    const warned = new Set(warnings(stack).map((text) => text.split(/[/:]/)[1]));
    const silent = accepted.filter(({ application }) => !warned.has(application.id.slice(1)));

    const machine = SynthesizedCluster.fromStack(stack).machine("traefik-1");
    await cluster.install(Object.fromEntries(machine.files.map(({ path, content }) => [path, content])), {
      "master-1.mesos.example.internal:8444": `127.0.0.1:${await cluster.marathon()}`,
    });
    ["traefik", "traefik-public"].forEach((unit) =>
      cluster.start(machine.file(`/usr/local/lib/systemd/system/${unit}.service`).content),
    );
    // A middleware can answer with a redirect, or refuse the client.
    const isServed = async ({ host, isPublic }: (typeof silent)[number]) =>
      [200, 301, 302, 307, 308, 401, 403, 429].includes((await get(isPublic ? http + 2 : http, host)).status);
    const unserved = async (applications: typeof silent) => {
      const results: boolean[] = [];
      for (const application of applications) {
        results.push(await isServed(application));
      }
      return applications.filter((_, index) => !results[index]).map(({ application }) => application);
    };
    await eventually(60, async () => {
      for (const isPublic of [false, true]) {
        const some = silent.filter((each) => each.isPublic === isPublic).slice(0, 5);
        expect((await unserved(some)).length).toBeLessThan(some.length);
      }
    });

    expect(await unserved(silent)).toEqual([]);
    // Neither side may be empty, and most warnings must be right.
    const loud = accepted.filter((each) => !silent.includes(each));
    expect(silent.length).toBeGreaterThan(CASES / 3);
    expect(Object.keys(extraFlags).length).toBeGreaterThan(8);
    expect((await unserved(loud)).length).toBeGreaterThan(loud.length * 0.7);
  }, 120_000);
});

/** A stack with the applications that synthesis accepts. One application can cause the error of a different one. */
function withoutRefused(candidates: typeof APPLICATIONS, props: Partial<TraefikDiscoveryProps>) {
  for (let accepted = candidates; ;) {
    const { stack, marathon } = published([], props);
    const created = accepted.filter(({ application }) => {
      try {
        return new MarathonApplication(stack, application.id.slice(1), { marathon, cmd: "serve", ...application });
      } catch (error) {
        expect(String(error)).toMatch(/labels|middlewares/);
        return false;
      }
    });
    const valid = created.filter(({ application }) => {
      const parts = stack.node.findChild(application.id.slice(1)).node.findAll();
      return parts.every(({ node }) => node.validate().length === 0);
    });
    if (valid.length === accepted.length) {
      return { stack, accepted };
    }
    accepted = valid;
  }
}

function silentFlags(flags: Options): Options {
  return Object.fromEntries(
    Object.entries(flags).filter(([flag, value]) => {
      try {
        const model = traefik("2.11.2", { publicHttps: PUBLIC_HTTPS, extraFlags: { [flag]: value } });
        return flagWarnings(model, new Definitions(model, [])).length === 0;
      } catch (error) {
        return !String(error).includes("extraFlags");
      }
    }),
  );
}
