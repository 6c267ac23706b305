import Ajv2020 from "ajv/dist/2020";
import * as fc from "fast-check";
import {
  Duration,
  MarathonApplicationOptions,
  MarathonCheck,
  MarathonConstraint,
  MarathonContainer,
  MarathonContainerType,
  MarathonDiskType,
  MarathonHealthCheck,
  MarathonHealthCheckProtocol,
  MarathonNetwork,
  MarathonReadinessCheck,
  MarathonUnreachableStrategy,
  MarathonVolume,
  Size,
} from "../../../lib";
import { checkApplicationId, resolveApplication } from "../../../lib/marathon/applications/application-model";
import { appSchema } from "../../fakes/marathon/app-schema";
import { FEATURES } from "./applications";
import { LINES, wholeInBridge, wholeInNetwork, wholeOnHost } from "./whole-application";

const definition = (options: MarathonApplicationOptions, version = "1.11.24") =>
  resolveApplication("App", options, { version, features: FEATURES }).definition;
const web = (options: Partial<MarathonApplicationOptions>, version?: string) =>
  definition({ id: "/web", cmd: "run-server", ...options }, version);
const { bridge, container, host } = MarathonNetwork;

describe.each(LINES)("Marathon %s", (version) => {
  const validate = new Ajv2020({ strict: false }).compile(appSchema(version));

  test.each([
    ["in the network of the machine with all properties", wholeOnHost(version)],
    ["in a bridge", wholeInBridge()],
    ["in a named network", wholeInNetwork(version)],
    ["with only a command", { id: "/a", cmd: "sleep 1" }],
  ])("has a valid definition for an application %s", (_, options) => {
    validate(definition(options, version));
    expect(validate.errors).toBeNull();
  });
});

describe("networks and ports", () => {
  const image = { docker: { image: "nginx" }, portMappings: [{ containerPort: 80, name: "http" }] };
  const mapping = { containerPort: 80, name: "http" };

  test("writes a bridge to `networks`, and to `container.docker` before 1.5", () => {
    expect(definition({ id: "/web", container: image, networks: [bridge()] })).toEqual({
      id: "/web",
      networks: [{ mode: "container/bridge" }],
      container: { type: "DOCKER", docker: { image: "nginx" }, portMappings: [{ ...mapping, hostPort: 0 }] },
    });
    expect(definition({ id: "/web", container: image, networks: [bridge()] }, "1.4.13")).toEqual({
      id: "/web",
      container: { type: "DOCKER", docker: { image: "nginx", network: "BRIDGE", portMappings: [{ ...mapping, hostPort: 0 }] } },
    });
  });

  test("writes a named network to `networks`, and to `ipAddress` before 1.5", () => {
    const options = { id: "/web", container: image, networks: [container("backend", { a: "b" })] };
    expect(definition(options)).toEqual({
      id: "/web",
      networks: [{ mode: "container", name: "backend", labels: { a: "b" } }],
      container: { type: "DOCKER", docker: { image: "nginx" }, portMappings: [mapping] },
    });
    expect(definition(options, "1.3.14")).toEqual({
      id: "/web",
      ipAddress: { networkName: "backend", labels: { a: "b" } },
      // Its default would be refused beside an address of its own.
      portDefinitions: [],
      container: { type: "DOCKER", docker: { image: "nginx", network: "USER", portMappings: [mapping] } },
    });
  });

  test("writes ports of a Mesos container to `ipAddress.discovery` before 1.5", () => {
    const options = { id: "/db", cmd: "run-db", container: { portMappings: [mapping] }, networks: [container("backend")] };
    expect(definition(options, "1.4.13")).toMatchObject({
      ipAddress: { networkName: "backend", discovery: { ports: [{ number: 80, name: "http", protocol: "tcp" }] } },
      container: { type: "MESOS" },
    });
    expect(definition(options)).toMatchObject({ container: { type: "MESOS", portMappings: [mapping] } });
  });

  test("defines one port by default, and none for an empty list", () => {
    expect(web({})).toMatchObject({ networks: [{ mode: "host" }], portDefinitions: [{ port: 0, name: "default" }] });
    expect(web({ portDefinitions: [] }).portDefinitions).toEqual([]);
    expect(definition({ id: "/a", container: { docker: { image: "a" } } }, "1.4.13")).toMatchObject({
      container: { docker: { network: "HOST" } },
    });
  });
});

describe("health checks", () => {
  const of = (check: MarathonHealthCheck, version?: string) => web({ healthChecks: [check] }, version).healthChecks;

  test("run on the agents if the version supports it, and check the first port", () => {
    expect(of({ path: "/" })).toEqual([{ protocol: "MESOS_HTTP", path: "/", portIndex: 0 }]);
    expect(of({ path: "/" }, "1.3.14")).toEqual([{ protocol: "HTTP", path: "/", portIndex: 0 }]);
    expect(of({ command: "true" })).toEqual([{ protocol: "COMMAND", command: { value: "true" } }]);
    expect(of({ port: 80 })).toEqual([{ protocol: "MESOS_HTTP", port: 80 }]);
  });
});

describe("applications with persistent volumes", () => {
  const volumes = [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }];

  test("never run twice, and wait for their agent", () => {
    expect(web({ container: { volumes } })).toMatchObject({
      container: { type: "MESOS", volumes: [{ containerPath: "data", mode: "RW", persistent: { size: 1024, type: "root" } }] },
      upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 },
      unreachableStrategy: "disabled",
    });
    expect(web({ container: { volumes } }, "1.3.14")).not.toHaveProperty("unreachableStrategy");
  });
});

describe("rejects a property that the version does not support", () => {
  const check = (options: Partial<MarathonHealthCheck>) => ({ healthChecks: [options] });
  test.each<[string, Partial<MarathonApplicationOptions>, string]>([
    ["1.3.14", { killSelection: "OLDEST_FIRST" as never }, 'killSelection .* requires Marathon >=1.4.0, got "1.3.14"'],
    ["1.3.14", { unreachableStrategy: MarathonUnreachableStrategy.replace() }, "unreachableStrategy .* >=1.4.0"],
    ["1.3.14", check({ command: "true", delay: Duration.seconds(1) }), "healthChecks\\[\\].delaySeconds .* >=1.4.0"],
    [
      "1.4.1",
      { unreachableStrategy: MarathonUnreachableStrategy.disabled() },
      "MarathonUnreachableStrategy.disabled\\(\\) .* >=1.4.2",
    ],
    ["1.3.14", check({ protocol: MarathonHealthCheckProtocol.MESOS_TCP }), "MESOS_TCP in healthChecks .* >=1.4.0"],
    ["1.4.5", { fetch: [{ uri: "https://a", destPath: "b" }] }, "fetch\\[\\].destPath .* >=1.4.6"],
    ["1.4.13", { tty: true }, "tty .* >=1.5.0"],
    ["1.4.13", { networks: [container("a"), container("b")] }, "more than one item in networks .* >=1.5.0"],
    ["1.4.13", { networks: [bridge()] }, "bridge\\(\\) without the Docker engine .* >=1.5.0"],
    [
      "1.4.13",
      { container: { volumes: [{ containerPath: "a", secret: "b" }] }, secrets: { b: "c" } },
      "volumes\\[\\].secret .* >=1.5.0",
    ],
    ["1.5.15", { constraints: [MarathonConstraint.is("rack", "1")] }, "MarathonConstraint.is\\(\\) .* >=1.6.322"],
    ["1.5.15", { constraints: [MarathonConstraint.unique("@zone")] }, "the constraint @zone .* >=1.6.322"],
    ["1.6.322", { executorResources: { cpus: 1 } }, "executorResources.cpus .* >=1.6.352"],
    ["1.7.236", { check: { tcp: true } }, "check.tcp.portIndex .* >=1.8.0"],
    ["1.7.236", { container: { linuxInfo: { seccompUnconfined: true } } }, "linuxInfo.seccomp.unconfined .* >=1.8.0"],
    ["1.8.244", { role: "shop" }, "role .* >=1.9.0"],
    ["1.8.244", { container: { linuxInfo: { shmSize: Size.mebibytes(1) } } }, "linuxInfo.ipcInfo.mode .* >=1.9.32"],
    ["1.9.109", { resourceLimits: { unlimitedMem: true } }, "resourceLimits.mem .* >=1.10.0"],
  ])("Marathon %s: %j", (version, options, message) => {
    expect(() => web(options, version)).toThrow(new RegExp(message));
  });
});

describe("rejects values that Marathon would refuse or ignore", () => {
  const docker = { docker: { image: "nginx" } };
  const volume = (given: Partial<MarathonVolume>) => ({ container: { volumes: [{ containerPath: "data", ...given }] } });
  const persistent = (given: Partial<NonNullable<MarathonVolume["persistent"]>>) =>
    volume({ persistent: { size: Size.mebibytes(10), ...given } });
  const health = (check: MarathonHealthCheck) => ({ healthChecks: [check] });
  const ready = (check: Partial<MarathonReadinessCheck>) => ({ readinessChecks: [{ portName: "default", ...check }] });
  const inEngine = (given: Partial<NonNullable<MarathonContainer["docker"]>>, type = MarathonContainerType.DOCKER) => ({
    container: { docker: { image: "nginx", ...given }, type },
  });

  test.each<[Partial<MarathonApplicationOptions>, string]>([
    [{ args: ["a"] }, "cmd and args .* exclude each other"],
    [{ cmd: undefined }, "cmd .* is required without an image"],
    [{ cmd: "" }, 'cmd of the application /web must be a command of at least two characters, got ""'],
    [{ cmd: undefined, args: [] }, "args .* must not be empty"],
    [{ cpus: 0 }, "cpus .* must be a number of at least 0.001, got 0"],
    [{ mem: Size.kibibytes(1) }, "mem .* must be a Size of whole MiB, at least 1, got 1KB"],
    [{ instances: 1.5 }, "instances .* got 1.5"],
    [{ gpus: -1 }, "gpus .* whole number"],
    [{ user: "two words" }, "user .* name of a user"],
    [{ env: { A: 1 as never } }, 'env .* got "A: 1"'],
    [{ labels: { "": "a" } }, "labels"],
    [{ envSecrets: { A: "b" } }, 'envSecrets .* must use the names in secrets, got "b"'],
    [{ env: { A: "b" }, envSecrets: { A: "c" }, secrets: { c: "d" } }, "env and envSecrets .* both set the variable A"],
    [{ backoff: Duration.milliseconds(1500) }, "backoff .* must be a Duration of whole seconds, got 1500ms"],
    [{ backoffFactor: 0.5 }, "backoffFactor"],
    [{ upgradeStrategy: { minimumHealthCapacity: 2 } }, "minimumHealthCapacity .* from 0 to 1"],
    [
      {
        unreachableStrategy: MarathonUnreachableStrategy.replace({
          inactiveAfter: Duration.seconds(9),
          expungeAfter: Duration.seconds(1),
        }),
      },
      "expungeAfter .* at least 9",
    ],
    [{ constraints: [MarathonConstraint.maxPer("rack", 0)] }, "constraints .* got 0"],
    [{ constraints: [MarathonConstraint.is("rack", "{a}")] }, 'constraints .* got "{a}"'],
    [{ constraints: [MarathonConstraint.unique("")] }, "constraints .* must be hostname"],
    [{ fetch: [{ uri: "https://a b" }] }, "fetch.uri"],
    [{ resourceLimits: { cpus: 0.5 } }, "resourceLimits.cpus .* at least 1"],
    [{ executorResources: { mem: Size.mebibytes(8) } }, "executorResources.mem .* at least 32"],
    [{ portDefinitions: [{ port: 65_536 }] }, "portDefinitions.port .* got 65536"],
    [{ portDefinitions: [{ name: "a" }, { name: "a" }] }, 'names of ports .* must be unique, got "a"'],
    [{ portDefinitions: [{ name: "HTTP" }] }, "portDefinitions.name .* lowercase letters"],
    [{ networks: [bridge()], portDefinitions: [{}] }, "portDefinitions and requirePorts .* require the network of the machine"],
    [{ networks: [host()], container: { ...docker, portMappings: [{}] } }, "container.portMappings .* require a bridge"],
    [{ networks: [host(), container("a")] }, "networks .* must all be MarathonNetwork.container"],
    [{ networks: [container("a"), container("b")], container: docker }, "networks .* one network in the Docker engine"],
    [{ networks: [container("a")], container: { portMappings: [{ networkNames: ["b"] }] } }, 'networkNames .* got "b"'],
    [{ container: { type: MarathonContainerType.DOCKER } }, "container.docker .* is required for the type DOCKER"],
    [inEngine({ image: "a b" }), "container.docker.image"],
    [inEngine({ pullConfig: "a" }), 'docker.pullConfig .* requires the container type MESOS, got "DOCKER"'],
    [inEngine({ privileged: true }, MarathonContainerType.MESOS), "docker.privileged .* requires the container type DOCKER"],
    [{ container: { ...docker, linuxInfo: { seccompUnconfined: true } } }, "linuxInfo .* requires the container type MESOS"],
    [{ container: docker, gpus: 1 }, "gpus .* not available in the Docker engine"],
    [volume({}), 'volumes .* exactly one of .* got "data"'],
    [volume({ hostPath: "/a", secret: "b" }), "exactly one of"],
    [volume({ containerPath: "/data", persistent: { size: Size.mebibytes(1) } }), "a name without slashes"],
    [volume({ mode: "RO" as never, persistent: { size: Size.mebibytes(1) } }), "RW for a persistent volume"],
    [persistent({ size: Size.bytes(5) }), "persistent.size .* whole MiB"],
    [persistent({ pathLike: "/mnt" }), "pathLike .* requires the disk type PATH or MOUNT"],
    [persistent({ type: MarathonDiskType.PATH, maxSize: Size.mebibytes(20) }), "maxSize .* requires the disk type MOUNT"],
    [persistent({ type: MarathonDiskType.MOUNT, maxSize: Size.mebibytes(10) }), "maxSize .* at least 11"],
    [
      { ...persistent({}), unreachableStrategy: MarathonUnreachableStrategy.replace() },
      "unreachableStrategy .* must not replace instances with persistent volumes",
    ],
    [{ ...persistent({}), upgradeStrategy: { maximumOverCapacity: 1 } }, "maximumOverCapacity .* from 0 to 0"],
    [health({ portIndex: 1 }), "healthChecks.portIndex .* from 0 to 0, got 1"],
    [{ ...health({}), portDefinitions: [] }, "healthChecks.portIndex .* requires a port"],
    [health({ portIndex: 0, port: 1 }), "port and portIndex in healthChecks"],
    [health({ path: "health" }), "healthChecks.path .* begins with a slash"],
    [
      health({ protocol: MarathonHealthCheckProtocol.TCP, path: "/" }),
      'healthChecks.path .* requires the protocol HTTP .* got "TCP"',
    ],
    [
      health({ protocol: MarathonHealthCheckProtocol.HTTP, delay: Duration.seconds(1) }),
      'healthChecks.delay .* requires the protocol COMMAND .* got "HTTP"',
    ],
    [health({ protocol: MarathonHealthCheckProtocol.COMMAND }), "healthChecks.command"],
    [ready({ portName: "other" }), 'portName .* got "other"; use default'],
    [ready({ timeout: Duration.seconds(30) }), "timeout .* shorter than readinessChecks.interval"],
    [ready({ httpStatusCodesForReady: [20] }), "httpStatusCodesForReady"],
    [
      { readinessChecks: [{ portName: "default" }, { portName: "default" }] },
      'readinessChecks .* at most one check, got "2 checks"',
    ],
    [{ check: {} as MarathonCheck }, "exactly one of command, httpPath, and tcp"],
  ])("%j", (options, message) => {
    expect(() => web(options)).toThrow(new RegExp(`^\\[App\\] .*${message}`));
  });

  test.each<[Partial<MarathonApplicationOptions>, string]>([
    [{ secrets: { a: "b" } }, "secrets .* requires Marathon's feature secrets"],
    [{ gpus: 1 }, "gpus .* requires Marathon's feature gpu_resources"],
    [volume({ external: { name: "a" } }), "volumes.external .* requires Marathon's feature external_volumes"],
  ])("%j without Marathon's feature", (options, message) => {
    expect(() => web(options)).not.toThrow();
    const without = () =>
      resolveApplication("App", { id: "/a", cmd: "run-it", ...options }, { version: "1.11.24", features: [] });
    expect(without).toThrow(new RegExp(message));
  });
});

describe("ids", () => {
  const part = fc.stringMatching(/^[a-z0-9]([a-z0-9-]{0,5}[a-z0-9])?$/);
  const name = fc.array(part, { minLength: 1, maxLength: 3 }).map((parts) => parts.join("."));
  const id = fc.array(name, { minLength: 1, maxLength: 4 }).map((names) => names.map((one) => `/${one}`).join(""));

  test("accept absolute paths", async () => {
    await fc.assert(
      fc.property(id, (path) => {
        fc.pre(!/\/(restart|tasks|versions)$/.test(path));
        expect(checkApplicationId("App", "an application", path)).toBe(path);
      }),
    );
  });

  test.each([
    "",
    "/",
    "web",
    "/Web",
    "/web/",
    "//web",
    "/web_1",
    "/-web",
    "/web-",
    "/a..b",
    "/web/tasks",
    "/a/restart",
    "/a/../b",
    "/ä",
  ])("reject %j", (path) => {
    expect(() => checkApplicationId("App", "an application", path)).toThrow(/must be an absolute path/);
  });
});
