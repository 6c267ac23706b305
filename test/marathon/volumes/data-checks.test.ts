import { TerraformVariable } from "cdktf";
import { IConstruct } from "constructs";
import { DockerEngine, MarathonApplication, MarathonPod, RemovalPolicy, Size } from "../../../lib";
import { snippets } from "../../support/snippets/snippets";
import { findings, platform } from "./platform";

const { stack, marathon, fromFile } = platform({
  isolators: ["docker/volume"],
  mountDisks: [{ deviceName: "/dev/sdp", mountPoint: "/mnt/ssd", size: Size.gibibytes(1) }],
});
let count = 0;

const DATA = { containerPath: "data", persistent: { size: 100 } };
const WHOLE_DISK = { containerPath: "data", persistent: { size: 100, type: "mount" } };
const POSTGRES = "/var/lib/postgresql/data";

const mapped = (containerPath: string, hostPath = "data") => ({ containerPath, hostPath });
const parameter = (key: string, value: string) => ({ parameters: [{ key, value }] });

const ON_HOST = mapped("/data/db", "/srv/mongo");

/** The findings of an application, each on a line that starts with its kind. */
function findingsOf(
  image: string,
  volumes: object[],
  { type = "DOCKER", parameters, removalPolicy, ...fields }: Record<string, unknown> = {},
): string {
  const id = `db${count++}`;
  const json = { id, container: { type, docker: { image, parameters }, volumes }, ...fields };
  return linesOf(fromFile(id, json, { removalPolicy: removalPolicy as RemovalPolicy | undefined }));
}

function linesOf(construct: IConstruct): string {
  const { errors, warnings } = findings(construct);
  return [errors.replace(/^./gm, "error: $&"), warnings.replace(/^./gm, "warning: $&")].filter(Boolean).join("\n");
}

type Case = [name: string, image: string, volumes: object[], fields: Record<string, unknown>];

test.each<[...Case, string]>([
  [
    "a volume without a second entry",
    "mysql:8",
    [DATA],
    {},
    'export its data if it already runs, and then give container.volumes both { "containerPath": "data", "persistent": ... } and { "containerPath": "/var/lib/mysql", "hostPath": "data", "mode": "RW" }. If you never need its data, set removalPolicy: RemovalPolicy.DESTROY',
  ],
  ["a relative path in Docker", "postgres", [DATA], { env: { PGDATA: "data" } }, "path, /mnt/mesos/sandbox/data"],
  ["PostgreSQL 18 with the old folder", "postgres:18-alpine", [DATA, mapped(POSTGRES)], {}, `set PGDATA to ${POSTGRES}. If`],
  ["the latest PostgreSQL with the old folder", "postgres", [], parameter("volume", `db:${POSTGRES}`), "set PGDATA"],
  ["a mount above the image's volume", "postgres:17", [DATA, mapped("/var/lib/postgresql")], {}, `writes to ${POSTGRES},`],
  ["a database in the sandbox", "docker.io/library/mongo:7", [mapped("/data/db")], {}, "which no volume keeps"],
  ["a database without any volume", "mysql:5.7", [], { args: ["--skip-log-bin"] }, "also needs a new ID"],
  [
    "an option with the word defaults",
    "mysql:8.4",
    [],
    { args: ["--explicit_defaults_for_timestamp=1"] },
    "which no volume keeps",
  ],
  ["--datadir beside the volume", "mysql:8", [DATA, mapped("/var/lib/mysql")], { args: ["--datadir=/db"] }, "writes to /db,"],
  ["the last --datadir", "mariadb", [], { args: ["--defaults-file=/my.cnf", "--datadir=/a", "--datadir=/b"] }, "writes to /b,"],
  ["--dbpath without a volume", "mongo", [], { args: ["mongod", "--dbpath", "/db"] }, "writes to /db,"],
  ["a shell command", "postgres:17", [], { cmd: "exec docker-entrypoint.sh postgres -c fsync=on" }, "which no volume keeps"],
  ["a port and quotes", "postgres:17", [], { cmd: "exec postgres -p $PORT0 -c 'fsync=on'\n" }, "which no volume keeps"],
  ["a quoted option", "postgres:17", [], { cmd: "exec postgres -c 'log_line_prefix=%m %p' -c a=\"b c\"" }, "no volume keeps"],
  ["a continued line", "postgres:17", [], { cmd: "exec postgres \\\n  -c fsync=on" }, "which no volume keeps"],
  ["the server's whole path", "mysql:8", [], { args: ["/usr/sbin/mysqld"] }, "which no volume keeps"],
  ["Cassandra in the foreground", "cassandra:5", [], { args: ["cassandra", "-f"] }, "which no volume keeps"],
  ["a configuration server", "mongo", [], { args: ["mongod", "--configsvr"] }, "which no volume keeps"],
  ["--dbpath in a shell command", "mongo", [], { cmd: "exec mongod --dbpath /db" }, "writes to /db,"],
  ["a copy in a registry", "registry.example.com/mysql:8", [], {}, "which no volume keeps"],
  ["a copy in a registry with a port", "localhost:5000/postgres:17", [], {}, "which no volume keeps"],
  ["a folder of the machine", "mongo", [ON_HOST], {}, "CLUSTER or LIKE on hostname"],
  ["a folder of the machine in Docker's parameters", "mongo", [], parameter("volume", "/srv:/data/db"), "in /srv of one agent"],
])("refuses %s", (_, image, volumes, fields, message) => {
  expect(findingsOf(image, volumes, fields).split("\n")).toEqual([expect.stringMatching(/^error: /)]);
  expect(findingsOf(image, volumes, fields)).toContain(message);
  expect(findingsOf(image, volumes, { ...fields, removalPolicy: RemovalPolicy.DESTROY })).toMatch(
    /^$|^warning: .*stays empty.*$/,
  );
});

test.each<[...Case, string]>([
  ["a different hostPath", "own/db", [DATA, mapped("/db", "pgdata")], {}, '"containerPath": "/db", "hostPath": "data"'],
  ["a hostPath on the machine", "own/db", [DATA, mapped("/db", "/data")], {}, "nothing refers to it"],
  ["a path that only ends with the name", "own/db", [DATA], { type: "MESOS", cmd: "db /var/data" }, "nothing refers to it"],
  ["a longer name", "own/db", [DATA], { args: ["/mnt/mesos/sandbox/database"] }, "nothing refers to it"],
  ["a variable that no shell expands", "own/db", [DATA], { env: { DIR: "$MESOS_SANDBOX/data" } }, "stays empty"],
  ["a second volume", "own/db", [DATA, mapped("/db"), { ...DATA, containerPath: "log" }], {}, "the persistent volume log"],
  ["an external volume", "own/db", [{ containerPath: "data", external: { name: "db" } }], { type: "MESOS" }, '"external": ...'],
  ["PostgreSQL at the top of a disk", "postgres:17", [WHOLE_DISK, mapped(POSTGRES)], {}, "keep the folder of one that has data"],
  [
    "MySQL at the top of a disk",
    "mysql:5.7",
    [WHOLE_DISK, mapped("/var/lib/mysql")],
    {},
    '"--datadir=/var/lib/mysql/db" in args',
  ],
  ["an unused volume beside the data", "mongo", [DATA, mapped("/data/db"), { ...DATA, containerPath: "log" }], {}, "volume log"],
  [
    "a configuration that can move the data",
    "mysql:8",
    [DATA, mapped("/db"), mapped("/etc/mysql/conf.d", "/srv/conf")],
    {},
    "writes to",
  ],
  ["your own build with a different folder", "registry.example.com/mysql:8", [DATA, mapped("/db")], {}, "writes to"],
])("warns about %s", (_, image, volumes, fields, message) => {
  expect(findingsOf(image, volumes, fields).split("\n")).toEqual([expect.stringMatching(/^warning: /)]);
  expect(findingsOf(image, volumes, fields)).toContain(message);
});

test.each<Case>([
  ["both entries", "postgres:17", [DATA, mapped(`${POSTGRES}/`, "./data")], {}],
  ["PGDATA in the sandbox", "postgres:17", [DATA], { env: { PGDATA: "/mnt/mesos/sandbox/data" } }],
  ["a variable in Docker's parameters", "postgres", [DATA], parameter("env", "PGDATA=/mnt/mesos/sandbox/data/db")],
  ["a relative path without Docker", "postgres:17", [DATA], { type: "MESOS", env: { PGDATA: "data" } }],
  ["a command with the sandbox", "own/db", [DATA], { cmd: 'exec db --dir="${MESOS_SANDBOX}/data"' }],
  ["a command that enters the sandbox", "own/db", [DATA], { cmd: "cd $MESOS_SANDBOX && exec db data" }],
  ["PostgreSQL 18 with its folder", "postgres:18", [WHOLE_DISK, mapped("/var/lib/postgresql")], {}],
  ["a subfolder of a disk", "mysql:5.7", [WHOLE_DISK, mapped("/var/lib/mysql", "data/db")], {}],
  ["PGDATA below the top of a disk", "postgres:17", [WHOLE_DISK, mapped(POSTGRES)], { env: { PGDATA: `${POSTGRES}/db` } }],
  ["an option that moves the data", "mysql:8", [DATA, mapped("/db")], { args: ["--datadir=/db"] }],
  ["--datadir below the top of a disk", "mysql:8", [WHOLE_DISK, mapped("/db")], { args: ["--datadir=/db/db"] }],
  ["a relative --datadir", "mysql:8", [], { args: ["--datadir=db"] }],
  ["a folder of the machine that a persistent volume pins", "mongo", [ON_HOST, DATA, mapped("/logs")], {}],
  ["a different vendor's image in a registry", "registry.example.com/bitnami/mysql", [], {}],
  ["a volume of Docker", "mongo", [], parameter("mount", "source=db,target=/data/db")],
  ["a shell command that moves the data", "postgres:17", [], { cmd: "exec docker-entrypoint.sh postgres -D /db" }],
  ["a shell command with unknown options", "postgres:17", [], { cmd: "exec postgres $OPTIONS" }],
  ["a shell command with a quoted variable", "postgres:17", [], { cmd: 'exec postgres "$OPTIONS"' }],
  ["a shell command with a second line", "postgres:17", [], { cmd: "postgres -C port\nexec psql" }],
  ["a server that only prints its version", "postgres:17", [], { cmd: "exec postgres --version" }],
  ["a client", "postgres:17", [], { cmd: "exec psql -f report.sql" }],
  ["a different vendor's image", "bitnami/mysql", [], {}],
])("accepts %s", (_, image, volumes, fields) => {
  expect(findingsOf(image, volumes, fields)).toBe("");
});

describe("a database in a folder of the machine", () => {
  const cluster = platform({ size: 3, attributes: { pool: "main" } });
  const [host] =
    cluster.pool("Single", { size: 1, attributes: { pool: "db" }, docker: DockerEngine.vendor() }).nodes._machines.fqdns ?? [];

  test.each([
    [["hostname", "UNIQUE"], /^error: .*on a different agent/],
    [["pool", "CLUSTER", "main"], /^error: .*on a different agent/],
    [["hostname", "CLUSTER"], /^warning: .*on a different agent/],
    [["hostname", "LIKE", "agents-.*"], /^warning: .*on a different agent/],
    [["hostname", "CLUSTER", host], /^$/],
    [["hostname", "LIKE", "agents-0001.*"], /^$/],
    [["pool", "IS", "db"], /^$/],
  ])("with %j results in %s", (constraint, expected) => {
    const json = { id: `db${count++}`, constraints: [constraint], container: { docker: { image: "mongo" }, volumes: [ON_HOST] } };
    expect(linesOf(cluster.fromFile(json.id, json))).toMatch(expected);
  });
});

test("the guide's database keeps its files at the top of the volume, with every version", () => {
  const [{ code }] = snippets().filter(({ name }) => name.startsWith("docs/databases.md"));
  const [, folder] = /containerPath: "(\S+)", hostPath: "data"/.exec(code) ?? [];
  const [, PGDATA] = /PGDATA: "(\S+)"/.exec(code) ?? [];
  // Deployed databases have their files there.
  expect(PGDATA).toBe(folder);
  expect(findingsOf("postgres:18", [DATA, mapped(folder)], { env: { PGDATA } })).toBe("");
});

test("the refusal of an absolute path shows both entries", () => {
  expect(() => findingsOf("mysql", [{ ...DATA, containerPath: "/var/lib/mysql" }])).toThrow(
    '{ "containerPath": "data", "persistent": ... } and { "containerPath": "/var/lib/mysql", "hostPath": "data", "mode": "RW" }',
  );
});

test.each([
  ["PGDATA", /^$/],
  ["POSTGRES_USER", /^error: .*stays empty/],
])("a reference in %s counts only if it can be a folder", (name, expected) => {
  const env = { [name]: new TerraformVariable(stack, name, {}).stringValue };
  const container = {
    docker: { image: "postgres:17" },
    volumes: [{ containerPath: "data", persistent: { size: Size.gibibytes(1) } }],
  };
  const id = `db${count++}`;
  expect(linesOf(new MarathonApplication(stack, id, { marathon, id: `/${id}`, env, container }))).toMatch(expected);
});

test("accepts a pool's different sandboxDirectory", () => {
  const json = { id: "db", env: { PGDATA: "/sandbox/data" }, container: { docker: { image: "postgres" }, volumes: [DATA] } };
  expect(linesOf(platform({ flags: { sandboxDirectory: "/sandbox" } }).fromFile("Db", json))).toBe("");
});

test.each([
  ["data", /^error: .*"mountPath": "\/data\/db"/],
  ["/data/db", /^$/],
])("checks a pod with the mountPath %s", (mountPath, expected) => {
  const container = {
    name: "db",
    resources: { cpus: 1, mem: 64 },
    image: { kind: "DOCKER", id: "mongo" },
    volumeMounts: [{ name: "db", mountPath }],
  };
  const definition = { id: `db${count++}`, containers: [container], volumes: [{ name: "db", persistent: { size: 100 } }] };
  expect(linesOf(new MarathonPod(stack, definition.id, { marathon, definition }))).toMatch(expected);
});
