import { JsonObject } from "../../../../cli/commands/adopt/inventory";
import { KEEP_VALUE } from "../../../../lib/workloads/definitions/kept-values";
import { normalizedApp } from "../../../fakes/marathon/normalized-app";
import { firstDeployment } from "./first-deployment";
import { generated } from "./generated";
import { agent, application, inventory, marathon, metronome } from "./inventories";

const frameworks = [marathon(), metronome()];

const JOB = {
  id: "db.backup",
  labels: {},
  run: {
    cpus: 1,
    mem: 64,
    disk: 0,
    cmd: "backup",
    env: { PASSWORD: "(secret 1)" },
    placement: { constraints: [] },
    artifacts: [],
    maxLaunchDelay: 3600,
    volumes: [],
    restart: { policy: "NEVER" },
  },
  schedules: [
    {
      id: "nightly",
      cron: "0 2 * * *",
      timezone: "UTC",
      startingDeadlineSeconds: 900,
      concurrencyPolicy: "ALLOW",
      enabled: true,
      nextRunAt: "2019-03-02T02:00:00.000+0000",
    },
  ],
};

const POD = {
  id: "/cache",
  version: "2019-03-01T10:00:00.000Z",
  containers: [
    { name: "redis", exec: { command: { shell: "redis-server" } }, resources: { cpus: 1, mem: 64, disk: 0, gpus: 0 } },
  ],
  networks: [{ mode: "host" }],
  scaling: { kind: "fixed", instances: 2 },
  scheduling: { backoff: { backoff: 1, backoffFactor: 1.15, maxLaunchDelay: 3600 }, killSelection: "YOUNGEST_FIRST" },
  executorResources: { cpus: 0.1, mem: 32, disk: 10 },
};

test("definitions become files without defaults, status, and passwords", async () => {
  const env = { DB_PASSWORD: "(secret 2)", MODE: "live" };
  const applications = [
    application("/shop/web", { env, fetch: [{ uri: "https://me:(secret 2)@example.com/a", extract: true }] }),
  ];
  const project = await generated(inventory({ frameworks, applications, groups: [{ id: "/shop" }], pods: [POD], jobs: [JOB] }));
  const json = (path: string) => JSON.parse(project.files[path]);
  expect(json("applications/shop/web.json")).toEqual({
    id: "/shop/web",
    cmd: "sleep 1000",
    cpus: 0.1,
    mem: 32,
    instances: 1,
    portDefinitions: [{ port: 10_000, name: "default" }],
    env: { DB_PASSWORD: KEEP_VALUE, MODE: "live" },
    fetch: [{ uri: KEEP_VALUE }],
  });
  expect(json("jobs/db-backup.json")).toEqual({
    id: "db.backup",
    run: { cpus: 1, mem: 64, disk: 0, cmd: "backup", env: { PASSWORD: KEEP_VALUE } },
    schedules: [{ ...JOB.schedules[0], nextRunAt: undefined }],
  });
  expect(Object.keys(json("pods/cache.json"))).toEqual(["id", "containers", "networks", "scaling"]);
  expect(firstDeployment(project, [...applications, POD, JOB]).sort()).toEqual(["/cache", "/shop/web", "db.backup"]);
  expect(project.section("Values that stay in the cluster")).toContain(
    "applications/shop/web.json: env.DB_PASSWORD, fetch\\[0\\].uri",
  );
  expect(project.section("Left out")).toBe("");
});

test.each(["1.4.13", "1.11.24"])("the first apply changes no application of Marathon %s", async (version) => {
  const ports = [{ containerPort: 80, hostPort: 0 }];
  const bridged =
    version === "1.4.13"
      ? { container: { type: "DOCKER", docker: { image: "nginx", network: "BRIDGE", portMappings: ports } } }
      : {
          container: { type: "DOCKER", docker: { image: "nginx" }, portMappings: ports },
          networks: [{ mode: "container/bridge" }],
        };
  const applications = [
    { id: "/bridged", ...bridged, healthChecks: [{ protocol: "HTTP", path: "/", portIndex: 0 }] },
    { id: "/no-ports", cmd: "true", portDefinitions: [], fetch: [{ uri: "https://example.com/a.tgz", extract: true }] },
    {
      id: "/slow",
      cmd: "true",
      maxLaunchDelaySeconds: 3600,
      upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 1 },
    },
  ].map((each) => normalizedApp(each, version) as JsonObject);
  const running = marathon({}, { version, package: undefined, installation: "/opt/marathon/lib" });
  const project = await generated(
    inventory({ frameworks: [running], agents: [agent({ containerizers: "docker,mesos" })], applications }),
  );
  expect(firstDeployment(project, applications)).toEqual(["/bridged", "/no-ports", "/slow"]);
});

test("a default of other applications stays in one with a persistent volume", async () => {
  const container = { type: "MESOS", volumes: [{ containerPath: "data", mode: "RW", persistent: { size: 10 } }] };
  const { files } = await generated(inventory({ frameworks, applications: [application("/db", { container })] }));
  expect(JSON.parse(files["applications/db.json"]).unreachableStrategy).toEqual({
    inactiveAfterSeconds: 0,
    expungeAfterSeconds: 0,
  });
});

test("a group with dependencies is one file, and an empty group is reported", async () => {
  const groups = [
    { id: "/a" },
    { id: "/a/db" },
    { id: "/a/web", dependencies: ["/a/db"] },
    { id: "/a/web/inner" },
    { id: "/empty" },
  ];
  const applications = ["/a/db/one", "/a/web/one", "/a/web/inner/two"].map((id) => application(id));
  const project = await generated(inventory({ frameworks, applications, groups }));
  expect(Object.keys(project.files).filter((path) => path.includes("/"))).toEqual([
    "groups/a/web.json",
    "applications/a/db/one.json",
  ]);
  expect(JSON.parse(project.files["groups/a/web.json"])).toMatchObject({
    dependencies: ["/a/db"],
    groups: [{ apps: [{ id: "/a/web/inner/two" }] }],
  });
  expect(project.section("Left out").match(/^- .*/gm)).toEqual(["- **The group /empty:** It is empty."]);
});

test("definitions that the library refuses stay out, and the others are deployed", async () => {
  const applications = [
    application("/fine"),
    application("/no-agent", { constraints: [["rack", "LIKE", "r1"]] }),
    application("/odd", { constraints: [["rack", "SOMETIMES"]] }),
  ];
  const project = await generated(inventory({ frameworks, applications }));
  expect(project.section("Left out")).toMatch(/application \/odd:\*\* The library refuses it: .*unknown operator SOMETIMES/);
  expect(project.main).toContain('// MarathonApplication.fromFile(stack, "application-odd"');
  expect(Object.keys(project.cluster.settings).join()).toContain("application-fine");
  expect(project.isSafe).toBe(true);
});
