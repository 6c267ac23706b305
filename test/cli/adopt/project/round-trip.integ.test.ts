import { join } from "node:path";
import * as fc from "fast-check";
import { DaemonKind } from "../../../../cli/commands/adopt/inventory";
import { CATALOGUE as MARATHON } from "../../../../lib/marathon/options/option-catalogue";
import { flagsOf, MesosFlag } from "../../../../lib/mesos/flags/flag-catalogue";
import { CATALOGUE as METRONOME } from "../../../../lib/metronome/options/resolve-options";
import { toBaseUnit } from "../../../../lib/settings/amounts";
import ZOOKEEPER from "../../../../lib/zookeeper/catalogue.json";
import { addDaemon, DaemonSpec, emptyMachine, inventoryFrom, LAYOUTS, SERVICES } from "../../../fakes/adopt/layouts";
import { StartedDaemon, WrittenMachine } from "../../../fakes/adopt/written-machine";
import { settingsOf } from "../../../support/formats/unit-file";
import { sample } from "../../../support/sample";
import { temporaryFolder } from "../../../support/tools";
import { generated } from "./generated";

/** More rounds find rarer cases: `ROUNDS=100 SEED=7 npx jest round-trip`. */
const ROUNDS = Number(process.env.ROUNDS ?? 5);

type Row = Pick<MesosFlag, "name" | "type" | "property" | "unit" | "values" | "items" | "builtIns"> & { readonly bare?: string };

/** Every password has this word. */
const SECRET = "Sesame";
const PASSWORDS = [`${SECRET}-71`, `${SECRET}&Lantern`, `${SECRET}$1%s`, `${SECRET}"q`];
const TEXTS = ["plain", "10.0.0.99", "${var.x}", "%{if}", "a\"b'c`d", "$(id)", "x=1&y=<b>", "a b", "a\\b", "50%", "1/10mins"];
const JSON_VALUES = [
  { limits: [{ principal: "a", qps: 5 }] },
  { disabled_endpoints: { paths: ["/files/browse"] } },
  { PATH: "${HOME}/bin" },
];

const oneOf = fc.constantFrom;

/** Values are of the right type, in any spelling. The library refuses many of them. */
function valueOf({ type, unit, values = {}, items, builtIns, bare }: Row): fc.Arbitrary<string> {
  const number = oneOf(0, 1, 2, 3, 10, 60, 1500, 60_000).map(String);
  const withUnit = (...units: string[]) => (unit ? number : fc.tuple(number, oneOf(...units)).map((parts) => parts.join("")));
  const arbitraries = {
    bool: () => (bare === undefined ? oneOf("true", "false") : fc.constant("")),
    int: () => number,
    double: () => oneOf("0.25", "0.50", "2"),
    duration: () => withUnit("ms", "secs", "mins", "weeks"),
    bytes: () => withUnit("B", "MB", "GB"),
    enum: () => oneOf(...Object.keys(values)),
    list: () => fc.shuffledSubarray([...(items ?? builtIns ?? []), ...(items ? [] : ["a", "b"])], { minLength: 1 }).map(String),
    path: () => oneOf(...TEXTS).map((text) => `/opt/${text}`),
    string: () => oneOf(...(builtIns ?? []), ...TEXTS),
    json: () => oneOf(...JSON_VALUES).map((value) => JSON.stringify(value, undefined, 1).replace(/\n/g, "")),
  };
  return arbitraries[type]();
}

function some(
  count: number,
  ...entries: ReadonlyArray<readonly [string, fc.Arbitrary<string>]>
): fc.Arbitrary<Record<string, string>> {
  const pairs = entries.map(([name, value]) => fc.tuple(fc.constant(name), value));
  return fc.array(fc.oneof(...pairs), { minLength: count, maxLength: count }).map(Object.fromEntries);
}

const ROWS = {
  zookeeper: ZOOKEEPER,
  master: flagsOf("master"),
  agent: flagsOf("agent"),
  marathon: MARATHON,
  metronome: METRONOME,
} as Record<DaemonKind, readonly Row[]>;

/** The project leaves out a Marathon without HTTP. Credentials need a file, and a variable cannot have a name in camel case. */
const isPossible = ({ name, property }: Row) =>
  property !== undefined && !/^(disable_http|(http_)?credentials?)$/.test(name) && !/^(kills|kill)[A-Z]/.test(name);
const catalogued = (kind: DaemonKind, count: number) =>
  some(count, ...ROWS[kind].filter(isPossible).map((row) => [row.name, valueOf(row)] as const));
const [text, password] = [oneOf(...TEXTS), oneOf(...PASSWORDS)];

const VARIABLES = some(
  3,
  ...["JAVA_HOME", "LD_LIBRARY_PATH", "https_proxy", "TZ", "LIBPROCESS_FUTURE", "GLOG_v"].map((name) => [name, text] as const),
  ["USER", fc.constant("root")],
  ["LIBPROCESS_SSL_ENABLED", oneOf("false", "0")],
  ["API_TOKEN", password],
);
const JAVA_OPTIONS = fc.subarray([
  ...["-Xms256m", "-Xmx1024M", "-XX:+UseG1GC", "-XX:-ExitOnOutOfMemoryError", "-Dfile.encoding=UTF-8", "-Dformat=%2$s%n"],
  ...[
    "-Djava.security.auth.login.config=/etc/site/jaas.conf",
    "-Dzookeeper.log.dir=/tmp/logs",
    `-Dssl.keyStorePassword=${PASSWORDS[0]}`,
  ],
]);
const LIMITS = some(
  2,
  ["open files", oneOf("4096 4096", "2048 65536", "2000000 2000000")],
  ["locked memory", oneOf("unlimited unlimited")],
  ["core file size", oneOf("1024 unlimited")],
);
const LIMIT_NAMES: Record<string, string> = { "open files": "NOFILE", "locked memory": "MEMLOCK", "core file size": "CORE" };
const DIRECTIVES = fc.subarray([
  "OOMScoreAdjust = -900",
  "Nice=5",
  "TasksMax=infinity",
  "ExecStartPre=/bin/mkdir -p /run/a",
  "PrivateTmp=no",
  "RestartSec=20",
]);

const MORE_FLAGS: Record<DaemonKind, fc.Arbitrary<Record<string, string>>> = {
  zookeeper: some(
    2,
    ["forceSync", text],
    ["ssl.keyStore.password", password],
    ["dataLogDir", oneOf("/srv/log", "/tmp/log")],
    ["4lw.commands.whitelist", oneOf("*", "mntr, ruok")],
  ),
  master: some(
    2,
    ["log_dir", oneOf("/var/log", "/srv/mesos-logs/")],
    ["hostname_lookup", oneOf("false")],
    ["cluster", text],
    ["acls", oneOf('{"run_task": []}', '{"permissive": false}')],
  ),
  agent: some(
    3,
    ["resources", oneOf("ports:[1-65535]", "cpus(*):2; mem:512", '[{"name": "cpus", "type": "SCALAR", "scalar": {"value": 2}}]')],
    ["attributes", oneOf("rack:a;disk:ssd", "zone:eu west")],
    ["isolation", oneOf("process", "filesystem/linux", "cgroups/mem,cgroups/cpu")],
    ["executor_environment_variables", oneOf(`{"DB_PASSWORD": "${PASSWORDS[1]}"}`)],
  ),
  marathon: some(
    2,
    ["http_credentials", password.map((each) => `admin:${each}`)],
    ["mesos_authentication_principal", oneOf("services")],
    ["disable_ha", oneOf("")],
    ["ssl_keystore_password", password],
  ),
  metronome: fc.constant({}),
};

/** What the daemons of one kind share, and what one of them has besides. */
const daemonsOf = (kind: DaemonKind) =>
  fc.record({
    layouts: fc.array(oneOf(...LAYOUTS), { minLength: 3, maxLength: 3 }),
    shared: fc
      .tuple(catalogued(kind, kind === "zookeeper" ? 2 : 6), MORE_FLAGS[kind])
      .map((all) => Object.assign({}, ...all) as Record<string, string>),
    ofOne: catalogued(kind, 1),
    environment: VARIABLES,
    javaOpts: JAVA_OPTIONS,
    limits: LIMITS,
    directives: DIRECTIVES,
  });

const CLUSTERS = fc.record({
  zookeeper: daemonsOf("zookeeper"),
  master: daemonsOf("master"),
  agent: daemonsOf("agent"),
  marathon: daemonsOf("marathon"),
  metronome: daemonsOf("metronome"),
  login: oneOf("", `mesos:${PASSWORDS[0]}@`),
  servers: oneOf("10.0.0.1:2181,10.0.0.2:2181,10.0.0.3:2181", "10.0.0.3,10.0.0.1,10.0.0.2", "localhost:2181"),
  dataDir: oneOf("/var/lib/zookeeper", "/data/zk/", "/tmp/zookeeper"),
});

type Cluster = typeof CLUSTERS extends fc.Arbitrary<infer Value> ? Value : never;

/** Three machines with a master and ZooKeeper. Two also have an agent and both frameworks. */
function specsOn(n: number, cluster: Cluster): DaemonSpec[] {
  const url = (path: string) => `zk://${cluster.login}${cluster.servers}/${path}`;
  const members = Object.fromEntries(
    [1, 2, 3].map((id) => [`server.${id}`, `${id === n && n === 3 ? "0.0.0.0" : `10.0.0.${id}`}:2888:3888`]),
  );
  const required: Record<DaemonKind, Record<string, string>> = {
    zookeeper: { dataDir: cluster.dataDir, clientPort: "2181", clientPortAddress: `10.0.0.${n}`, ...members },
    master: {
      zk: url("mesos"),
      quorum: "2",
      work_dir: "/var/lib/mesos",
      advertise_ip: `203.0.113.${n}`,
      credentials: "/etc/mesos/credentials",
    },
    agent: { master: url("mesos").replace(n === 2 ? cluster.login : "", ""), work_dir: "/var/lib/mesos" },
    marathon: { master: url("mesos"), zk: url("marathon"), hostname: `marathon-${n}.example` },
    metronome: { METRONOME_MESOS_MASTER_URL: url("mesos"), METRONOME_ZK_URL: url("metronome") },
  };
  return (Object.keys(SERVICES) as DaemonKind[]).slice(0, n === 3 ? 2 : 5).map((kind) => {
    const { layouts, shared, ofOne, environment, javaOpts, ...others } = cluster[kind];
    const flags = { ...shared, ...(n === 2 ? ofOne : {}), ...required[kind] };
    const settings = kind === "metronome" ? { flags: {}, environment: { ...environment, ...flags } } : { flags, environment };
    return {
      ...others,
      ...settings,
      kind,
      layout: layouts[n - 1],
      javaOpts: kind === "master" || kind === "agent" ? [] : javaOpts,
    };
  });
}

/** An agent needs the file that `jwt_secret_key` names. Without it, `adopt` must assume that the value is the key itself. */
function keyFilesOf({ agent }: Cluster): Record<string, string> {
  const paths = [agent.shared, agent.ofOne].flatMap((flags) => flags.jwt_secret_key ?? []);
  return Object.fromEntries(paths.map((path) => [path, `${SECRET}-for-tokens`]));
}

/** What a text means to the daemon, whatever its unit or spelling. */
function meaning(row: Row | undefined, name: string, value = "(missing)"): unknown {
  if (/^\d/.test(value) && (row?.type === "duration" || row?.type === "bytes")) {
    return toBaseUnit(/\d$/.test(value) ? `${value}${row.unit}` : value);
  }
  if (/^\{.*\}$/s.test(value)) {
    return JSON.parse(value);
  }
  if (value.startsWith("zk://") || /^(attributes|resources|4lw)/.test(name)) {
    return [...new Set(value.replace(/ |:2181|\(\*\)/g, "").split(/[,;@/]/))]
      .filter((word) => word !== "srvr")
      .sort()
      .join()
      .replace(/^\*.*/, "*");
  }
  return /^[\d.]+$/.test(value) && !Number.isNaN(Number(value))
    ? Number(value)
    : ({ "": true, true: true, false: 0 }[value] ?? value.replace(/(?<=.)\/$/, ""));
}

/** Each setting, with its value before and after the adoption. */
function settingsIn(
  spec: DaemonSpec,
  started: StartedDaemon,
  machine: WrittenMachine,
): Array<[name: string, before: unknown, after: unknown]> {
  const compared = (given: object, found: Record<string, string>) =>
    Object.entries(given).map(([name, value]): [string, unknown, unknown] => {
      const row = ROWS[spec.kind].find((each) => each.name === name);
      return [name, meaning(row, name, value), meaning(row, name, found[name] && machine.contentOf(found[name]))];
    });
  const last = (key: string) => settingsOf(started.unit, "Service", key).at(-1);
  const heap = (option: string) => option.toLowerCase().replace("1024m", "1g");
  return [
    ...compared(spec.flags, { http_credentials: started.environment.MESOSPHERE_HTTP_CREDENTIALS, ...started.flags }),
    ...compared(spec.environment ?? {}, started.environment),
    ...(spec.javaOpts ?? []).map((option): [string, unknown, unknown] => [
      option.split("=")[0],
      true,
      started.javaOpts.map(heap).includes(heap(option)),
    ]),
    ...Object.entries(spec.limits ?? {}).map(([row, values]): [string, unknown, unknown] => {
      const name = `Limit${LIMIT_NAMES[row]}`;
      return [name, [...new Set(values.replaceAll("unlimited", "infinity").split(" "))].join(":"), last(name)];
    }),
    ...(spec.directives ?? []).map((line): [string, unknown, unknown] => {
      const [name, value] = line.split(/ ?= ?/);
      return [name, value, last(name)];
    }),
  ];
}

/** The library sets its own `RestartSec`. It passes options as variables, and Marathon ignores those that start with `MARATHON_APP`. */
const NOT_KEPT = ["RestartSec", "app_info_module_execution_context_size"];

const folder = temporaryFolder();

test.each(sample(CLUSTERS, ROUNDS).map((cluster, round) => ({ cluster, round })))(
  "each setting of cluster $round is unchanged, or the report names its change",
  async ({ cluster, round }) => {
    const machines = [1, 2, 3].map((n) =>
      emptyMachine(join(folder, `${round}/node-${n}`), `10.0.0.${n}`).write({
        [`${cluster.dataDir}/myid`]: `${n}\n`,
        "/etc/mesos/credentials": `operator ${PASSWORDS[2]}\n`,
        ...keyFilesOf(cluster),
      }),
    );
    machines.forEach((machine, index) => specsOn(index + 1, cluster).forEach((spec) => addDaemon(machine, spec)));
    const project = await generated(await inventoryFrom(machines));
    expect(Object.values(project.files).join()).not.toContain(SECRET);
    expect(project.report).not.toContain("Its code in main.ts is a comment");
    const changes = ["Do this first", "What the first apply changes"].map(project.section).join().replace(/\\(.)/g, "$1");
    const all = machines.flatMap(({ root }, index) => {
      const written = new WrittenMachine(`${root}-after`, project.cluster.machine(`node-${index + 1}`), root);
      return specsOn(index + 1, cluster).flatMap((spec) =>
        settingsIn(spec, written.start(spec.kind, SERVICES[spec.kind]), written).map(([name, before, after]) => ({
          machine: index + 1,
          kind: spec.kind,
          name,
          before,
          after,
        })),
      );
    });
    const changed = all.filter(({ before, after }) => JSON.stringify(before) !== JSON.stringify(after));
    expect(changed.filter(({ name }) => !new RegExp(`(?<!\\w)${name}=[^]*?( is dropped| becomes )`).test(changes))).toEqual([]);
    // A project that reported everything would satisfy the rule too. Only a password that its file escapes can lack a source.
    const isHard = (value: unknown) => /Sesame("|\$)/.test(String(value)) || JSON.stringify(value).includes(`{"DB_PASSWORD"`);
    expect(changed.filter(({ name, before }) => !NOT_KEPT.includes(name) && !isHard(before))).toEqual([]);
  },
  120_000,
);
