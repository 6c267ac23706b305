import { Duration, MachineAccess, MesosResources, MetricsDestination, OperatingSystem, Secret, Size } from "../../../lib";
import { Fixtures } from "./samples";

/** Valid properties of a construct, and mistakes that one error must list: wrong types, and wrong flags and options, by place. */
export interface Mistakes {
  valid(fixtures: Fixtures): object;
  readonly wrong: Readonly<Record<string, unknown>>;
}

const network = (fixtures: Fixtures) => ({ network: fixtures.of("IClusterNetwork") });
const masters = (fixtures: Fixtures) => ({ masters: fixtures.of("IMesosMasters") });
const marathon = (fixtures: Fixtures) => ({ marathon: fixtures.of("IMarathonService") });
const withAgents = (fixtures: Fixtures) => (fixtures.of("IMesosAgentPool"), masters(fixtures));

const MACHINES = { monitoring: "yes", rootVolumeSize: 20 };
const PROCESS = { "environment.two words": "1", "limits.nofile": "4096" };
const DAEMON = { ...PROCESS, "libprocess.numWorkerThreads": 0, "extraFlags.quiet": "true", "extraFlags.new-flag": "1" };
const MAPS = { "env.PORT": 80, "env.DEBUG": true, "labels.tier": 1 };
const HEALTH_CHECKS = [{ path: "/health" }, { command: "true" }];

/** Mistakes for each construct. */
export const MISTAKES: Readonly<Record<string, Mistakes>> = {
  ArchiveBuilder: {
    valid: (fixtures) => ({ ...network(fixtures), commands: ["make"], folder: "out" }),
    wrong: { folder: 1, commands: "make", rootVolumeSize: 20 },
  },
  ClusterMove: {
    valid: (fixtures) => ({ ...masters(fixtures), from: [MISTAKES.ExistingHosts.valid(fixtures)] }),
    wrong: { "from.0.hosts.0.hostname": 1, "from.0.batchSize": "2", agentCidrs: "10.0.0.0/8", secrets: "none" },
  },
  ClusterNetwork: {
    valid: () => ({ cidrBlock: "10.0.0.0/16", availabilityZones: ["eu-west-1a", "eu-west-1b"], domainName: "example.internal" }),
    wrong: { cidrBlock: undefined, domainName: 1, "availabilityZones.1": 1, s3Endpoint: 1 },
  },
  ExistingHosts: {
    valid: () => ({
      operatingSystem: OperatingSystem.DEBIAN_12,
      domainName: "example.internal",
      access: MachineAccess.ssh({ strictHostKeyChecking: false }),
      hosts: [1, 2].map((index) => ({ hostname: `host-${index}`, address: `10.30.0.${index}` })),
    }),
    wrong: { "hosts.0.hostname": 1, "hosts.1.address": undefined, batchSize: "2", memory: 4096 },
  },
  JenkinsMesos: {
    valid: (fixtures) => ({
      ...masters(fixtures),
      administrator: { password: Secret.fromParameter("/jenkins") },
      agentTemplates: [{ label: "linux" }],
    }),
    wrong: { ...MACHINES, ...PROCESS, "agentTemplates.0.mem": 512, "extraFlags.httpPort": "8080", "extraFlags.prefix": "/ci" },
  },
  MachineContent: {
    valid: (fixtures) => ({
      nodes: fixtures.of("INodes"),
      files: ["a", "b"].map((name) => ({ path: `/etc/${name}`, content: "" })),
    }),
    wrong: { "files.0.path": 1, "files.1.mode": 644, ports: ["80"], sysctls: "none" },
  },
  MachineDefaults: { valid: () => ({}), wrong: { access: "ssh", kmsKeyArn: 1, backup: { interval: 7 } } },
  MarathonApplication: {
    valid: (fixtures) => ({ ...marathon(fixtures), id: "/web", cmd: "serve", healthChecks: HEALTH_CHECKS }),
    wrong: { ...MAPS, cmd: ["serve"], mem: 512, "healthChecks.0.maxConsecutiveFailures": "3", "healthChecks.1.gracePeriod": 30 },
  },
  MarathonGroup: {
    valid: (fixtures) => ({
      ...marathon(fixtures),
      id: "/shop",
      applications: ["a", "b"].map((name) => ({ id: `/shop/${name}`, cmd: "serve" })),
    }),
    wrong: { "applications.0.env.PORT": 80, "applications.1.env.PORT": 80, "applications.1.mem": 512, force: "yes" },
  },
  MarathonPod: {
    valid: (fixtures) => ({
      ...marathon(fixtures),
      definition: {
        id: "/pod",
        containers: [{ name: "main", exec: { command: { shell: "serve" } }, resources: { cpus: 1, mem: 32 } }],
      },
    }),
    wrong: { definition: "pod.json", rollback: "yes", timeout: 60 },
  },
  MarathonService: {
    valid: (fixtures) => ({ ...masters(fixtures), size: 1 }),
    wrong: {
      ...MACHINES,
      ...PROCESS,
      heapSize: "1g",
      "options.taskLaunchTimeout": 300,
      "options.mesosRol": "services",
      "extraFlags.zk": "zk://zk-1",
      "extraFlags.new-option": "1",
    },
  },
  MesosAgentPool: {
    valid: (fixtures) => ({ ...masters(fixtures) }),
    wrong: {
      ...MACHINES,
      ...DAEMON,
      "flags.gcDelay": "1days",
      "flags.gcDiskHeadroom": 2,
      "flags.stric": true,
      "flags.isolation": "cgroups/cpu",
    },
  },
  MesosCluster: {
    valid: () => ({ name: "prod", trial: true }),
    wrong: { name: 1, trial: "yes", cidrBlock: 16, alarmActions: "pager" },
  },
  MesosFramework: {
    valid: (fixtures) => ({ ...masters(fixtures), command: ["/usr/bin/scheduler"] }),
    wrong: { command: "/usr/bin/scheduler", port: "8080", role: 1 },
  },
  MesosLoggingLevel: {
    valid: (fixtures) => ({ ...masters(fixtures), level: 1, duration: Duration.minutes(5) }),
    wrong: { level: "1", duration: 5, agents: "all" },
  },
  MesosMaintenance: {
    valid: (fixtures) => ({ ...withAgents(fixtures), windows: [{ machines: ["agents-0001"], start: "2030-01-01T00:00:00Z" }] }),
    wrong: { "windows.0.start": 1, "windows.0.duration": 60, "windows.0.down": "yes" },
  },
  MesosMasters: {
    valid: (fixtures) => ({ ...network(fixtures), zooKeeper: fixtures.of("IZooKeeperEnsemble"), size: 1 }),
    wrong: { ...MACHINES, ...DAEMON, cluster: 1, "flags.maxAgentPingTimeouts": "5", "flags.agent_ping_timeout": 15 },
  },
  MesosMetrics: {
    valid: (fixtures) => ({ ...withAgents(fixtures), destinations: [MetricsDestination.cloudWatch()], alarms: {} }),
    wrong: { interval: 60, "alarms.evaluationPeriods": "3", "alarms.expectedAgents": "3" },
  },
  MesosQuota: {
    valid: (fixtures) => ({ ...masters(fixtures), role: "web", limits: { gpus: 1 } }),
    wrong: { role: 1, "limits.cpus": "1", "limits.mem": 512, force: "yes" },
  },
  MesosReservation: {
    valid: (fixtures) => ({
      ...withAgents(fixtures),
      agent: "agents-0001",
      role: "web",
      resources: MesosResources.parse("cpus:1"),
      volumes: [{ id: "data", containerPath: "data", size: Size.gibibytes(1) }],
    }),
    wrong: { role: 1, "volumes.0.size": 1024, principal: 1 },
  },
  MesosRoleWeight: {
    valid: (fixtures) => ({ ...masters(fixtures), role: "web", weight: 2 }),
    wrong: { role: 1, weight: "2" },
  },
  MesosTeam: {
    valid: (fixtures) => ({ ...marathon(fixtures), clusterName: "prod" }),
    wrong: { name: 1, hosts: "shop.example.com" },
  },
  MetronomeJob: {
    valid: (fixtures) => ({
      metronome: fixtures.of("IMetronomeService"),
      id: "report",
      cmd: "run",
      schedule: { cron: "0 2 * * *" },
    }),
    wrong: { ...MAPS, cpus: "1", mem: 512, "schedule.enabled": "yes" },
  },
  MetronomeService: {
    valid: masters,
    wrong: {
      ...PROCESS,
      httpPort: "9000",
      heapSize: "1g",
      "options.mesosRol": "jobs",
      "options.schedulerTaskLaunchTimeout": 300,
    },
  },
  NodeGroup: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: { ...MACHINES, size: "3" },
  },
  NodePool: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: { ...MACHINES, size: "3", access: "ssh" },
  },
  SoftwareMirror: { valid: () => ({}), wrong: { lockFile: 1 } },
  TraefikDiscovery: {
    valid: (fixtures) => ({ ...marathon(fixtures), size: 1 }),
    wrong: { ...MACHINES, ...PROCESS, keepAlive: 10, "extraFlags.logLevel": "DEBUG", "extraFlags.--metrics": "" },
  },
  ZooKeeperEnsemble: {
    valid: (fixtures) => ({ ...network(fixtures), size: 1 }),
    wrong: {
      ...MACHINES,
      ...PROCESS,
      heapSize: "1g",
      snapCount: 1,
      initLimit: 0,
      "extraConfig.tickTime": "2000",
      "extraConfig.clientPort": "2181",
    },
  },
};
