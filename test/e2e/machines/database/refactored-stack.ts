import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import { Construct } from "constructs";
import { installPostgres } from "../../../../examples/database/postgres";
import {
  ClusterNetwork,
  ClusterSecurity,
  DefaultSetting,
  Duration,
  FormerPaths,
  MachineDefaults,
  MachineImage,
  MarathonApplication,
  MarathonGroup,
  MarathonHealthCheckProtocol,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosResource,
  MesosResources,
  NodeGroup,
  OperatingSystem,
  Secret,
  Size,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { newStack } from "../../../support/cluster";
import { INTERNET } from "../../../support/machine/internet";
import { Sources } from "../platform/real-platform-stack";
import { SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";

export const PORT = 31_432;

const WITH_VOLUME = { cpus: 0.1, container: { volumes: [{ containerPath: "data", persistent: { size: Size.mebibytes(200) } }] } };

const APPLICATIONS = {
  db: {
    ...WITH_VOLUME,
    id: "/shop/db",
    user: "postgres",
    mem: Size.mebibytes(256),
    cmd: `PATH=/usr/lib/postgresql/15/bin:$PATH
[ -e data/postgres ] || initdb --username=app --auth=trust --no-locale data/postgres
exec postgres -D "$PWD/data/postgres" -p "$PORT0" -k ''`,
    portDefinitions: [{ port: PORT }],
    requirePorts: true,
    healthChecks: [{ protocol: MarathonHealthCheckProtocol.MESOS_TCP, interval: Duration.seconds(10) }],
  },
  cache: { ...WITH_VOLUME, id: "/shop/cache", cmd: "sleep infinity" },
};

/** What a user has changed since the first deployment. */
export interface Edits {
  readonly isWrapped?: boolean;
  readonly hasFormerPath?: boolean;
  /** @default - the database is a construct of its own */
  readonly group?: ReadonlyArray<keyof typeof APPLICATIONS>;
}

/** PostgreSQL in the smallest cluster: one agent, and one machine for everything else. */
export const refactoredStack =
  ({ vendor, dcosInstallerUrl }: Omit<Sources, "traefik">) =>
  ({ isWrapped = false, hasFormerPath = false, group }: Edits, { publicKey, access }: SshAccess): TerraformStack => {
    const stack = newStack("mesos");
    if (hasFormerPath) {
      FormerPaths.of(stack).add("mesos/Platform", "mesos");
    }
    const scope = isWrapped ? new Construct(stack, "Platform") : stack;

    const network = new ClusterNetwork(scope, "Network", {
      cidrBlock: "10.20.0.0/16",
      availabilityZones: ["eu-west-1a"],
      domainName: "mesos.example.internal",
    });
    new MachineDefaults(scope, "Defaults", {
      operatingSystem: OperatingSystem.DEBIAN_12,
      image: MachineImage.ami("ami-1"),
      ignoreDefaults: [DefaultSetting.ACCESS],
      access,
    });
    const { keyName } = new KeyPair(stack, "Operator", { keyName: "operator", publicKey });
    const ssh = { keyName, sshCidrs: [`${INTERNET.operator}/32`] };

    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const nodes = new NodeGroup(scope, "Node", { network, size: 1, ...ssh });
    const zooKeeper = new ZooKeeperEnsemble(scope, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const masters = new MesosMasters(scope, "Masters", {
      nodes,
      zooKeeper,
      packages,
      security: ClusterSecurity.open(),
      deletionProtection: false,
    });
    // The bench's disks are much smaller than the stack says.
    const resources = MesosResources.of([MesosResource.scalar("disk", 10_000)]);
    installPostgres(scope, new MesosAgentPool(scope, "Agents", { masters, packages, resources, ...ssh }), 15);

    const marathon = new MarathonService(scope, "Marathon", {
      masters,
      dcosInstallerUrl,
      heapSize: Size.mebibytes(256),
      options: { mesosRole: "marathon" },
      authentication: { principal: "marathon", secret: Secret.unsafePlainText("only-for-this-test") },
    });

    if (group !== undefined) {
      new MarathonGroup(scope, "Shop", { marathon, id: "/shop", applications: group.map((name) => APPLICATIONS[name]) });
    } else if (access !== undefined) {
      new MarathonApplication(scope, "Database", { marathon, ...APPLICATIONS.db });
    }
    return stack;
  };
