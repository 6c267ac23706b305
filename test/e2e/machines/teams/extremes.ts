// The code of the team `blog`, which goes to the limits of what it may send.
import { REPOSITORY } from "./platform";

const IMAGE = `image: "${REPOSITORY}:python"`;

/** With its own name, each of these would control a program on the agent. */
export const STEERING_VARIABLES = {
  LD_PRELOAD: "/mnt/mesos/sandbox/planted.so",
  CONTAINER_LOGGER_LOGROTATE_STDOUT_OPTIONS: "rotate 77",
  CURL_HOME: "/mnt/mesos/sandbox",
  http_proxy: "http://proxy.invalid:3128",
  DOCKER_TLS_VERIFY: "1",
  MESOS_AGENT_ENDPOINT: "agent.invalid:1",
  PATH: "/app/bin",
  "Logging:Level": "two words, 'quotes', $HOME,\nand a second line",
};

/** It listens on PORT, which Marathon also sets, to a different number. */
const SERVER =
  'import http.server as h, os; h.HTTPServer(("", int(os.environ["PORT"])), h.SimpleHTTPRequestHandler).serve_forever()';

/** The options of a server with these variables. */
export function serverWith(env: object): string {
  return `{ ${IMAGE}, instances: 1, port: 8000, healthCheckPath: "/", args: ${JSON.stringify(["/usr/bin/python3", "-c", SERVER])}, env: ${JSON.stringify(env)} }`;
}

const CONSTANTS = `const { Duration, Size } = mesos;
const most = 2 ** 31 - 1;
const [forever, timer, none] = [Duration.seconds(most), Duration.days(248), Duration.seconds(0)];`;

/** These run. */
export const WORKING = `${CONSTANTS}
cluster.addApplication("Variables", ${serverWith(STEERING_VARIABLES)});
cluster.addApplication("Least", {
  ${IMAGE}, cmd: "exec sleep infinity", instances: 1, cpus: 0.001, mem: Size.mebibytes(1), disk: Size.mebibytes(0),
  resourceLimits: { cpus: 1024, mem: Size.mebibytes(8) },
  backoff: none, backoffFactor: 1, maxLaunchDelay: none, taskKillGracePeriod: none,
  upgradeStrategy: { minimumHealthCapacity: 0, maximumOverCapacity: 0 },
  healthChecks: [{ command: "true", interval: Duration.seconds(1), timeout: none, delay: none, gracePeriod: forever, maxConsecutiveFailures: most }],
});
cluster.addJob("Print", { ${IMAGE}, args: ["/usr/bin/printenv", "CURL_HOME"], env: ${JSON.stringify(STEERING_VARIABLES)} });
cluster.addJob("Retry", {
  ${IMAGE}, cmd: "exit 1", stopCurrentJobRuns: true, cpus: 0.01, mem: Size.mebibytes(32), maxLaunchDelay: forever, taskKillGracePeriod: Duration.hours(1),
  restart: { policy: mesos.MetronomeRestartPolicy.ON_FAILURE, activeDeadline: forever },
  schedule: { cron: "* * * * *", startingDeadline: timer, concurrencyPolicy: mesos.MetronomeConcurrencyPolicy.FORBID },
});`;

/** These never get healthy, and their deployments stay open. */
export const FAILING = `const unfinished = { ${IMAGE}, cmd: "exit 1", rollback: false, timeout: Duration.seconds(40) };
cluster.addApplication("Crash", { ...unfinished, instances: 1, backoff: forever, backoffFactor: most, maxLaunchDelay: timer });
cluster.addApplication("Growing", { ...unfinished, instances: 1, backoffFactor: most, maxLaunchDelay: timer });
cluster.addApplication("Most", {
  ...unfinished, instances: 1000, cpus: 1024, mem: Size.mebibytes(2 ** 25), disk: Size.mebibytes(2 ** 27),
  resourceLimits: { unlimitedCpus: true, mem: Size.mebibytes(2 ** 28) }, taskKillGracePeriod: Duration.hours(1),
  unreachableStrategy: mesos.MarathonUnreachableStrategy.replace({ inactiveAfter: forever, expungeAfter: forever }),
  healthChecks: [{ command: "true", interval: forever, timeout: Duration.seconds(most - 1), delay: forever, maxConsecutiveFailures: 0 }],
});`;
