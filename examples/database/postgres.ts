import { Construct } from "constructs";
import {
  Duration,
  MachineContent,
  MarathonApplication,
  MarathonHealthCheckProtocol,
  MarathonService,
  MesosAgentPool,
  Secret,
  Size,
  TraefikDiscovery,
} from "../../lib";

export const POSTGRES_PORT = 5432;

const SERVER = `set -eu
PATH=$(echo /usr/lib/postgresql/*/bin):$PATH
if [ ! -e data/postgres ]; then
  # An interrupted first start must not leave half a database.
  rm -rf data/new
  printenv PASSWORD | initdb --username=app --pwfile=/dev/stdin --auth=scram-sha-256 --encoding=UTF8 --no-locale data/new
  echo 'host all all all scram-sha-256' >> data/new/pg_hba.conf
  mv data/new data/postgres
fi
# After a crash, a different task can have the process ID in this file.
rm -f data/postgres/postmaster.pid
exec postgres -D "$PWD/data/postgres" -h 0.0.0.0 -p "$PORT0" -k ''`;

const CLIENT = `while :; do
  psql --host="$DB_HOST" --port="$DB_PORT" --username=app --dbname=postgres --quiet --tuples-only --no-align \\
    --command='CREATE TABLE IF NOT EXISTS visits (time timestamptz); INSERT INTO visits VALUES (now())' \\
    --command="SELECT count(*) || ' visits since ' || min(time) FROM visits"
  sleep 10
done`;

/**
 * Installs the distribution's PostgreSQL on the agents, without the server that the package would start.
 *
 * @param version its major version: 16 in Ubuntu 24.04, and 15 in Debian 12
 */
export function installPostgres(scope: Construct, agents: MesosAgentPool, version = 16): void {
  new MachineContent(scope, "Postgres", {
    nodes: agents.nodes,
    files: [{ path: "/etc/postgresql-common/createcluster.d/tasks.conf", content: "create_main_cluster = false\n" }],
    packages: [{ name: `postgresql-${version}` }],
  });
}

export function addPostgresWithClient(
  scope: Construct,
  marathon: MarathonService,
  traefik: TraefikDiscovery,
  password: Secret,
): void {
  // Its address is db.data.apps.internal:5432, on whichever agent and port its task runs.
  const db = new MarathonApplication(scope, "Database", {
    marathon,
    id: "/db",
    cmd: SERVER,
    cpus: 0.5,
    mem: Size.mebibytes(512),
    secretEnv: { PASSWORD: password },
    container: { volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(5) } }] },
    healthChecks: [{ protocol: MarathonHealthCheckProtocol.MESOS_TCP, interval: Duration.seconds(10) }],
    routes: [{ tcpPort: POSTGRES_PORT }],
  });

  // `dependencies` opens the port to the client's agents, and sets DB_HOST and DB_PORT.
  new MarathonApplication(scope, "Client", {
    marathon,
    id: "/client",
    cmd: CLIENT,
    cpus: 0.1,
    mem: Size.mebibytes(64),
    env: { PGCONNECT_TIMEOUT: "10" },
    secretEnv: { PGPASSWORD: password },
    routes: [],
    dependencies: [db],
    dependsOn: [traefik.ready],
  });
}
