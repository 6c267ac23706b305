import * as mesos from "../../../../lib";
import { Program } from "./program";
import { STORE_NAMES } from "./stores";

const secret = mesos.Secret.fromParameter("/platform/secret");

/** The smallest platform with a quorum, each service, and a database, by construct ID. The samples' zone is not among its zones. */
const PARTS: Program["parts"] = {
  Defaults: { type: "MachineDefaults", props: { access: mesos.MachineAccess.systemsManager() } },
  Network: {
    type: "ClusterNetwork",
    props: { cidrBlock: "10.20.0.0/16", availabilityZones: ["eu-west-1b", "eu-west-1c"], domainName: "mesos.example.internal" },
  },
  Nodes: {
    type: "NodeGroup",
    uses: { network: "Network" },
    props: { members: [1, 2, 3].map((number) => ({ hostname: `node-${number}` })), instanceType: "m6i.2xlarge" },
  },
  ZooKeeper: { type: "ZooKeeperEnsemble", uses: { nodes: "Nodes" } },
  Masters: {
    type: "MesosMasters",
    uses: { nodes: "Nodes", zooKeeper: "ZooKeeper" },
    props: { security: mesos.ClusterSecurity.open() },
  },
  Agents: {
    type: "MesosAgentPool",
    uses: { masters: "Masters" },
    props: { size: 2, hostnamePrefix: "agents", instanceType: "m6id.large" },
  },
  Marathon: {
    type: "MarathonService",
    uses: { masters: "Masters" },
    props: { authentication: { principal: "marathon", secret }, options: { mesosRole: "marathon" } },
  },
  Metronome: { type: "MetronomeService", uses: { masters: "Masters" } },
  Traefik: { type: "TraefikDiscovery", uses: { marathon: "Marathon", nodes: "Nodes" } },
  Jenkins: {
    type: "JenkinsMesos",
    uses: { masters: "Masters" },
    props: { administrator: { password: secret }, agentTemplates: [{ label: "java" }, { label: "go" }] },
  },
  Scheduler: {
    type: "MesosFramework",
    uses: { masters: "Masters", nodes: "Nodes" },
    props: { command: ["/usr/bin/scheduler"], leaderElection: true, zkPath: "/scheduler", dataVolume: {} },
  },
  Database: {
    type: "MarathonApplication",
    uses: { marathon: "Marathon" },
    props: {
      id: "/db",
      cmd: "postgres",
      container: { volumes: [{ containerPath: "data", persistent: { size: mesos.Size.gibibytes(5) } }] },
    },
  },
};

export const PLATFORM: Program = { parts: PARTS, stores: STORE_NAMES };
