import { copyFileSync, readdirSync } from "fs";
import { join } from "path";
import { KeyPair } from "@cdktf/provider-aws/lib/key-pair";
import { TerraformStack } from "cdktf";
import { addPostgresWithClient, installPostgres, POSTGRES_PORT } from "../../../../examples/database/postgres";
import {
  ClusterSecurity,
  MachineImage,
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
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../../lib";
import { newNetwork } from "../../../support/cluster";
import { debianImage, once, scriptText } from "../../../support/machine/base";
import { INTERNET } from "../../../support/machine/internet";
import { benchStack } from "../bench-stack";
import { Sources } from "../platform/real-platform-stack";
import { SshAccess } from "../running-cluster";
import { mirror } from "../software/mirror";

export const PASSWORD = { parameter: "/database/password", value: "7 'postgres' $7" };

export interface Settings {
  /** A different rack gives the agent a new ID. */
  readonly rack: string;
}

/** Adds Debian's PostgreSQL to a folder of packages. The first call downloads it. */
export async function addPostgresPackages(folder: string): Promise<void> {
  const [script, env] = ["debian-packages.sh", { PACKAGES: "postgresql-15" }];
  const packages = await once("postgres", script, env, [env.PACKAGES, scriptText(script)], await debianImage());
  readdirSync(packages).forEach((name) => copyFileSync(join(packages, name), join(folder, name)));
}

/** The applications of examples/database in the smallest hardened cluster: one agent, and one machine for everything else. */
export const databaseStack =
  ({ vendor, dcosInstallerUrl, traefik: download }: Sources) =>
  ({ rack }: Settings, { publicKey, access }: SshAccess): TerraformStack => {
    const stack = benchStack(
      {
        operatingSystem: OperatingSystem.DEBIAN_12,
        image: MachineImage.ami("ami-1"),
        access,
      },
      "mesos",
    );
    const network = newNetwork(stack);
    const { keyName } = new KeyPair(stack, "Operator", { keyName: "operator", publicKey });
    const operator = [`${INTERNET.operator}/32`];
    const ssh = { keyName, sshCidrs: operator };
    const packages = MesosPackages.clusterd({ repository: mirror(vendor) });
    const nodes = new NodeGroup(stack, "Node", { network, size: 1, ...ssh });
    const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes, heapSize: Size.mebibytes(128) });
    const security = ClusterSecurity.closed({ parameters: "/c" });
    const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security });
    const agents = new MesosAgentPool(stack, "Agents", {
      masters,
      packages,
      attributes: { rack },
      // The bench's disks are much smaller than the stack says.
      resources: MesosResources.of([MesosResource.scalar("disk", 10_000)]),
      ...ssh,
    });
    const marathon = new MarathonService(stack, "Marathon", {
      masters,
      dcosInstallerUrl,
      allowedSecrets: { parameterPaths: ["/database"] },
      heapSize: Size.mebibytes(256),
      options: { mesosRole: "marathon" },
    });
    const traefik = new TraefikDiscovery(stack, "Traefik", {
      marathon,
      nodes,
      binary: { version: "2.11.2", ...download },
      clientCidrs: operator,
      tcpPorts: [POSTGRES_PORT],
    });
    installPostgres(stack, agents, 15);
    if (access !== undefined) {
      addPostgresWithClient(stack, marathon, traefik, Secret.fromParameter(PASSWORD.parameter));
    }
    return stack;
  };
