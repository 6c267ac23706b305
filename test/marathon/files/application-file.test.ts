import { MarathonApplication, MarathonGroup } from "../../../lib";
import { Synthesized, warnings } from "../../support/cluster";
import { savedFile } from "../../support/inputs/user-files";
import { deployed, load } from "./loading";

const APP = { id: "web", cmd: "run" };
const definitionOf = (fields: object, version?: string) =>
  deployed(load({ ...APP, ...fields }, undefined, version).stack).definition;
const docker = (fields: object) => ({ container: { type: "docker", docker: { image: "nginx", ...fields } } });

test("unpacks only the archives of uris, and everything of fetch", () => {
  expect(definitionOf({ uris: ["http://f/a.tgz?v=1", "http://f/a.jar"] }).fetch).toEqual([
    { uri: "http://f/a.tgz?v=1" },
    { uri: "http://f/a.jar", extract: false },
  ]);
  expect(definitionOf({ fetch: [{ uri: "http://f/a.jar" }] }).fetch).toEqual([{ uri: "http://f/a.jar" }]);
});

test("has the ports that Marathon would assign", () => {
  const mappings = (fields: object) => definitionOf(fields).container.portMappings;
  expect(mappings(docker({ network: "BRIDGE" }))).toEqual([{ containerPort: 0, hostPort: 0, name: "default" }]);
  expect(mappings(docker({ network: "BRIDGE", portMappings: [] }))).toEqual([]);
  expect(mappings({ ...docker({ network: "BRIDGE", portMappings: [{ containerPort: 80 }] }), ports: [0, 0] })).toHaveLength(2);
  expect(definitionOf({ ports: [] }).portDefinitions).toEqual([]);
  expect(definitionOf({}).portDefinitions).toEqual([{ port: 0, name: "default" }]);
});

test("keeps Marathon's default protocol of health checks", () => {
  expect(definitionOf({ healthChecks: [{ path: "/" }] }).healthChecks).toEqual([{ protocol: "HTTP", path: "/", portIndex: 0 }]);
});

test("converts networks to the form of the version, in both directions", () => {
  const ipAddress = { networkName: "overlay", discovery: { ports: [{ number: 80, name: "http", protocol: "tcp" }] } };
  const current = {
    networks: [{ mode: "container", name: "overlay" }],
    container: { type: "MESOS", portMappings: [{ containerPort: 80, name: "http" }] },
  };
  expect(definitionOf({ ipAddress })).toEqual({ ...APP, id: "/web", ...current });
  expect(definitionOf(current, "1.4.13").ipAddress).toEqual(ipAddress);
});

test("keeps and compares unknown fields, and names them", () => {
  const { stack } = load({ ...APP, instanses: 2, ...docker({ network: "BRIDGE", portMappings: [{ color: "red" }] }) });
  const { definition, comparison } = deployed(stack);
  expect(definition).toMatchObject({ instanses: 2, container: { portMappings: [{ color: "red" }] } });
  expect(comparison).toMatchObject({ instanses: null, container: { portMappings: { "*": { color: null } } } });
  expect(warnings(stack).join("\n")).toContain(
    "app.json: the field instanses is unknown and sent unchanged; did you mean instances?",
  );
});

test.each([
  [{ mem: "1G" }, "app.json: mem must be a number without a sign or a unit"],
  [{ mem: 0 }, "app.json: mem of the application /web must be a number of whole MiB, at least 1, got 0B; use a value such as 64"],
  [{ env: { A: { value: "a" } } }, "env.A must be text"],
  [{ id: "/", apps: [] }, "save GET /v2/apps instead"],
  [{ cpus: 1, CPUs: 2 }, "cpus occurs in two spellings"],
  [{ healthChecks: [{ protocol: "UDP" }] }, "healthChecks[0].protocol must be HTTP or HTTPS or"],
  [{ constraints: ["hostname:UNIQUE"] }, "constraints[0] must be a list"],
  [{ uris: ["http://a"], fetch: [{ uri: "http://b" }] }, "uris and fetch exclude each other"],
  [{ networks: [{ mode: "host" }], ...docker({ network: "BRIDGE" }) }, "exclude their old forms"],
])("rejects %j", (fields, message) => {
  expect(() => definitionOf(fields)).toThrow(message);
});

test("deploys dependencies first, in any order of the file", () => {
  const { stack } = load(
    {
      apps: [
        { ...APP, dependencies: ["db"] },
        { ...APP, id: "/db" },
        { ...APP, id: "/a/b", dependencies: ["/db"] },
      ],
    },
    MarathonApplication.fromExport,
  );
  for (const name of ["web", "a_b"]) {
    const step = Synthesized.of(stack).resource("null_resource", `App/${name}/Deployment/values/Resource`);
    expect(step.depends_on).toContainEqual(expect.stringMatching(/^null_resource\.App_db_Deployment/));
  }
});

test("resolves relative IDs in groups", () => {
  const groups = [
    { id: "a", dependencies: ["../b"], apps: [{ ...APP, dependencies: ["../b/web"] }] },
    { id: "b", apps: [APP] },
  ];
  expect(deployed(load({ id: "shop", groups }, MarathonGroup.fromFile).stack).definition.groups[0]).toMatchObject({
    id: "/shop/a",
    dependencies: ["/shop/b"],
    apps: [{ id: "/shop/a/web", dependencies: ["/shop/b/web"] }],
  });
});

test("keeps the digits of numbers that stand for text", () => {
  const file = savedFile("app.json", '{ "id": "web", "cmd": "run", "env": { "V": 1.10, "ID": 12345678901234567890 } }');
  expect(deployed(load(file).stack).definition.env).toEqual({ V: "1.10", ID: "12345678901234567890" });
});

test("keeps the fixed port of a check, and the defaults of old versions", () => {
  expect(definitionOf({ check: { http: { port: 80 } } }).check).toEqual({ http: { path: "/", port: 80 } });
  expect(
    definitionOf({ unreachableStrategy: { expungeAfterSeconds: 900 } }, "1.4.5").unreachableStrategy.inactiveAfterSeconds,
  ).toBe(300);
});

test("waits for the group of a dependency, without a cycle in Terraform", () => {
  const { stack, marathon } = load({ ...APP, dependencies: ["/g/db", "/h/db"] });
  const applications = (group: string, ...dependencies: string[]) => [
    { id: `${group}/db`, cmd: "run" },
    { id: `${group}/x`, cmd: "run", dependencies },
  ];
  new MarathonGroup(stack, "G", { marathon, id: "/g", applications: applications("/g") });
  new MarathonGroup(stack, "H", { marathon, id: "/h", applications: applications("/h", "/web") });
  const after = (id: string) =>
    String(Synthesized.of(stack).resource("null_resource", `${id}/Deployment/values/Resource`).depends_on).match(
      /\w+(?=_Deployment)/g,
    );
  expect([after("App"), after("H")]).toEqual([["G"], ["App"]]);
});
