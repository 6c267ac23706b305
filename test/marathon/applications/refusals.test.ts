import {
  Duration,
  MarathonApplication,
  MarathonConstraint,
  MarathonGroup,
  MarathonHealthCheckProtocol,
  MarathonIpProtocol,
  MarathonNetwork,
  Size,
} from "../../../lib";
import { Synthesized, warnings } from "../../support/cluster";
import { CAPABLE } from "../files/loading";
import { withMarathon } from "../marathons";
import { application, definitionOf, marathonWithAccess, Options, WEB } from "./applications";

const VOLUME = { container: { volumes: [{ containerPath: "data", persistent: { size: Size.mebibytes(10) } }] } };
const SINGLE = { labels: { MARATHON_SINGLE_INSTANCE_APP: "true" } };

test.each<[string, Partial<Options>]>([
  ...["*", "rack-[1", "a[]", "a{b}", "a)(b"].map((value): [string, Partial<Options>] => [
    `must be a regular expression of Java, got "${value}"`,
    { constraints: [MarathonConstraint.like("rack", value)] },
  ]),
  ["must be at least one character", { constraints: [MarathonConstraint.is("rack", "")] }],
  ["at most one check that Mesos runs", { healthChecks: [{ path: "/a" }, { path: "/b" }] }],
  ["healthChecks.timeout", { healthChecks: [{ protocol: MarathonHealthCheckProtocol.HTTP, timeout: Duration.seconds(0) }] }],
  ["must be IPv4 without the Docker engine", { healthChecks: [{ ipProtocol: MarathonIpProtocol.IPV6 }] }],
  ["is not available in the Docker engine", { check: { tcp: true }, container: { docker: { image: "nginx" } } }],
  ["must be unique, got 10010", { portDefinitions: [{ port: 10010 }, { port: 10010 }] }],
  ['must be unique, got "a"', { networks: [MarathonNetwork.container("a"), MarathonNetwork.container("a")] }],
  ["percent-encoded", { fetch: [{ uri: "http://files.test/100%" }] }],
  ["must be at most 2147483647", { backoff: Duration.days(40_000) }],
  ["at most 248 days with this backoff", { backoff: Duration.days(365), maxLaunchDelay: Duration.days(365) }],
  ['got "249 days"', { backoffFactor: 1000, maxLaunchDelay: Duration.days(249) }],
  ["healthChecks.interval", { healthChecks: [{ path: "/", interval: Duration.seconds(0) }] }],
  ["exclude each other", { container: { linuxInfo: { seccompProfileName: "x", seccompUnconfined: true } } }],
  ["allows only one instance", { ...SINGLE, instances: 2 }],
  ['can contain only * and web, got "slave_public"', { acceptedResourceRoles: ["*", "slave_public"] }],
  ["which Marathon's API reserves", { id: "/a/tasks/b" }],
  ["must not be empty", { readinessChecks: [{ portName: "default", httpStatusCodesForReady: [] }] }],
  ["set options.mesosRole and authentication of the MarathonService", VOLUME],
])("rejects an application: %s", (message, options) => {
  expect(() => application({ ...WEB, ...options })).toThrow(message);
});

test.each([
  { backoff: Duration.days(365) },
  { maxLaunchDelay: Duration.days(365) },
  { backoff: Duration.days(365), backoffFactor: 1000, maxLaunchDelay: Duration.days(248) },
])("accepts a long delay that does not overflow Marathon's timer (%#)", (options) => {
  expect(() => application({ ...WEB, ...options })).not.toThrow();
});

test("accepts roles and volumes that Marathon supports", () => {
  expect(definitionOf({ ...WEB, ...VOLUME, role: "slave_public" }, undefined, CAPABLE).role).toBe("slave_public");
  expect(definitionOf({ ...WEB, acceptedResourceRoles: ["*", "other"] }, "1.8.244").acceptedResourceRoles).toHaveLength(2);
});

test("chooses the only upgrade strategy of a single instance", () => {
  expect(definitionOf({ ...WEB, ...SINGLE }).upgradeStrategy).toEqual({ minimumHealthCapacity: 0, maximumOverCapacity: 0 });
});

test.each([
  ["/x", "/x/y"],
  ["/x/y", "/x"],
])("rejects %s beside %s", (first, id) => {
  const { stack, marathon } = application({ ...WEB, id: first });
  expect(() => new MarathonApplication(stack, "Other", { ...WEB, marathon, id })).toThrow("the ID /x/y must not be below /x");
});

test("rejects reserved IDs of groups, and cycles through groups", () => {
  const { stack, marathon } = marathonWithAccess();
  const applications = (id: string, ...dependencies: string[]) => [{ id, cmd: "run", dependencies }];
  expect(() => new MarathonGroup(stack, "A", { marathon, id: "/apps", applications: applications("/apps/a") })).toThrow(
    "Marathon's API reserves",
  );
  const groups = [{ id: "/g/in", dependencies: ["/g/a"], applications: applications("/g/in/b") }];
  expect(
    () => new MarathonGroup(stack, "B", { marathon, id: "/g", applications: applications("/g/a", "/g/in"), groups }),
  ).toThrow('got "/g/a -> /g/in/b -> /g/a"');
});

test("rejects several instances of Marathon without an election", () => {
  expect(() => withMarathon({ options: { ha: false } }, undefined, { size: 3 })).toThrow(
    "options.ha: false requires a single machine",
  );
  expect(() => withMarathon({ options: { ha: false }, size: 1 }, undefined, { size: 3 })).not.toThrow();
});

test.each<[Partial<Options>, string, string]>([
  [{ role: "prod" }, "1.11.24", "must be * or web, unless it already runs in this role"],
  [{ acceptedResourceRoles: ["slave_public"] }, "1.9.109", "can contain only * and web"],
])("only warns about %j, which can run in Marathon %s", (options, version, message) => {
  const { stack } = application({ ...WEB, ...options }, version);
  Synthesized.of(stack);
  expect(warnings(stack).join()).toContain(message);
});

test("still accepts a number in a constraint from plain JavaScript", () => {
  expect(definitionOf({ ...WEB, constraints: [MarathonConstraint.cluster("rack", 1 as never)] }).constraints).toEqual([
    ["rack", "CLUSTER", "1"],
  ]);
});
