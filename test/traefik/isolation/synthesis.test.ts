import { TerraformVariable } from "cdktf";
import { MarathonApplication } from "../../../lib";
import { Application, published } from "../published";
import { examplesFor, KINDS, TRAEFIKS } from "./examples.fixtures";

const R = "traefik.http.routers";

/** The errors of each application. */
function errorsOf({ stack, marathon }: ReturnType<typeof published>, applications: readonly Application[]): string[] {
  return applications
    .map((each) => new MarathonApplication(stack, each.id.replaceAll("/", "_"), { marathon, cmd: "serve", ...each }))
    .map((each) => each.node.findAll().flatMap(({ node }) => node.validate()))
    .map((errors) => errors.join("\n"));
}

describe.each(KINDS)("synthesis for a Traefik that is %s", (kind) => {
  // One stack for each example would be slow.
  const cluster = published([], TRAEFIKS[kind]);

  test.each(examplesFor(kind))("judges $name", ({ applications, inError }) => {
    const last = inError === undefined ? "" : expect.stringContaining(inError);

    expect(errorsOf(cluster, applications)).toEqual([...applications.slice(1).map(() => ""), last]);
  });
});

describe("synthesis", () => {
  const cluster = published([], TRAEFIKS.full);

  test.each<[string, Application[], string]>([
    [
      "the host of a route",
      [
        { id: "/a", routes: [{ host: "a.test", path: "/api" }] },
        { id: "/b", labels: { [`${R}.b.rule`]: "Host(`a.test`)", [`${R}.b.priority`]: "100" } },
      ],
      'the router b of the application /b would take requests of the router a_0 of the application /a, got "a.test"; use different',
    ],
    [
      "a route whose priority hides a path",
      [
        { id: "/c", routes: [{ host: "c.test", path: "/api" }] },
        { id: "/d", routes: [{ host: "c.test" }], labels: { [`${R}.d_0.priority`]: "100" } },
      ],
      "the router d_0 of the application /d would take requests of the router c_0",
    ],
    [
      "the name of a route",
      [
        { id: "/e", routes: [{}] },
        { id: "/e2", labels: { [`${R}.e_0.priority`]: "20" } },
      ],
      "use the HTTP router e_0",
    ],
    [
      "the port of a TCP route",
      [
        { id: "/f", routes: [{ tcpPort: 5432 }] },
        { id: "/g", labels: { "traefik.tcp.routers.g.rule": "HostSNI(`*`)", "traefik.tcp.routers.g.entrypoints": "tcp5432" } },
      ],
      "use the entry point tcp5432 differently",
    ],
    [
      "a login that its route does not name",
      [{ id: "/open", routes: [{}], labels: { "traefik.http.middlewares.forgotten.basicauth.users": "a:$2y$b" } }],
      "the middleware forgotten of the application /open protects nothing",
    ],
    [
      "a login on a misspelled router",
      [
        {
          id: "/typo",
          labels: {
            "traefik.http.routers.admin.rule": "Host(`admin.example.com`)",
            "traefik.http.routers.amdin.middlewares": "staff",
            "traefik.http.middlewares.staff.basicauth.users": "a:$2y$b",
          },
        },
      ],
      "the router amdin of the application /typo has no rule, so its middlewares protect the default host, but not the router admin",
    ],
    [
      "a login of a different provider on a misspelled router with more options",
      [
        {
          id: "/slip",
          labels: {
            [`${R}.office.rule`]: "Host(`office.example.com`)",
            [`${R}.ofice.middlewares`]: "sso@file",
            [`${R}.ofice.entrypoints`]: "http",
          },
        },
      ],
      "the router ofice of the application /slip has no rule",
    ],
    [
      "a login on a misspelled router, if the intended one only repeats requests",
      [
        {
          id: "/retry",
          labels: {
            [`${R}.office.rule`]: "Host(`office.example.com`)",
            [`${R}.office.middlewares`]: "next-task@file",
            [`${R}.ofice.middlewares`]: "sso@file",
          },
        },
      ],
      "the router ofice of the application /retry has no rule",
    ],
    [
      "a login on a misspelled router, if the intended one has a middleware of a different provider",
      [
        {
          id: "/packed",
          labels: {
            [`${R}.admin.rule`]: "Host(`admin.example.com`)",
            [`${R}.admin.middlewares`]: "compress@file",
            [`${R}.amdin.middlewares`]: "packed",
            "traefik.http.middlewares.packed.basicauth.users": "a:$2y$b",
          },
        },
      ],
      "the router amdin of the application /packed has no rule",
    ],
    [
      "an allow list on a misspelled TCP router",
      [
        {
          id: "/stream",
          labels: {
            "traefik.tcp.routers.db.rule": "HostSNI(`db.example.com`)",
            "traefik.tcp.routers.db.tls.passthrough": "true",
            "traefik.tcp.routers.bd.middlewares": "office",
            "traefik.tcp.middlewares.office.ipallowlist.sourcerange": "10.0.0.0/8",
          },
        },
      ],
      "so its middlewares protect nothing, not even the router db",
    ],
    [
      "a copied login that only the original uses",
      [["copied"], []].map((middlewares, index) => ({
        id: `/copy${index}`,
        routes: [{ middlewares }],
        labels: { "traefik.http.middlewares.copied.basicauth.users": "a:$2y$b" },
      })),
      "the middleware copied of the application /copy1 protects nothing",
    ],
    [
      "an invalid login for a part of a host",
      [
        {
          id: "/h",
          routes: [{}, { path: "/a", middlewares: ["h"] }],
          labels: { "traefik.http.middlewares.h.basicauth.users": "a" },
        },
      ],
      "so the router h_0 would serve the requests of h_1 without its middlewares",
    ],
  ])("refuses %s", (_, applications, message) => {
    expect(errorsOf(cluster, applications).at(-1)).toContain(message);
  });

  test("accepts values that are known after apply", () => {
    const [one, two] = ["One", "Two"].map((id) => new TerraformVariable(cluster.stack, id, { type: "string" }).stringValue);
    const login = (users: string) => ({ "traefik.http.middlewares.login.basicauth.users": users });
    const applications: Application[] = [
      { id: "/i", labels: { [`${R}.i.rule`]: one, [`${R}.i.middlewares`]: "login", ...login(one) } },
      { id: "/j", labels: { [`${R}.j.rule`]: `Host(\`${one}\`)`, [`${R}.j.middlewares`]: two, ...login(two) } },
      { id: "/k", labels: { [`${R}.k.rule`]: "Path(`/`)", [`${R}.k.priority`]: one } },
    ];

    expect(errorsOf(cluster, applications)).toEqual(["", "", ""]);
  });

  test("lets an application without instances share its host", () => {
    const labels = (name: string) => ({ [`${R}.${name}.rule`]: "Host(`colors.test`)" });
    const applications = [
      { id: "/blue", labels: labels("blue"), instances: 0 },
      { id: "/green", labels: labels("green") },
    ];

    expect(errorsOf(cluster, applications)).toEqual(["", ""]);
  });
});
