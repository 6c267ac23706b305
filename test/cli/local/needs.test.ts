import { createHash } from "crypto";
import { join } from "path";
import { App, TerraformStack } from "cdktf";
import { differencesOf, sizeOf } from "../../../cli/commands/local/differences";
import { needsOf } from "../../../cli/commands/local/needs";
import { applicationRows } from "../../../cli/commands/local/overview";
import { softwareOf } from "../../../cli/commands/local/software";
import { manifestsOf } from "../../../cli/stacks/manifests";
import { readStacks, Stack } from "../../../cli/stacks/stacks";
import * as mesos from "../../../lib";
import { requirementsOf } from "../../../lib/contracts/software/lock-file";
import { newNetwork, newStack } from "../../support/cluster";
import { savedDirectory } from "../../support/inputs/user-files";
import { newHosts } from "../../support/stacks/hosts";
import { scalingPool } from "../../support/stacks/scaling-pool";

const NO_SOFTWARE = { downloads: [], replaced: [] };
const DATABASE = "arn:aws:secretsmanager:eu-west-1:999999999999:secret:database-AbCdEf";
const digest = (kind: string, text: string) => createHash(kind).update(text).digest("hex");

function synthesized(fill: (stack: TerraformStack) => unknown): Stack[] {
  const app = new App({ outdir: savedDirectory({}) });
  fill(newStack("mesos", app));
  app.synth();
  return readStacks({ output: app.outdir }, []);
}

const platform = synthesized((stack) => {
  new mesos.MachineDefaults(stack, "Defaults", { access: mesos.MachineAccess.systemsManager() });
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1 });
  const masters = new mesos.MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper: new mesos.ZooKeeperEnsemble(stack, "ZK", { nodes }),
    security: mesos.ClusterSecurity.open(),
  });
  new mesos.MesosAgentPool(stack, "Agents", { masters, size: 100, operatingSystem: mesos.OperatingSystem.DEBIAN_12 });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters });
  const publicHttps = { domainName: "apps.example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ" };
  new mesos.TraefikDiscovery(stack, "Traefik", { marathon, size: 1, publicHttps });
  const secretEnv = { PASSWORD: mesos.Secret.fromSecretsManager(DATABASE, { jsonField: "password" }) };
  const routes = [{ internetFacing: true }, { path: "/admin" }];
  new mesos.MarathonApplication(stack, "Web", { marathon, id: "/web", cmd: "exec ./web $PORT0", secretEnv, routes });
});
const needs = needsOf(platform, NO_SOFTWARE, "amd64");

test("boots each machine on its own system", () => {
  const { domainName } = manifestsOf(platform[0])[0].operations;
  const of = (name: string) => needs.machines.filter(({ pattern }) => new RegExp(`^${pattern}$`).test(`${name}.${domainName}`));
  expect(of("nodes-1")).toMatchObject([{ image: "ubuntu:24.04", login: "ubuntu" }]);
  expect(of("agents-0100")).toMatchObject([{ image: "debian:12", login: "admin" }]);
  expect(of("bastion")).toEqual([]);
});

test("knows the routes, zones, and fields of secrets", () => {
  expect(needs.routes).toMatchObject([
    { host: "web.apps.example.com", path: "/", port: 8089, hasTls: false },
    { host: "web.marathon", path: "/admin", port: 80, hasTls: false },
  ]);
  expect(needs.standIns.zones).toEqual({ Z0123456789ABCDEFGHIJ: "com" });
  expect(needs.secrets.fields).toEqual({ [DATABASE]: ["password"] });
});

describe("a cluster with a team and a TCP route", () => {
  const stacks = synthesized((stack) => {
    const publicHttps = { domainName: "example.com", hostedZoneId: "Z0123456789ABCDEFGHIJ" };
    const cluster = new mesos.MesosCluster(stack, "Cluster", { name: "prod", traefik: { publicHttps, tcpPorts: [6379] } });
    cluster.addApplication("Redis", { image: "redis:7", port: 6379, routes: [{ tcpPort: 6379 }] });
    cluster.addTeam("Search", { hosts: ["*.search.corp"], publicHosts: ["search.example.com"] });
  });
  const own = needsOf(stacks, NO_SOFTWARE, "amd64");

  test("sends the team's names to Traefik", () => {
    const traefik = { team: "search", pattern: expect.stringContaining("traefik"), hasTls: false };

    expect(own.sites.filter(({ team }) => team !== undefined)).toEqual([
      { ...traefik, host: "search-*.prod.apps.internal", port: 80, isHttps: false },
      { ...traefik, host: "*.search.corp", port: 80, isHttps: false },
      { ...traefik, host: "search.example.com", port: 8089, isHttps: true },
    ]);
  });

  test("lists no HTTP address for the TCP route", () => {
    expect(applicationRows(stacks, own, { "/redis": "redis", "/search/web": "web.search" }, 4000).slice(0, 3)).toEqual([
      ["/redis", expect.stringMatching(/^tcp:\/\/[\w.]+:6379 \(only from the machines\)$/)],
      ["/search/web", "http://web.search.localhost:4000/"],
      ["routes of the team search", "http://search-*.prod.apps.internal.localhost:4000/"],
    ]);
  });
});

test("knows the cluster's other names, and the servers of software among them", () => {
  const stacks = synthesized((stack) => {
    const certificateArn = "arn:aws:acm:eu-west-1:123456789012:certificate/12345678-1234-1234-1234-123456789012";
    const aliases = [{ domainName: "www.example.net", hostedZoneId: "ZCOMPANY" }];
    const traefik = { publicHttps: { domainName: "example.com", certificateArn, aliases } };
    const cluster = new mesos.MesosCluster(stack, "Cluster", { name: "prod", traefik });
    const routes = [{ internetFacing: true, host: "shop.example.org" }, { host: "admin.example.org" }];
    cluster.addApplication("Shop", { image: "registry.example.com:5000/shop:1", port: 80, routes });
    cluster.addJenkins("Jenkins", { https: { domainName: "ci.example.org", certificateArn, clientCidrs: ["10.0.0.0/8"] } });
  });
  const traefik = { pattern: expect.stringContaining("traefik"), port: 8089, hasTls: false, isHttps: true };

  expect(needsOf(stacks, { downloads: [{ url: "https://files.example.com/a.tgz" }], replaced: [] }, "amd64")).toMatchObject({
    routes: [
      { host: "shop.example.org", ...traefik },
      { host: "admin.example.org", port: 80, isHttps: false },
    ],
    sites: [
      { host: "example.com", ...traefik },
      { host: "*.example.com", ...traefik },
      { host: "www.example.net", ...traefik },
      { host: "ci.example.org", pattern: expect.stringContaining("jenkins"), hasTls: true, isHttps: true },
    ],
    standIns: { zones: { ZCOMPANY: "net" } },
    softwareHosts: ["files.example.com", "registry.example.com"],
  });
});

test("names only the differences of this stack, and counts each machine of a pool", () => {
  const text = differencesOf(platform, needs).join("\n");
  expect(text).toContain("A load balancer has one address");
  expect(text).toContain("add its agent to Debian's image, for mesos/Agents");
  expect(text).not.toMatch(/scaling|Alarms|SSH|NVMe|only in the emulated API/);
  expect(sizeOf(platform).count).toBe(102);
  expect(sizeOf(platform).bytes).toBeGreaterThan(16 * 2 ** 30);
});

test("says that it has no local disks", () => {
  const stacks = synthesized((stack) => scalingPool({ instanceStore: true, instanceType: "m6id.large" }, {}, stack));
  expect(differencesOf(stacks, needs).join("\n")).toMatch(/instanceStore uses the root disk.* for mesos\/Workers/);
});

test("refuses existing hosts, and systems that cannot boot", () => {
  const hosts = synthesized((stack) => new mesos.ZooKeeperEnsemble(stack, "ZK", { nodes: newHosts(stack, [1]) }));
  expect(() => needsOf(hosts, NO_SOFTWARE, "amd64")).toThrow("are existing hosts");
  const old = synthesized(
    (stack) =>
      new mesos.ZooKeeperEnsemble(stack, "ZK", {
        network: newNetwork(stack),
        operatingSystem: mesos.OperatingSystem.UBUNTU_16_04,
      }),
  );
  expect(() => needsOf(old, NO_SOFTWARE, "amd64")).toThrow("to boot locally, got Ubuntu 16.04");
});

describe("on an Arm computer", () => {
  const cluster = (options: mesos.MachineOptions = {}) =>
    synthesized((stack) => {
      const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZK", { network: newNetwork(stack), size: 1, ...options });
      new mesos.MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: mesos.ClusterSecurity.open(), ...options });
    });

  test("the first error for Marathon names its libmesos, and no instance type", () => {
    expect(() => needsOf(platform, NO_SOFTWARE, "arm64")).toThrow(
      /^Marathon or Metronome on mesos\/Nodes needs libmesos .*; use an amd64 computer, or set nativeJavaLibrary to your own build/,
    );
  });

  test("one error names all machines, and an instance type that works", () => {
    const check = () => needsOf(cluster(), NO_SOFTWARE, "arm64");
    expect(check).toThrow(/^instanceType of .*(ZK.*Masters|Masters.*ZK).* t4g.medium, and omit image/);
    const arm = cluster({ instanceType: "t4g.medium" });
    expect(needsOf(arm, NO_SOFTWARE, "arm64").machines).toHaveLength(2);
    expect(() => needsOf(arm, NO_SOFTWARE, "amd64")).toThrow("use one such as t3.medium, and omit image");
  });
});

describe("software", () => {
  test("comes from the vendors without a folder", async () => {
    const { downloads, replaced } = await softwareOf(platform, ".");
    expect(downloads).toContainEqual({ url: "https://rpm.aventer.biz/Ubuntu/noble/dists/noble/InRelease" });
    expect(replaced).toEqual([]);
  });

  test("comes from the folder, which can have a different build", async () => {
    const folder = savedDirectory({ "new/aventer-mesos_1_amd64.deb": "", "dcos_generate_config.sh": "own" });
    const software = await softwareOf(platform, ".", folder);
    expect(JSON.stringify(software.downloads)).not.toContain("aventer");
    expect(software.downloads.filter(({ file }) => file)).toMatchObject([{ ownChecksum: digest("sha1", "own") }]);
    expect(differencesOf(platform, needsOf(platform, software, "amd64")).join()).toContain(
      "get them anyway: dcos_generate_config.sh",
    );
  });

  test("of a mirror comes from a copy with the right checksum, or else from its origin", async () => {
    const sha256 = digest("sha256", "right");
    const entries = manifestsOf(platform[0])
      .flatMap(({ software }) => requirementsOf(software))
      .map(({ key, kind }) => [key, [{ name: kind, file: kind, origin: `https://vendor.example/${kind}`, sha256 }]]);
    const lock = JSON.stringify({ version: 1, location: "s3://bucket", entries: Object.fromEntries(entries) });
    const project = savedDirectory({
      "lock.json": lock,
      "copy/a/dcos": "wrong",
      "copy/b/dcos": "right",
      "copy/package": "wrong",
    });
    const [{ json, ...stack }] = platform;
    const mirrored = {
      ...stack,
      json: { ...json, locals: { ...json.locals, mirror: { mesosConstructsMirror: { lockFile: "lock.json" } } } },
    };
    const { downloads } = await softwareOf([mirrored], project, join(project, "copy"));
    expect(downloads).toContainEqual({ url: `s3://bucket/${sha256}/dcos`, checksum: sha256, file: "b/dcos" });
    expect(downloads).toContainEqual({
      url: `s3://bucket/${sha256}/package`,
      checksum: sha256,
      origin: "https://vendor.example/package",
    });
  });
});
