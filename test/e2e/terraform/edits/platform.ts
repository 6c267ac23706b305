import { Construct } from "constructs";
import * as mesos from "../../../../lib";
import { Fixtures } from "../../../support/api/samples";

export type Props = Readonly<Record<string, unknown>>;

/** One construct of the platform. */
export interface Part {
  readonly type: keyof typeof mesos;
  /** The properties that are other parts, with their IDs. */
  readonly uses?: Readonly<Record<string, string>>;
  readonly props?: Props;
}

const secret = mesos.Secret.fromParameter("/platform/secret");

/** The smallest platform with a quorum, each service, and a database, by construct ID. The samples' zone is not among its zones. */
export const PARTS: Readonly<Record<string, Part>> = {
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
  Masters: { type: "MesosMasters", uses: { nodes: "Nodes", zooKeeper: "ZooKeeper" } },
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

/** How a program differs from the deployed one. */
export interface Variant {
  /** New paths below the stack, by the IDs of the parts. */
  readonly paths?: Readonly<Record<string, string>>;
  /** The arguments of each call of `FormerPaths.add()`. */
  readonly formerPaths?: ReadonlyArray<readonly [string, string]>;
  /** The ID of a part. The parts that use it go too. */
  readonly without?: string;
  readonly props?: Readonly<Record<string, (deployed: Props, platform: Platform) => Props>>;
}

/** The platform's stack. The constructs that sample values need are in a scope beside its parts. */
export class Platform extends Fixtures {
  private readonly parts = new Map<string, Construct>();

  public constructor({ paths = {}, formerPaths = [], without, props: changes = {} }: Variant) {
    super("Samples");
    formerPaths.forEach((call) => mesos.FormerPaths.of(this.stack).add(...call));

    for (const [id, { type, uses = {}, props }] of Object.entries(PARTS)) {
      const used = Object.entries(uses).map(([name, part]) => [name, this.parts.get(part)] as const);
      if (id !== without && used.every(([, part]) => part !== undefined)) {
        const deployed = { ...Object.fromEntries(used), ...props };
        this.parts.set(id, this.add(type, paths[id] ?? id, changes[id]?.(deployed, this) ?? deployed));
      }
    }
  }

  /** Sample constructs are in the platform's network, because synthesis refuses most connections to a different one. */
  public override of<T>(type: string): T {
    const network = this.parts.get("Network") as mesos.ClusterNetwork;
    switch (type) {
      case "IClusterNetwork":
        return network as T;
      case "INamedNodes":
        // Voters need three machines, and Jenkins accepts only one.
        return new mesos.NodeGroup(this.scope, "Others", { network, size: this.parts.has("Masters") ? 1 : 3 }) as T;
      default:
        return super.of(type);
    }
  }

  private add(type: Part["type"], path: string, props: Props): Construct {
    const ids = path.split("/");
    const child = (parent: Construct, id: string) => parent.node.tryFindChild(id) ?? new Construct(parent, id);
    const scope = ids.slice(0, -1).reduce(child, this.stack);
    const create = mesos[type] as unknown as new (scope: Construct, id: string, props: Props) => Construct;
    return new create(scope, ids[ids.length - 1], props);
  }
}
