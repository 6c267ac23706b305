import fc from "fast-check";
import { CATALOGUE as MARATHON } from "../../../../lib/marathon/options/option-catalogue";
import { flagsOf, MesosFlag } from "../../../../lib/mesos/flags/flag-catalogue";
import { CATALOGUE as METRONOME } from "../../../../lib/metronome/options/resolve-options";
import { toBaseUnit } from "../../../../lib/settings/amounts";
import ZOOKEEPER from "../../../../lib/zookeeper/catalogue.json";
import { filesIn, Generated, generated } from "./generated";
import { agent, inventory, marathon, master, metronome, zooKeeper } from "./inventories";

/** More rounds find rarer cases: `ROUNDS=50 npx jest round-trip`. */
const ROUNDS = Number(process.env.ROUNDS ?? 2);

type Row = Pick<MesosFlag, "name" | "type" | "property" | "unit" | "default" | "values" | "items" | "builtIns"> & {
  readonly bare?: string;
};

const TEXTS = [
  "plain",
  "10.0.0.99",
  "${var.x}",
  "%{if}",
  "a\"b'c`d",
  "$(id)",
  "x=1&y=<b>",
  "${TfToken[TOKEN.1]}",
  "50%",
  "1/10mins",
];

const JSON_VALUES = [
  { limits: [{ principal: "a", qps: 5 }] },
  { disabled_endpoints: { paths: ["/files/browse"] } },
  { PATH: "${HOME}/bin" },
];

function valueOf({ type, unit, values = {}, items, builtIns, bare }: Row): fc.Arbitrary<string> {
  const number = fc.constantFrom(1, 2, 3, 10, 20, 60, 1500, 60_000).map(String);
  const withUnit = (...units: string[]) =>
    unit ? number : fc.tuple(number, fc.constantFrom(...units)).map((parts) => parts.join(""));
  const arbitraries = {
    bool: () => (bare === undefined ? fc.constantFrom("true", "false") : fc.constant("true")),
    int: () => number,
    double: () => fc.constantFrom("0.25", "0.5", "2"),
    duration: () => withUnit("ms", "secs", "mins", "weeks"),
    bytes: () => withUnit("B", "MB", "GB"),
    enum: () => fc.constantFrom(...Object.keys(values)),
    list: () => fc.subarray([...(items ?? builtIns ?? []), ...(items ? [] : ["a", "b"])], { minLength: 1 }).map(String),
    path: () => fc.constantFrom(...TEXTS).map((text) => `/opt/${text}`),
    string: () => fc.constantFrom(...(builtIns ?? []), ...TEXTS),
    json: () => fc.constantFrom(...JSON_VALUES).map((value) => JSON.stringify(value)),
  };
  return arbitraries[type]();
}

function settingsFrom(rows: readonly Row[], count: number): fc.Arbitrary<Record<string, string>> {
  const entries = rows.filter((row) => row.property).map((row) => fc.tuple(fc.constant(row.name), valueOf(row)));
  return fc.array(fc.oneof(...entries), { minLength: count, maxLength: count }).map(Object.fromEntries);
}

/** What a text means to the daemon, whatever its unit or spelling. */
function meaning(row: Row | undefined, value: unknown): unknown {
  const text = String(value);
  if (value !== undefined && (row?.type === "duration" || row?.type === "bytes")) {
    return toBaseUnit(/\d$/.test(text) ? `${text}${row.unit}` : text);
  }
  return row?.type === "json" && value !== undefined ? JSON.parse(text) : text;
}

/** Reads `NAME=value` lines as systemd and ZooKeeper do. */
function variablesIn(project: Generated, path: string): Record<string, string> {
  const lines = project.cluster
    .machine("master-1")
    .file(path)
    .content.matchAll(/^([\w.]+)=(.*)$/gm);
  const unquoted = (text: string) =>
    /^".*"$/.test(text) ? text.slice(1, -1).replace(/\\(.)/g, "$1") : text.replace(/^'(.*)'$/, "$1");
  return Object.fromEntries([...lines].map(([, name, value]) => [name, unquoted(value)]));
}

function marathonOptions(project: Generated): Record<string, string> {
  const variables = Object.entries(variablesIn(project, "/etc/default/marathon")).filter(([name]) =>
    name.startsWith("MARATHON_"),
  );
  return Object.fromEntries(
    variables.map(([name, value]) => [name.replace(/^MARATHON_(CMD_)?/, "").toLowerCase(), value || "true"]),
  );
}

const ISOLATION = fc.constantFrom(
  "cgroups/cpu,cgroups/mem",
  "posix/cpu,posix/mem,disk/du",
  "cgroups/cpu,cgroups/mem,namespaces/pid,filesystem/linux",
);

const CLUSTERS = fc.record({
  zooKeeper: settingsFrom(ZOOKEEPER as Row[], 3),
  master: settingsFrom(flagsOf("master"), 8),
  agent: fc
    .tuple(
      settingsFrom(
        flagsOf("agent").filter((flag) => flag.buildOption === undefined),
        10,
      ),
      fc.record({ isolation: ISOLATION }, { requiredKeys: [] }),
    )
    .map(([flags, isolation]) => ({ ...flags, ...isolation })),
  marathon: settingsFrom(
    MARATHON.filter(({ name }) => name === name.toLowerCase()),
    8,
  ),
  metronome: settingsFrom(METRONOME, 5),
});

/** They come from the machine and the ensemble, or are ZooKeeper's defaults that no catalogue has. */
const DERIVED =
  /^(hostname|zk|master|framework_name|http_port|mesos_user|server\.\d|4lw\.commands\.whitelist|admin\.enableServer)$|_(URL|HOSTNAME|PORT|NAME|USER)$|^(JAVA|LIBPROCESS|MESOS)_/;

test("the machines get the running settings, or the report names the difference", async () => {
  let [all, kept] = [0, 0];
  for (const [round, given] of fc.sample(CLUSTERS, { seed: 49, numRuns: ROUNDS }).entries()) {
    const cluster = inventory({
      zooKeeper: (myid) => zooKeeper(myid, { "autopurge.purgeInterval": "0", ...given.zooKeeper }),
      master: master(given.master),
      agents: [agent(given.agent)],
      frameworks: [marathon(given.marathon), metronome(given.metronome)],
    });
    const project = await generated(cluster);
    const daemons = cluster.machines.flatMap((machine) => machine.daemons);
    const onMachines = {
      zookeeper: [ZOOKEEPER, variablesIn(project, "/etc/zookeeper/conf/zoo.cfg")],
      master: [flagsOf("master"), filesIn(project, "master-1", "/etc/mesos-master")],
      agent: [flagsOf("agent"), filesIn(project, "agent-1", "/etc/mesos-slave")],
      marathon: [MARATHON, marathonOptions(project)],
      metronome: [METRONOME, variablesIn(project, "/etc/default/metronome")],
    } as Record<string, [readonly Row[], Record<string, string>]>;
    const report = project.report.replace(/\\(.)/g, "$1");
    for (const [kind, [rows, written]] of Object.entries(onMachines)) {
      const { settings = {} } = daemons.find((daemon) => daemon.kind === kind) ?? {};
      const actual: Record<string, string> = { log_dir: "/var/log/mesos", ...written };
      for (const name of new Set([...Object.keys(settings), ...Object.keys(written)].filter((each) => !DERIVED.test(each)))) {
        const row = rows.find((each) => each.name === name);
        const [before, after] = [settings[name]?.value, actual[name]].map((value) => meaning(row, value ?? row?.default));
        const isKept = JSON.stringify(before) === JSON.stringify(after);
        [all, kept] = [all + 1, kept + Number(isKept)];
        if (!isKept && !new RegExp(`\\b${name}\\b`).test(report)) {
          throw new Error(
            `round ${round}: ${name} of the ${kind} changes from ${before} to ${after}\n${project.main}\n${project.report}`,
          );
        }
      }
    }
  }
  // A project without settings would satisfy the rule too.
  expect(kept / all).toBeGreaterThan(0.75);
});
