import { TerraformVariable } from "cdktf";
import { ClusterApplicationOptions, Duration, MachineAccess, MarathonNetwork, Secret } from "../../lib";
import { applicationProps } from "../../lib/cluster/cluster-application";
import { jobProps } from "../../lib/cluster/cluster-job";
import { completeApplication } from "../../lib/marathon/applications/complete-application";
import { expandShortForms } from "../../lib/marathon/applications/short-forms";
import { newStack, warningsWithId } from "../support/cluster";
import { inputOf, newCluster } from "./clusters";

const SHOP = { image: "shop:1", port: 3000 };
const volumes = [{ containerPath: "/data", hostPath: "/srv/db" }];
const surroundings = { version: "1.11.24", isResilient: true, isHardened: true };
const propsOf = (options: ClusterApplicationOptions) =>
  completeApplication(expandShortForms("test", applicationProps("test", "Shop", options)), surroundings).options;

describe("the variables of a container", () => {
  const HOST = "0.0.0.0";
  const twoPorts = { portMappings: [{ containerPort: 9100 }, { containerPort: 8080, name: "web" }] };

  test.each<[string, ClusterApplicationOptions, object | undefined]>([
    ["a port", SHOP, { HOST, PORT: "3000" }],
    ["the user's values", { ...SHOP, env: { PORT: "1", HOST: "::" } }, { HOST: "::", PORT: "1" }],
    ["a secret of that name", { ...SHOP, secretEnv: { HOST: Secret.fromParameter("/host") } }, { PORT: "3000" }],
    ["a command that listens on $PORT0", { ...SHOP, cmd: "shop -p ${PORT0}" }, { HOST, PORT: "3000", PORT0: "3000" }],
    ["a command that announces $PORT0", { ...SHOP, cmd: "shop -p 3000 --announce $PORT0" }, { HOST, PORT: "3000" }],
    ["a command that announces its agent", { ...SHOP, args: ["sh", "-c", "shop --announce $HOST:$PORT"] }, undefined],
    ["a command that listens on $HOST", { ...SHOP, cmd: "uvicorn app:app --host $HOST --port $PORT" }, { HOST, PORT: "3000" }],
    ["a fallback for $HOST", { ...SHOP, cmd: "shop ${HOST:-0.0.0.0}:${PORT:-80}" }, { HOST, PORT: "3000" }],
    ["a check through the agent", { ...SHOP, healthChecks: [{ command: "curl -f $HOST:$PORT0" }] }, undefined],
    [
      "a check of $PORT0",
      { ...SHOP, healthChecks: [{ command: "curl localhost:$PORT0" }] },
      { HOST, PORT: "3000", PORT0: "3000" },
    ],
    ["a volume", { ...SHOP, container: { volumes } }, { HOST, PORT: "3000" }],
    ["a database", { ...SHOP, container: { volumes }, routes: [{ tcpPort: 5432 }] }, undefined],
    ["a command with $HOSTNAME", { ...SHOP, cmd: "shop --name $HOSTNAME" }, { HOST, PORT: "3000" }],
    ["a route to the second port", { image: "shop:1", container: twoPorts, routes: [{ port: "web" }] }, { HOST, PORT: "8080" }],
    ["the agent's port", { ...SHOP, port: 0 }, { HOST }],
    ["the agent's network", { image: "shop:1", networks: [MarathonNetwork.host()] }, undefined],
    ["no port", { image: "worker:1" }, undefined],
  ])("with %s", (_, options, env) => {
    expect(propsOf(options).env).toEqual(env);
  });
});

describe("agents pull an image again", () => {
  const reference = new TerraformVariable(newStack(), "image", {}).stringValue;

  test.each([
    ["shop:latest", true],
    ["shop", true],
    ["registry.example.com:5000/shop", true],
    [`${reference}:latest`, true],
    [`${reference}/shop`, true],
    ["shop:1.4", undefined],
    ["shop:latest@sha256:0123", undefined],
    [`shop:${reference}`, undefined],
    [reference, undefined],
  ])("only if it is the latest one (%#)", (image, pulls) => {
    expect([
      propsOf({ image }).container?.docker?.forcePullImage,
      propsOf({ container: { docker: { image } } }).container?.docker?.forcePullImage,
      jobProps("test", "Job", { image }).docker?.forcePullImage,
      jobProps("test", "Job", { docker: { image } }).docker?.forcePullImage,
      jobProps("test", "Job", { ucr: { image } }).ucr?.forcePull,
    ]).toEqual(Array(5).fill(pulls));
  });

  test("unless the user turns that off", () => {
    const docker = { image: "shop", forcePullImage: false };
    expect(propsOf({ container: { docker } }).container?.docker).toEqual(docker);
    expect(jobProps("test", "Job", { docker }).docker).toEqual(docker);
    expect([propsOf(docker).container?.docker, jobProps("test", "Job", docker).docker]).toEqual([docker, docker]);
    expect(() => propsOf({ container: { docker }, forcePullImage: true })).toThrow("forcePullImage requires image");
  });

  test("unless that could upgrade a database", () => {
    expect(propsOf({ image: "postgres", container: { volumes } }).container?.docker).toEqual({ image: "postgres" });
  });
});

test.each([{ interval: Duration.seconds(5) }, { timeout: Duration.seconds(30) }, { maxConsecutiveFailures: 10 }])(
  "a check with its own timing keeps Marathon's defaults (%#)",
  (check) => expect(propsOf({ ...SHOP, healthChecks: [check] }).healthChecks).toEqual([check]),
);

describe("a release", () => {
  const { stack, cluster } = newCluster({ machineDefaults: { access: MachineAccess.ssh({ strictHostKeyChecking: false }) } });
  const slow = { ...SHOP, healthChecks: [{ path: "/up", gracePeriod: Duration.minutes(10) }] };
  cluster.addApplication("Short", { ...SHOP, healthCheckPath: "/up" });
  cluster.addApplication("Long", {
    container: { docker: { image: "shop:1" }, portMappings: [{ containerPort: 3000 }] },
    healthChecks: [{ path: "/up" }],
  });
  cluster.addApplication("Slow", slow);
  cluster.addApplication("Limited", { ...slow, timeout: Duration.minutes(2) });

  test("is the same in the short form and in the long one", () => {
    const [short, long] = ["Short", "Long"].map((name) => inputOf(stack, `Cluster/${name}`).definition);
    expect(long).toEqual({ ...short, id: "/long", instances: 2 });
  });

  test("gives each instance the time that its health check allows", () => {
    expect(inputOf(stack, "Cluster/Slow")).toMatchObject({ seconds: 620, maxSeconds: 1840, definition: { instances: 2 } });
  });

  test("keeps the user's timeout for the whole release", () => {
    const { seconds, maxSeconds } = inputOf(stack, "Cluster/Limited");
    expect([seconds, maxSeconds]).toEqual([120, undefined]);
  });
});

test("refuses an image with an empty tag", () => {
  const { cluster } = newCluster();
  expect(() => cluster.addApplication("Shop", { image: "shop:" })).toThrow(
    "image of the application /shop must not have an empty tag",
  );
  expect(() => cluster.addJob("Report", { image: "report@", cmd: "report" })).toThrow("image must not have an empty tag");
});

test("a command that expects a port asks for one", () => {
  const { stack, cluster } = newCluster();
  const cases: Record<string, ClusterApplicationOptions> = {
    Indexed: { cmd: "exec shop --port $PORT0" },
    Braced: { args: ["sh", "-c", "exec shop -b 0.0.0.0:${PORT}"] },
    WithPort: { cmd: "exec shop --port $PORT0", port: 3000 },
    OwnValue: { cmd: "exec worker --database-port $PORT", env: { PORT: "5432" } },
    Assigned: { cmd: "PORT=5432; exec worker $PORT" },
    Fallback: { cmd: "exec worker ${PORT:-1} $PORTAL" },
  };
  Object.entries(cases).forEach(([id, options]) => cluster.addApplication(id, { image: "shop:1", ...options }));
  expect(warningsWithId(stack, "missing-port")).toEqual([
    expect.stringMatching(/Indexed: the command uses \$PORT0, .*; set port/),
    expect.stringMatching(/Braced: the command uses \$PORT, /),
  ]);
});
