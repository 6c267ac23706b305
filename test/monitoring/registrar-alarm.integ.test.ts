import { execFileSync, spawnSync } from "child_process";
import { mkdirSync, utimesSync, writeFileSync } from "fs";
import { join } from "path";
import { SynthesizedCluster } from "../../lib";
import { Synthesized } from "../support/cluster";
import { machineConfigs } from "../support/stacks/machine-configs";
import { inFolder } from "../support/tools";
import { monitored } from "./monitored";

const PROGRAM = "/usr/local/sbin/mesos-registrar-health";
const INPUT = "/etc/telegraf/telegraf.d/registrar-health.conf";
const ABORTED =
  "E20270104 20:41:17.000001  4711 registrar.cpp:530] Registrar aborting: Failed to update registry: version mismatch";

const stack = monitored({ hasAlarms: true });
const master = SynthesizedCluster.fromStack(stack).machine("node-1");

interface Log {
  readonly line: string;
  readonly pid: number;
  readonly written?: Date;
}

/** The master's own file overrides the folder, as on an adopted host. */
function printedFor(log?: Log): string {
  return inFolder((folder) => {
    const logs = join(folder, "its logs");
    mkdirSync(logs);
    writeFileSync(join(folder, "mesos"), master.file("/etc/default/mesos").content);
    writeFileSync(join(folder, "mesos-master"), `LOGS='${logs}'\n`);
    if (log !== undefined) {
      const path = join(logs, `mesos-master.node-1.root.log.ERROR.20270104-204117.${log.pid}`);
      writeFileSync(path, `Running on machine: node-1\n${log.line}\n`);
      utimesSync(path, log.written ?? new Date(), log.written ?? new Date());
    }
    return String(execFileSync("sh", ["-c", master.file(PROGRAM).content.replaceAll("/etc/default", folder)]));
  });
}

test.each<[string, number, Log | undefined]>([
  ["its running process has logged the abort", 1, { line: ABORTED, pid: process.pid }],
  ["it has logged no error", 0, undefined],
  ["it has logged a different error", 0, { line: `E0104 http.cpp:1] Bad name: ${ABORTED}`, pid: process.pid }],
  ["that process has ended", 0, { line: ABORTED, pid: spawnSync("true").pid }],
  ["a later process has the same ID", 0, { line: ABORTED, pid: process.pid, written: new Date("2020-01-01") }],
])("if %s, a master reports %d", (_, failing, log) => {
  expect(printedFor(log)).toBe(`registrar_health failing=${failing}i\n`);
});

test("the alarm watches the metric that Telegraf gets from the program", () => {
  expect(master.file(INPUT).content).toContain(PROGRAM);
  expect(Synthesized.of(stack).resource("aws_cloudwatch_metric_alarm", "Metrics/leader-cannot-write")).toMatchObject({
    metric_name: "registrar_health_failing",
    comparison_operator: "GreaterThanThreshold",
    threshold: 0,
  });
});

test("only masters get the input, and it restarts only Telegraf", () => {
  const restarts = [...machineConfigs(stack).values()]
    .filter(({ files }) => files.some(({ path }) => path === PROGRAM))
    .map(({ hostname, restartTriggers }) => [
      hostname,
      ...restartTriggers
        .filter(({ inputs }) => inputs.some((path) => INPUT.startsWith(path) || PROGRAM.startsWith(path)))
        .map(({ service }) => service),
    ]);
  expect(restarts).toEqual([["node-1", "telegraf"]]);
});
