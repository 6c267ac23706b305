import { App } from "cdktf";
import * as mesos from "../../lib";
import { importMarathon } from "../marathon/applications/stacks";
import { newStack, Synthesized } from "../support/cluster";
import { savedFile } from "../support/inputs/user-files";
import { appliedOutputs } from "../support/terraform/terraform-outputs";
import { inputOf, newCluster, warningIds } from "./clusters";

const { is, unique } = mesos.MarathonConstraint;
const SERVER = { cmd: "./serve --port $PORT0", cpus: 0.01, mem: mesos.Size.mebibytes(32) };
const VOLUMES = [
  { containerPath: "data", persistent: { size: mesos.Size.gibibytes(1) } },
  { containerPath: "/data", hostPath: "data" },
];

/** `inputOf()` reads the scripts of SSH. */
const machineDefaults = { access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }) };

describe("addApplication()", () => {
  const { stack, cluster } = newCluster({ machineDefaults, traefik: { tcpPorts: [5432] } });
  cluster.addApplication("WebShop", { image: "shop:1", port: 8080, healthCheckPath: "/health" });
  cluster.addApplication("Worker", { image: "worker:1" });
  cluster.addApplication("Db", { image: "db:1", port: 5432, routes: [{ tcpPort: 5432 }], container: { volumes: VOLUMES } });
  cluster.addApplication("Root", { image: "tool:1", container: { volumes: [{ containerPath: "/host", hostPath: "/" }] } });
  cluster.addAgentPool("Local", { instanceType: "m6id.large", instanceStore: true, zoneAware: false });
  cluster.addApplication("Search", {
    ...SERVER,
    portDefinitions: [{ name: "peers" }, { name: "api" }],
    routes: [{ port: "api" }],
    healthCheckPath: "/",
    container: { volumes: [VOLUMES[0]] },
  });

  test("runs a web service twice, in a bridge, with a safe release", () => {
    const { definition, rollback, addresses } = inputOf(stack, "Cluster/WebShop");
    expect(definition).toMatchObject({
      id: "/web-shop",
      instances: 2,
      container: { docker: { image: "shop:1" }, portMappings: [{ containerPort: 8080, hostPort: 0 }] },
      networks: [{ mode: "container/bridge" }],
      healthChecks: [{ protocol: "MESOS_HTTP", path: "/health", intervalSeconds: 10 }],
      constraints: [["zone", "MAX_PER", "1"]],
      upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0.75 },
      taskKillGracePeriodSeconds: 10,
    });
    expect(rollback).toBe(true);
    expect(addresses).toEqual({ "/web-shop": ["http://web-shop.prod.apps.internal"] });
  });

  test("runs a worker once, without a route or a check", () => {
    const { definition } = inputOf(stack, "Cluster/Worker");
    expect(definition).toMatchObject({ instances: 1, labels: { "traefik.enable": "false" } });
    expect(definition.healthChecks).toBeUndefined();
  });

  test("keeps a database on lasting disks, and neither kills it nor rolls it back", () => {
    const { definition, rollback } = inputOf(stack, "Cluster/Db");
    expect(definition).toMatchObject({
      instances: 1,
      constraints: [
        ["hostname", "UNLIKE", "ip-.*"],
        ["instance_store", "UNLIKE", "true"],
      ],
      healthChecks: [{ protocol: "MESOS_TCP", maxConsecutiveFailures: 2147483647 }],
      taskKillGracePeriodSeconds: 60,
    });
    expect(rollback).toBeUndefined();
  });

  test("checks the path at the route's port, and is as patient with a database", () => {
    expect(inputOf(stack, "Cluster/Search").definition.healthChecks).toMatchObject([
      { portIndex: 1, maxConsecutiveFailures: 2147483647 },
    ]);
  });

  test("warns only about a pool without zones, and a container that can control its agent", () => {
    expect(warningIds(stack)).toEqual(["test/Cluster/Marathon agents-without-zone", "test/Cluster/Root firewall-gap-docker"]);
  });

  test.each<[mesos.ClusterApplicationOptions, string]>([
    [{ cmd: "./serve", port: 8080 }, "port requires an image"],
    [{ image: "shop:1", routes: [{}] }, "port is required"],
    [{ image: "shop:1", container: { docker: { image: "shop:2" } } }, "image and container.docker cannot be combined"],
    [{ ...SERVER, healthCheckPath: "/", healthChecks: [] }, "healthCheckPath and healthChecks cannot be combined"],
  ])("refuses short forms without an effect (%#)", (options, message) => {
    expect(() => cluster.addApplication("Wrong", options)).toThrow(`[test/Cluster/Wrong] ${message}`);
  });
});

describe("an application from outside", () => {
  const { stack: clusterStack, cluster } = newCluster({ machineDefaults });
  const { marathon } = cluster;
  let count = 0;

  /** Each application has its own stack, which is fast to synthesize. */
  const teamStack = () => newStack(`team${++count}`, App.of(clusterStack));
  function deployed(options: Partial<mesos.MarathonApplicationProps>, later = () => {}) {
    const stack = teamStack();
    new mesos.MarathonApplication(stack, "App", { marathon, id: `/app${count}`, ...SERVER, ...options });
    later();
    return inputOf(stack, "App");
  }

  test.each([2, 3, 7, 14, 15, 19, 40])(
    "with %d instances needs two zones, and risks a tenth or one in an election",
    (instances) => {
      const { constraints, upgradeStrategy } = deployed({ instances }).definition;
      const perZone = Number(constraints[0][2]);
      expect([perZone < instances, 2 * perZone >= instances]).toEqual([true, true]);

      // This is how Marathon's TaskReplaceActor rounds.
      const additional = Math.trunc(instances * (1 + upgradeStrategy.maximumOverCapacity)) - instances;
      expect(additional).toBe(Math.max(1, Math.floor(instances / 10)));
    },
  );

  test("keeps its own values", () => {
    const { definition, rollback } = deployed({
      instances: 2,
      constraints: [unique("zone")],
      healthChecks: [],
      upgradeStrategy: { maximumOverCapacity: 1 },
      taskKillGracePeriod: mesos.Duration.seconds(1),
      rollback: false,
    });
    expect(definition).toMatchObject({
      constraints: [["zone", "UNIQUE"]],
      upgradeStrategy: { maximumOverCapacity: 1 },
      taskKillGracePeriodSeconds: 1,
    });
    expect([definition.healthChecks ?? [], rollback]).toEqual([[], undefined]);
  });

  test("never runs twice on a folder of its only agent", () => {
    const { definition, rollback } = deployed({
      constraints: [is("hostname", cluster.agents.nodes.fqdns[0])],
      container: { docker: { image: "db:1" }, volumes: [{ containerPath: "/data", hostPath: "/srv/db" }] },
    });
    expect([definition.upgradeStrategy, rollback]).toEqual([{ minimumHealthCapacity: 0, maximumOverCapacity: 0 }, undefined]);
  });

  test("gets a check of the port of its route", () => {
    const { definition } = deployed({ portDefinitions: [{ name: "admin" }, { name: "web" }], routes: [{ port: "web" }] });
    expect(definition.healthChecks).toMatchObject([{ protocol: "MESOS_TCP", portIndex: 1 }]);
  });

  test("does not roll back with a check that could make Marathon stop the healthy instances", () => {
    expect(deployed({ healthChecks: [{ protocol: mesos.MarathonHealthCheckProtocol.HTTP }] }).rollback).toBeUndefined();
  });

  test.each([
    [1, []],
    [3, [["zone", "MAX_PER", "1"]]],
  ])("spreads only if its pool, of %d later agents, has several zones", (size, added) => {
    const pool = `pool${size}`;
    const later = () => void cluster.addAgentPool(pool, { size, attributes: { pool } });
    const { definition } = deployed({ instances: 2, constraints: [is("pool", pool)] }, later);
    expect(definition.constraints).toEqual([["pool", "IS", pool], ...added]);
  });

  test("has no upper limit in an autoscaled group", () => {
    const stack = teamStack();
    const groups = [{ id: "/shop/front", applications: [{ id: "/shop/front/web", ...SERVER, instances: 2 }] }];
    new mesos.MarathonGroup(stack, "Group", { marathon, id: "/shop", groups, autoscaled: true });
    expect(inputOf(stack, "Group").definition.groups[0].apps[0].constraints).toBeUndefined();
  });

  test("can come from a file", () => {
    const stack = teamStack();
    const file = savedFile("marathon.json", JSON.stringify({ id: "/file", cmd: SERVER.cmd, cpus: 0.1, instances: 4 }));
    mesos.MarathonApplication.fromFile(stack, "App", file, { marathon });
    expect(inputOf(stack, "App")).toMatchObject({ rollback: true, definition: { constraints: [["zone", "MAX_PER", "2"]] } });
  });

  test("can be in a different app", () => {
    const outputs = Object.values(Synthesized.of(newCluster({ machineDefaults }).stack).json.output);
    const [target] = outputs.flatMap(({ value }) => (value.deployment_target as string | undefined) ?? []);
    const locals = { interface: '${{ id = "eni-1", private_ip = "10.20.0.5", arn = "arn:aws:ec2:eu-west-1:1:eni" }}' };
    const all = [target.replace(/aws_network_interface\.[\w-]+/g, "local.interface")];
    const [deploymentTarget] = appliedOutputs(locals, { all }).all;

    const stack = newStack();
    const imported = importMarathon(stack, {
      access: mesos.MachineAccess.ssh({ strictHostKeyChecking: false }),
      deploymentTarget,
    });
    new mesos.MarathonApplication(stack, "App", { marathon: imported, id: "/web", ...SERVER, instances: 2 });
    expect(inputOf(stack, "App")).toMatchObject({ rollback: true, definition: { constraints: [["zone", "MAX_PER", "1"]] } });
  });
});
