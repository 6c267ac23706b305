import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { App, TerraformStack } from "cdktf";
import { MachineContent, MesosCluster, Port, Secret } from "../../../../lib";

export const DATABASE_MACHINE = "store-traefik-1";
export const DATABASE_HOST = `${DATABASE_MACHINE}.store.mesos.internal`;
export const PASSWORD_PARAMETER = "/apps/shop/password";

type Pool = "agents" | "big";

export interface Release {
  readonly tag: string;
  readonly instances: number;
  readonly pool: Pool;
  readonly formerPools?: Pool[];
  readonly cmd?: string;
}

/** A trial with one voter, two pools of one agent, and one Traefik, whose machine also has the database. */
export function shopStack(app: App, release?: Release): TerraformStack {
  const stack = new TerraformStack(app, "store");
  new AwsProvider(stack, "aws", { region: "eu-west-1" });
  const cluster = new MesosCluster(stack, "Cluster", { name: "store", trial: true, nodes: { size: 1 } });
  const pools = { agents: cluster.agents, big: cluster.addAgentPool("Big") };
  const { repositoryUrl } = new EcrRepository(stack, "Images", { name: "shop" });

  // As that of RDS, this group is not the library's.
  const database = new SecurityGroup(stack, "DatabaseGroup", { vpcId: cluster.network.vpcId });
  new MachineContent(stack, "Database", {
    nodes: cluster.traefik.nodes,
    securityGroupId: database.id,
    packages: [{ name: "postgresql-15" }],
  });

  if (release !== undefined) {
    const { tag, instances, pool, formerPools, cmd } = release;
    const shop = cluster.addApplication("Shop", {
      image: `${repositoryUrl}:${tag}`,
      cmd,
      port: 8000,
      healthCheckPath: "/health",
      releaseCommand: "python manage.py migrate",
      env: { PGHOST: DATABASE_HOST, PGUSER: "shop", PGCONNECT_TIMEOUT: "5" },
      secretEnv: { PGPASSWORD: Secret.fromParameter(PASSWORD_PARAMETER) },
      instances,
      pool: pools[pool],
      formerPools: formerPools?.map((name) => pools[name]),
    });
    shop.connections.allowTo(database, Port.tcp(5432), "orders");
    shop.taskRole.addToPolicy({ actions: ["s3:GetObject"], resources: ["arn:aws:s3:::pictures/*"] });
  }
  return stack;
}
