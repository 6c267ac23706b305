import { Duration, MachineAccess, MesosResources, MetricsDestination, OperatingSystem, Secret, Size } from "../../../lib";
import { Fixtures } from "./samples";

/** Valid properties of a construct, and wrong values by place. Each is wrong whatever the others are. */
export interface Mistakes {
  valid(fixtures: Fixtures): object;
  readonly wrong: Readonly<Record<string, unknown>>;
}

const network = (fixtures: Fixtures) => ({ network: fixtures.of("IClusterNetwork") });
const masters = (fixtures: Fixtures) => ({ masters: fixtures.of("IMesosMasters") });
const marathon = (fixtures: Fixtures) => ({ marathon: fixtures.of("IMarathonService") });
const withAgents = (fixtures: Fixtures) => (fixtures.of("IMesosAgentPool"), masters(fixtures));

const MACHINES = { monitoring: "yes", rootVolumeSize: Size.mebibytes(1500), kmsKeyArn: "key" };
const HEALTH_CHECKS = [{ path: "/health" }, { command: "true" }];

/** Mistakes for each construct. */
export const MISTAKES: Readonly<Record<string, Mistakes>> = {
  ArchiveBuilder: {
    valid: (fixtures) => ({ ...network(fixtures), commands: ["make"], folder: "out" }),
    wrong: { folder: "../out", commands: "make", rootVolumeSize: Size.mebibytes(1500), kmsKeyArn: "key" },
  },
  ClusterMove: {
    valid: (fixtures) => ({ ...masters(fixtures), from: [MISTAKES.ExistingHosts.valid(fixtures)] }),
    wrong: { "from.0.hosts.0.hostname": "Host_1", "from.0.batchSize": 0, agentCidrs: ["10.0.0.0"], secrets: "none" },
  },
  ClusterNetwork: {
    valid: () => ({ cidrBlock: "10.0.0.0/16", availabilityZones: ["eu-west-1a", "eu-west-1b"], domainName: "example.internal" }),
    wrong: { cidrBlock: "10.0.0.0", domainName: "Not A Name", "availabilityZones.1": "eu-west-1", s3Endpoint: 1 },
  },
  ExistingHosts: {
    valid: () => ({
      operatingSystem: OperatingSystem.DEBIAN_12,
      domainName: "example.internal",
      access: MachineAccess.ssh(),
      hosts: [1, 2].map((index) => ({ hostname: `host-${index}`, address: `10.30.0.${index}` })),
    }),
    wrong: { "hosts.0.hostname": "Host_1", "hosts.1.address": undefined, batchSize: 0, memory: 4096 },
  },
  JenkinsMesos: {
    valid: (fixtures) => ({
      ...masters(fixtures),
      administrator: { password: Secret.fromParameter("/jenkins") },
      agentTemplates: [{ label: "linux" }],
    }),
    wrong: { ...MACHINES, httpPort: 80, "agentTemplates.0.cpus": -1, "agentTemplates.0.mem": 512 },
  },
  MachineContent: {
    valid: (fixtures) => ({
      nodes: fixtures.of("INodes"),
      files: ["a", "b"].map((name) => ({ path: `/etc/${name}`, content: "" })),
    }),
    wrong: { "files.0.path": "etc/a", "files.1.mode": 644, ports: [70000], sysctls: "none" },
  },
  MachineDefaults: { valid: () => ({}), wrong: { access: "ssh", kmsKeyArn: "key", backup: { interval: Duration.minutes(7) } } },
  MarathonApplication: {
    valid: (fixtures) => ({ ...marathon(fixtures), id: "/web", cmd: "serve", healthChecks: HEALTH_CHECKS }),
    wrong: {
      cmd: ["serve"],
      mem: 512,
      instances: -1,
      "healthChecks.0.maxConsecutiveFailures": -1,
      "healthChecks.1.maxConsecutiveFailures": -2,
      "healthChecks.1.gracePeriod": 30,
      env: { PORT: 80 },
    },
  },
  MarathonGroup: {
    valid: (fixtures) => ({
      ...marathon(fixtures),
      id: "/shop",
      applications: ["a", "b"].map((name) => ({ id: `/shop/${name}`, cmd: "serve" })),
    }),
    wrong: { "applications.0.cpus": -1, "applications.1.cpus": -2, "applications.1.mem": 512, force: "yes" },
  },
  MarathonPod: {
    valid: (fixtures) => ({
      ...marathon(fixtures),
      definition: {
        id: "/pod",
        containers: [{ name: "main", exec: { command: { shell: "serve" } }, resources: { cpus: 1, mem: 32 } }],
      },
    }),
    wrong: { "definition.id": "/Pod", rollback: "yes", timeout: 60 },
  },
  MarathonService: {
    valid: (fixtures) => ({ ...masters(fixtures), size: 1, options: {} }),
    wrong: { ...MACHINES, httpPort: 80, heapSize: "1g", "options.taskLaunchTimeout": 300, "options.mesosRol": "services" },
  },
  MesosAgentPool: {
    valid: (fixtures) => ({ ...masters(fixtures), flags: {} }),
    wrong: {
      ...MACHINES,
      port: 70000,
      "flags.gcDelay": "1days",
      "flags.gcDiskHeadroom": 2,
      "flags.stric": true,
      workDir: "mesos",
    },
  },
  MesosFramework: {
    valid: (fixtures) => ({ ...masters(fixtures), command: ["/usr/bin/scheduler"] }),
    wrong: { command: "/usr/bin/scheduler", port: 70000, role: "two words", zkPath: "scheduler" },
  },
  MesosLoggingLevel: {
    valid: (fixtures) => ({ ...masters(fixtures), level: 1, duration: Duration.minutes(5) }),
    wrong: { level: 9, agents: "all" },
  },
  MesosMaintenance: {
    valid: (fixtures) => ({ ...withAgents(fixtures), windows: [{ machines: ["agents-0001"], start: "2030-01-01T00:00:00Z" }] }),
    wrong: { "windows.0.start": "tomorrow", "windows.0.duration": Duration.seconds(0), "windows.0.down": "yes" },
  },
  MesosMasters: {
    valid: (fixtures) => ({ ...network(fixtures), zooKeeper: fixtures.of("IZooKeeperEnsemble"), size: 1, flags: {} }),
    wrong: {
      ...MACHINES,
      zkPath: "mesos",
      cluster: 1,
      "flags.maxAgentPingTimeouts": "5",
      "flags.agent_ping_timeout": 15,
      operatorCidrs: ["10.0.0.0"],
    },
  },
  MesosMetrics: {
    valid: (fixtures) => ({ ...withAgents(fixtures), destinations: [MetricsDestination.cloudWatch()], alarms: {} }),
    wrong: { interval: 60, "alarms.evaluationPeriods": 0, "alarms.expectedAgents": -1 },
  },
  MesosQuota: {
    valid: (fixtures) => ({ ...masters(fixtures), role: "web", limits: { gpus: 1 } }),
    wrong: { role: "two words", "limits.cpus": -1, "limits.mem": 512, force: "yes" },
  },
  MesosReservation: {
    valid: (fixtures) => ({
      ...withAgents(fixtures),
      agent: "agents-0001",
      role: "web",
      resources: MesosResources.parse("cpus:1"),
      volumes: [{ id: "data", containerPath: "data", size: Size.gibibytes(1) }],
    }),
    wrong: { role: "two words", "volumes.0.containerPath": "/data", principal: 1 },
  },
  MesosRoleWeight: {
    valid: (fixtures) => ({ ...masters(fixtures), role: "web", weight: 2 }),
    wrong: { role: "two words", weight: -1 },
  },
  MetronomeJob: {
    valid: (fixtures) => ({
      metronome: fixtures.of("IMetronomeService"),
      id: "report",
      cmd: "run",
      schedule: { cron: "0 2 * * *" },
    }),
    wrong: { cpus: -1, mem: 512, "schedule.cron": "@daily", "schedule.timezone": "Dublin", "schedule.enabled": "yes" },
  },
  MetronomeService: {
    valid: masters,
    wrong: { httpPort: 80, heapSize: "1g", zkPath: "metronome", options: { mesosRol: "jobs" } },
  },
  NodeGroup: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: { ...MACHINES, size: 0, hostnamePrefix: "Node_" },
  },
  NodePool: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: { ...MACHINES, size: "3", hostnamePrefix: "Node_", access: "ssh" },
  },
  SoftwareMirror: { valid: () => ({}), wrong: { lockFile: 1 } },
  TraefikDiscovery: {
    valid: (fixtures) => ({ ...marathon(fixtures), size: 1 }),
    wrong: { ...MACHINES, httpPort: 70000, domain: "Not A Name", keepAlive: 10, clientCidrs: ["0.0.0.0/0"] },
  },
  ZooKeeperEnsemble: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: { ...MACHINES, clientPort: 80, snapCount: 1, heapSize: "1g", dataVolume: { size: Size.mebibytes(1500) } },
  },
};
