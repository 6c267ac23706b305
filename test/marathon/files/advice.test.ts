import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { MarathonApplication, MarathonGroup, MarathonPod, TraefikDiscovery } from "../../../lib";
import { inJsonWords } from "../../../lib/workloads/definitions/json-words";
import { Synthesized } from "../../support/cluster";
import { findings, platform } from "../volumes/platform";
import { deployed } from "./loading";

const VOLUMES = [{ containerPath: "data", persistent: { size: 100 } }];
const DB = { id: "/shop/db", cmd: "db", container: { volumes: VOLUMES } };
const WEB = { id: "/shop/web", cmd: "web", dependencies: ["/shop/db"] };
const POD = { id: "pod", containers: [{ name: "main", resources: { cpus: 1, mem: 64 } }] };
const ROUTED = { routesById: { "/shop/db": [{ tcpPort: 5432 }] } };

function withTraefik() {
  const cluster = platform();
  new TraefikDiscovery(cluster.stack, "Traefik", { marathon: cluster.marathon, tcpPorts: [5432], size: 1 });
  return cluster;
}

describe("routesById", () => {
  test("gives a database its TCP route", () => {
    const { stack, fromFile } = withTraefik();
    const db = fromFile("Db", { ...DB, id: "shop/db" }, ROUTED) as MarathonApplication;
    expect(db.host).toBe("shop-db.marathon");
    expect(findings(db)).toEqual({ errors: "", warnings: "" });
    expect(deployed(stack, "Db").definition.labels["traefik.tcp.routers.tcp5432.entrypoints"]).toBe("tcp5432");
  });

  test.each([
    ["an export", { apps: [WEB, DB] }, MarathonApplication.fromExport],
    ["a group", { id: "/shop", apps: [WEB, { ...DB, id: "db" }] }, MarathonGroup.fromFile],
  ])("connects a client that comes first in %s", (_, json, read) => {
    const { stack, fromFile } = withTraefik();
    fromFile("Shop", json, ROUTED, read);
    const synthesized = Synthesized.of(stack);
    const rules = Object.values(synthesized.resources("aws_vpc_security_group_ingress_rule"));
    expect(rules.filter((rule) => rule.from_port === 5432)).toHaveLength(1);
    expect(synthesized.json.output.application_urls.value).toMatchObject({ "/shop/db": ["tcp://shop-db.marathon:5432"] });
  });

  test.each([
    [WEB, MarathonApplication.fromFile, "use an ID such as /shop/web"],
    [[WEB], MarathonApplication.fromExport, "use an ID such as /shop/web"],
    [{ id: "/shop", apps: [WEB] }, MarathonGroup.fromFile, "use an ID such as /shop/web"],
    [POD, MarathonPod.fromFile, "remove it, because Traefik serves only applications"],
  ])("refuses an ID that is not in the file %j", (json, read, fix) => {
    expect(() => platform().fromFile("App", json, ROUTED, read)).toThrow(`got "/shop/db"; ${fix}`);
  });

  test("is the answer to every attempt to set routes", () => {
    const { warnings } = findings(withTraefik().fromFile("Db", { ...DB, routes: [] }));
    expect(warnings).toContain("move it from the file to the option routesById");
    expect(() => withTraefik().fromFile("Db", DB, { routes: [] } as object)).toThrow("did you mean options.routesById?");

    const advice = inJsonWords({ what: "it has no route", fix: "set routes" }, "application");
    expect(advice.fix).toContain("For a file, set routes in the option routesById");
  });
});

describe("advice", () => {
  const { fromFile } = platform();
  let count = 0;
  const load = (fields: object) => fromFile(`App${++count}`, { id: `app${count}`, cmd: "serve", ...fields });

  test.each([
    [{ gpus: 1, container: { docker: { image: "a" } } }, 'use "type": "MESOS" in container'],
    [{ container: DB.container, unreachableStrategy: {} }, 'use "unreachableStrategy": "disabled"'],
    [{ healthChecks: [{ timeoutSeconds: 0 }] }, "healthChecks.timeoutSeconds of"],
    [{ env: { A: { secret: "a" } } }, ": env of the application"],
    [{ check: { intervalSeconds: 5 } }, "exactly one of exec, http, and tcp"],
  ])("in the error for %j describes JSON", (fields, message) => {
    expect(() => load(fields)).toThrow(message);
  });

  test.each([
    [
      { container: { docker: { image: "a", volumes: VOLUMES } } },
      "move it to container, because it has no effect here. Tasks keep no data",
    ],
    [{ volumes: VOLUMES }, "move it to container,"],
    [{ container: { env: {} } }, "move it to the top level"],
    [
      { container: { docker: { image: "a", network: "USER" } }, ipAddress: { networkName: "dcos" } },
      'set networks to [{ "mode": "container/bridge" }]',
    ],
    [{ secretEnv: {} }, "move it from the JSON to the option secretEnv"],
    [{ portDefinitions: [{ labels: { VIP_0: "db:5432" } }] }, "only DC/OS has virtual addresses"],
    [{ env: { URL: "mysql://a:secret@db.marathon.l4lb.thisdcos.directory:3306" } }, 'got "db.marathon.l4lb.thisdcos.directory";'],
  ])("in the warning for %j names the cause", (fields, message) => {
    expect(findings(load(fields)).warnings).toContain(message);
  });

  test("writes a constraint in the format of an application or a pod", () => {
    const cluster = platform();
    cluster.pool("Local", { instanceType: "m6id.large", instanceStore: true });
    expect(findings(cluster.fromFile("Db", DB)).errors).toContain('add the constraint ["instance_store","UNLIKE","true"]');

    const containers = [{ ...POD.containers[0], volumeMounts: [{ name: "db", mountPath: "db" }] }];
    const pod = { ...POD, containers, volumes: [{ name: "db", persistent: { size: 1 } }] };
    expect(findings(cluster.fromFile("Pod", pod, {}, MarathonPod.fromFile)).errors).toContain(
      '{"fieldName":"instance_store","operator":"UNLIKE","value":"true"}',
    );
  });

  test("has words of JSON for every class and enum that a message about a definition names", () => {
    const apiName = /\b(Marathon|Metronome)[A-Z]\w+\.(?!from)\w/;
    const folders = ["marathon/applications", "marathon/pods", "marathon/volumes", "metronome/jobs", "workloads", "traefik"];
    const messages = folders
      .map((folder) => join(__dirname, "../../../lib", folder))
      .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
      .filter((file) => file.endsWith(".ts") && !file.endsWith("json-words.ts"))
      .flatMap(
        (file) =>
          readFileSync(file, "utf8")
            .replace(/\/\*\*[^]*?\*\//g, "")
            .match(/`.*`|"[^"\n]*"/g) ?? [],
      )
      .filter((text) => apiName.test(text));

    expect(messages.length).toBeGreaterThan(10);
    expect(messages.filter((fix) => apiName.test(inJsonWords({ what: "", fix }, "application").fix))).toEqual([]);
  });
});
