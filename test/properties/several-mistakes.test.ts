import { Testing } from "cdktf";
import * as mesos from "../../lib";
import { ConfigurationError } from "../../lib/core/errors";
import { resolveFlags } from "../../lib/mesos/flags/resolve-flags";
import { Fixtures } from "../support/api/samples";
import { newNetwork, newStack } from "../support/cluster";
import { savedFile } from "../support/inputs/user-files";

/** Programs without a type check can pass anything. */
const untyped = (props: object) => props as never;

function errorOf(create: () => unknown): ConfigurationError {
  try {
    create();
  } catch (error) {
    return error as ConfigurationError;
  }
  throw new Error("the call succeeded");
}

const linesOf = (create: () => unknown) => errorOf(create).message.split("\n");
const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text));

function application(props: object): string[] {
  const fixtures = new Fixtures();
  const marathon = fixtures.of("IMarathonService");
  return linesOf(
    () => new mesos.MarathonApplication(fixtures.stack, "Web", untyped({ marathon, id: "/web", cmd: "serve", ...props })),
  );
}

describe("a newcomer's mistakes in a hardened cluster", () => {
  const app = Testing.app();
  const stack = newStack("company", app);
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), instanceType: "m6i.xlarge" });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const security = mesos.ClusterSecurity.closed({ parameters: "/company" });
  const masters = new mesos.MesosMasters(stack, "Masters", { nodes, zooKeeper, security });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });

  test("a flag, and spot types, whose factory throws before the pool exists", () => {
    expect(linesOf(() => new mesos.MesosAgentPool(stack, "Agents", untyped({ masters, flags: { gcDelay: "1days" } })))).toEqual(
      containing("the flag gcDelay must be a Duration"),
    );
    expect(linesOf(() => mesos.Capacity.spot({ instanceTypes: ["m6i.large", "c6i.large"] }))).toEqual(
      containing("instanceTypes must have the same memory"),
    );
  });

  test("a type and a name in an application, and then a rule across its properties", () => {
    const container = { docker: { image: "nginx" }, portMappings: [{ containerPort: 80 }] };
    const props = { marathon, id: "/web", container, networks: [mesos.MarathonNetwork.host()] };
    const typos = { mem: 512, healthCheck: [{ path: "/" }] };
    expect(linesOf(() => new mesos.MarathonApplication(stack, "Web", untyped({ ...props, ...typos })))).toEqual([
      "[company/Web] the property healthCheck does not exist and has no effect; did you mean healthCheckPath?",
      "[company/Web] mem must be a Size, got 512; use Size.mebibytes(512), for example",
    ]);
    expect(linesOf(() => new mesos.MarathonApplication(stack, "Corrected", props))).toEqual(
      containing("container.portMappings of the application /web require a bridge or a named network"),
    );
  });

  test("Jenkins, whose defaults are valid there", () => {
    const administrator = { password: mesos.Secret.fromParameter("/jenkins/password") };
    expect(
      () => new mesos.JenkinsMesos(stack, "Jenkins", { masters, administrator, agentTemplates: [{ label: "linux" }] }),
    ).not.toThrow();
  });

  test("metrics without destinations", () => {
    expect(linesOf(() => new mesos.MesosMetrics(stack, "Metrics", untyped({ masters, alarms: {} })))).toEqual([
      expect.stringMatching(/destinations is required; use a list, such as .*\[MetricsDestination\.cloudWatch\(\)\]/),
    ]);
  });

  test("a closed Marathon replaces disableHttp, so any value but false is valid", () => {
    const props = { masters, size: 1, frameworkName: "second", zkPath: "/second", options: { disableHttp: "true" } };
    expect(() => new mesos.MarathonService(stack, "Second", untyped(props))).not.toThrow();
  });
});

test("the fields and the stack are those of the first mistake", () => {
  const stack = newStack();
  const error = errorOf(
    () => new mesos.ZooKeeperEnsemble(stack, "Zk", untyped({ network: newNetwork(stack), size: "3", snapCount: 1 })),
  );
  expect(error).toBeInstanceOf(ConfigurationError);
  expect(error).toMatchObject({
    name: "ConfigurationError",
    path: "test/Zk",
    details: { what: "size must be a number", got: "3" },
  });
  expect(error.message.split("\n")).toEqual([
    `[test/Zk] ${error.text}`,
    expect.stringContaining("[test/Zk] the setting snapCount must be"),
  ]);
  expect(error.stack).toContain(error.message);
});

test("lists all missing properties, but not a misspelled one", () => {
  expect(linesOf(() => new mesos.ClusterNetwork(newStack(), "Network", untyped({ domainname: "example.internal" })))).toEqual(
    containing("there is no property domainname", "availabilityZones is required", "cidrBlock is required"),
  );
});

test.each<[string, object]>([
  ["cmd", { cmd: 1 }],
  ["spelling of cmd", { cmd: undefined, Cmd: "serve" }],
  ["container.docker.image", { cmd: undefined, container: { docker: { image: 1 } } }],
  ["container.docker", { cmd: undefined, container: { docker: "nginx" } }],
  ["networks", { networks: ["bridge"], container: { docker: { image: "nginx" }, portMappings: [{ containerPort: 80 }] } }],
  ["cpus", { cpus: "0.1", resourceLimits: { cpus: 0.5 } }],
  ["mem", { mem: 32, resourceLimits: { mem: mesos.Size.mebibytes(64) } }],
  ["secrets", { secrets: "password", envSecrets: { PASSWORD: "password" } }],
])("lists nothing that follows from a wrong %s", (_, props) => {
  expect(application(props)).toHaveLength(1);
});

test("a wrong field in a JSON flag is not also a missing one", () => {
  const fixtures = new Fixtures();
  const props = { masters: fixtures.of<mesos.IMesosMasters>("IMesosMasters"), flags: { domain: { region: "west" } } };
  expect(linesOf(() => new mesos.MesosAgentPool(fixtures.stack, "Agents", props))).toEqual(containing("has an unknown field"));
});

test("lists all flags and options that the version lacks", () => {
  const fixtures = new Fixtures();
  const masters = fixtures.of<mesos.IMesosMasters>("IMesosMasters");
  const options = { killRetryMax: 1, maxTasksPerOfferCycle: 1 };
  expect(linesOf(() => new mesos.MarathonService(fixtures.stack, "Old", { masters, size: 1, options }))).toEqual(
    containing("options.killRetryMax requires Marathon", "options.maxTasksPerOfferCycle requires Marathon"),
  );
  const { _build: build } = mesos.MesosPackages.clusterd();
  const flags = {
    agentPingTimeout: mesos.Duration.seconds(15),
    maxOperatorEventStreamSubscribers: 1,
    publishPerFrameworkMetrics: true,
  };
  expect(linesOf(() => resolveFlags("Old", "master", flags, { ...build, distribution: "mesosphere", version: "1.4.0" }))).toEqual(
    containing("flags.maxOperatorEventStreamSubscribers requires Mesos", "flags.publishPerFrameworkMetrics requires Mesos"),
  );
});

test("agents accept a repeated isolator, because the library merges that list", () => {
  const fixtures = new Fixtures();
  const flags = { isolation: ["cgroups/cpu", "cgroups/mem", "cgroups/cpu"] };
  const props = { masters: fixtures.of<mesos.IMesosMasters>("IMesosMasters"), flags };
  expect(() => new mesos.MesosAgentPool(fixtures.stack, "Agents", props)).not.toThrow();
});

test("a group lists an application of the wrong type, and the maps of its other applications", () => {
  const fixtures = new Fixtures();
  const groups = [{ id: "/shop/inner", applications: [{ id: "/shop/inner/web", cmd: "serve", env: { PORT: 80 } }] }];
  const props = { marathon: fixtures.of("IMarathonService"), id: "/shop", applications: ["web"], groups };
  expect(linesOf(() => new mesos.MarathonGroup(fixtures.stack, "Shop", untyped(props)))).toEqual(
    containing("applications[0] must be an object", "env of the application /shop/inner/web must have a string"),
  );
});

test("a map names a factory of its values", () => {
  expect(application({ secretEnv: ["/web/password"] })).toEqual(containing("such as { name: Secret.fromParameter() }"));
});

test("a factory and an import list all wrong types", () => {
  expect(linesOf(() => mesos.Capacity.spot(untyped({ instanceTypes: ["m6i.large", 1], onDemandBase: "1" })))).toEqual(
    containing("options.instanceTypes[1] must be a string", "options.onDemandBase must be a number"),
  );
  const attributes = { hosts: "zk-1:2181", securityGroupId: 1 };
  expect(linesOf(() => mesos.ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(newStack(), "Zk", untyped(attributes)))).toEqual(
    containing("hosts must be a list", "securityGroupId must be a string"),
  );
});

test("each mistake in a JSON file names the file, in its units", () => {
  const fixtures = new Fixtures();
  const file = savedFile("web.json", JSON.stringify({ id: "/web", cmd: "serve", instances: 1.5, disk: 0.5 }));
  const options = { marathon: fixtures.of<mesos.IMarathonService>("IMarathonService") };
  expect(linesOf(() => mesos.MarathonApplication.fromFile(fixtures.stack, "Web", file, options))).toEqual(
    containing(`${file}: disk of the application /web must be a number of`, `${file}: instances of`),
  );
});

test("a subclass lists the mistakes, and its own constructor runs once", () => {
  let runs = 0;
  class Ensemble extends mesos.ZooKeeperEnsemble {
    public constructor(props: object) {
      const stack = newStack(`run${++runs}`);
      super(stack, "Zk", { network: newNetwork(stack), ...props });
    }
  }
  expect(linesOf(() => new Ensemble({ clientPort: "2181", snapCount: 1 }))).toHaveLength(2);
  expect(runs).toBe(1);
  expect(new Ensemble({})).toBeInstanceOf(Ensemble);
});
