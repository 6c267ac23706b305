import { EcrRepository } from "@cdktf/provider-aws/lib/ecr-repository";
import { AwsProvider } from "@cdktf/provider-aws/lib/provider";
import { SecurityGroup } from "@cdktf/provider-aws/lib/security-group";
import { App, TerraformStack } from "cdktf";
import { Duration, MachineContent, MesosCluster, Port, Secret, Size } from "../../../../lib";

export const DATABASE_MACHINE = "store-traefik-1";
export const DATABASE_HOST = `${DATABASE_MACHINE}.store.mesos.internal`;
export const PASSWORD_PARAMETER = "/apps/shop/password";
export const KEY_PARAMETER = "/apps/shop/signing-key";

/** A release watches its new instances for half of this time. */
export const TIMEOUT_SECONDS = 80;

export const READ_PROCESSES = "cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2> /dev/null || true";

type Pool = "agents" | "big";

export interface Release {
  readonly tag: string;
  /** The API's instances. The default is one. */
  readonly instances?: number;
  /** The API's command. */
  readonly cmd?: string;
  /** The default is both pools. */
  readonly pool?: Pool;
  readonly formerPools?: Pool[];
  /** A variable of /banner, which has neither the image nor a secret. */
  readonly banner: string;
  /** Adds two tasks without Docker to the first pool. One has a secret, and the other copies what it finds below /proc. */
  readonly hasNeighbors?: boolean;
  /** Whether releases have as much time as those of users, and watch as long. */
  readonly hasDefaultTimeouts?: boolean;
}

/** A trial with one voter, two pools of one agent, and one Traefik, whose machine also has the database. */
export function shopStack(app: App, release?: Release): TerraformStack {
  const stack = new TerraformStack(app, "store");
  new AwsProvider(stack, "aws", { region: "eu-west-1" });
  const cluster = new MesosCluster(stack, "Cluster", { name: "store", trial: true, nodes: { size: 1 }, metronome: {} });
  const pools = { agents: cluster.agents, big: cluster.addAgentPool("Big") };
  const { repositoryUrl } = new EcrRepository(stack, "Images", { name: "shop" });

  // As that of RDS, this group is not the library's.
  const database = new SecurityGroup(stack, "DatabaseGroup", { vpcId: cluster.network.vpcId });
  new MachineContent(stack, "Database", {
    nodes: cluster.traefik.nodes,
    securityGroupId: database.id,
    packages: [{ name: "postgresql-15" }],
  });
  if (release === undefined) {
    return stack;
  }

  const { tag, instances = 1, cmd, pool, formerPools, banner } = release;
  const timeout = release.hasDefaultTimeouts === true ? undefined : Duration.seconds(TIMEOUT_SECONDS);
  const shared = {
    image: `${repositoryUrl}:${tag}`,
    mem: Size.mebibytes(256),
    env: { PGHOST: DATABASE_HOST, PGUSER: "shop", PGCONNECT_TIMEOUT: "5" },
    secretEnv: { PGPASSWORD: Secret.fromParameter(PASSWORD_PARAMETER), SIGNING_KEY: Secret.fromParameter(KEY_PARAMETER) },
    pool: pool && pools[pool],
    formerPools: formerPools?.map((name) => pools[name]),
  };

  // The worker comes first, and nothing names the API: only the image connects the three.
  const worker = cluster.addApplication("Worker", { ...shared, cmd: "exec python worker.py", routes: [], timeout });
  const api = cluster.addApplication("Api", {
    ...shared,
    cmd,
    port: 8000,
    healthCheckPath: "/health",
    releaseCommand: "python -m alembic upgrade head",
    instances,
    timeout,
  });
  const job = cluster.addJob("Report", { ...shared, cmd: "python orders.py" });

  [api, worker, job].forEach(({ connections }) => connections.allowTo(database, Port.tcp(5432), "orders"));
  api.taskRole.addToPolicy({ actions: ["s3:GetObject"], resources: ["arn:aws:s3:::pictures/*"] });

  const small = { cpus: 0.05, mem: Size.mebibytes(32) };
  cluster.addApplication("Banner", { ...small, cmd: "exec sleep infinity", env: { TEXT: banner }, routes: [], timeout });
  if (release.hasNeighbors === true) {
    const plain = { ...small, pool: pools.agents, instances: 1, routes: [], timeout };
    cluster.addApplication("Native", { ...plain, cmd: "exec sleep infinity", secretEnv: shared.secretEnv });
    cluster.addApplication("Reader", {
      ...plain,
      cmd: `while :; do { ${READ_PROCESSES}; } >> found; sleep 5; done`,
      env: { OWN: "own value" },
    });
  }
  return stack;
}
