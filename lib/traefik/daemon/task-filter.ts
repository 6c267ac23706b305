import { pythonProgram } from "../../bundler/program";
import { systemdUnit } from "../../machine/files/formats";
import { jsonText } from "../../machine/files/reference-escapes";
import { MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { UNITS } from "../../machine/services/restart-triggers";
import { sandbox } from "../../machine/services/sandbox";
import { PUBLIC_LABEL } from "../../marathon/applications/routes/route-labels";
import { FORWARDED_HEADERS } from "../configuration/forwarded-headers";
import { CA_FILE } from "../configuration/marathon-options";
import { isolationSettings } from "../isolation/isolation-settings";
import { TraefikModel } from "../traefik-model";
import { TraefikMarathonOptions } from "../traefik-props";
import { adaptsRoutes, isVersion2 } from "./traefik-binary";

/** Updates restart services in the order of their names, and Traefik needs this one at its start. */
export const FILTER_SERVICE = "task-filter";

const STATE = `/var/lib/${FILTER_SERVICE}`;

const PORT = 18_088;
export const FILTER_ENDPOINT = `http://127.0.0.1:${PORT}`;

/** The service of Traefik 2 for applications without a healthy task. */
export const UNAVAILABLE = "unavailable";

/** By default, Traefik waits two seconds between changes. Marathon can stop all old tasks in that time. */
export const NO_THROTTLE = { providersThrottleDuration: "0s" };

/**
 * A task closes its port before Marathon reports its end. Traefik repeats only requests that it could not send. Concurrent requests share the
 * order of tasks, so a repetition can get the same task again.
 */
export const NEXT_TASK = { retry: { attempts: 10 } };
export const NEXT_TASK_NAME = "next-task@file";

/** By default, a request waits 30 seconds for an agent that does not answer before it gets the next task. Two seconds allow for one lost packet. */
export const SHORT_DIAL = { forwardingTimeouts: { dialTimeout: "2s" } };

/** Traefik's defaults for its connections to Marathon, in seconds. */
const TIMES = { dialerTimeout: 5, TLSHandshakeTimeout: 5, responseHeaderTimeout: 60, keepAlive: 10 };

/** The labels of a route for all requests. Both processes must accept it, so it has the tags that they ask for. */
function startingLabels({ constraints = [] }: TraefikMarathonOptions): Record<string, string> {
  const tags = constraints.flatMap((constraint) => /^tag==(.*)/.exec(constraint)?.[1] ?? []);
  return {
    "traefik.enable": "true",
    "traefik.http.routers.all.rule": "PathPrefix(`/`)",
    "traefik.tags": tags.join(),
    [PUBLIC_LABEL]: "true",
  };
}

/** What the filter must know to derive the routes as Traefik 1.7 does. */
function routeOptions({ domain, marathon, trustsForwardedHeaders }: TraefikModel) {
  const { exposedByDefault, forceTaskHostname, groupsAsSubDomains, marathonLBCompatibility } = marathon;
  const dropHeaders = trustsForwardedHeaders === true ? [] : FORWARDED_HEADERS;
  return { domain, exposedByDefault, forceTaskHostname, groupsAsSubDomains, marathonLBCompatibility, dropHeaders };
}

/** Traefik ignores Marathon's health checks. It therefore reads Marathon through this program, which hides the tasks that are not healthy, or whose agent does not answer. It also hides the applications that would harm others. */
export function taskFilter(os: OperatingSystem, user: string, model: TraefikModel): MachineFragment {
  const { endpoints, marathon, ca, verifiesMarathon, version } = model;
  const [script, file] = ["py", "json"].map((suffix) => `/etc/traefik/${FILTER_SERVICE}.${suffix}`);
  const settings = {
    port: PORT,
    endpoints,
    ca: ca === undefined ? null : CA_FILE,
    verify: verifiesMarathon,
    // Zero is no limit.
    ...Object.fromEntries(
      Object.entries(TIMES).map(([name, time]) => [name, parseFloat(String(marathon[name] ?? time)) || null]),
    ),
    readiness: marathon.respectReadinessChecks ?? false,
    // Traefik 1 answers 503 by itself.
    unavailable: isVersion2(version) ? `${UNAVAILABLE}@file` : null,
    starting: isVersion2(version) ? startingLabels(marathon) : undefined,
    isolation: isVersion2(version) ? isolationSettings(model) : undefined,
    holders: isVersion2(version) ? `${STATE}/holders.json` : undefined,
    routes: adaptsRoutes(model) ? routeOptions(model) : undefined,
  };
  // Each version gets only its own code, because user data is small.
  const programOf1 = adaptsRoutes(model) ? "installed.traefik.task_filter_1_7" : "installed.traefik.task_filter_1";
  const program = isVersion2(version) ? "installed.traefik.task_filter" : programOf1;

  const unit = systemdUnit({
    Unit: { Description: "Healthy tasks of Marathon for Traefik" },
    Service: {
      Type: "notify",
      User: user,
      ExecStart: `${os._facts.python} ${script} ${file}`,
      Restart: "always",
      // systemd gives up after five starts in ten seconds.
      RestartSec: 5,
      LimitNOFILE: 16_384,
      ...sandbox(os),
    },
    Install: { WantedBy: "multi-user.target" },
  });

  return {
    directories: isVersion2(version) ? [{ path: STATE, mode: "0700", owner: user }] : [],
    files: [
      { path: script, content: pythonProgram(program) },
      { path: file, content: `${jsonText(settings)}\n` },
    ],
    units: [{ name: `${FILTER_SERVICE}.service`, content: unit }],
    // It remembers the health of tasks, so only changes of its own files restart it. A new CA restarts both.
    services: [{ name: FILTER_SERVICE, state: "started", inputs: [script, file, `${UNITS}/${FILTER_SERVICE}.service`] }],
    serviceInputs: ca === undefined ? [] : [{ service: FILTER_SERVICE, inputs: [CA_FILE, `secret ${CA_FILE}`] }],
    ports: [{ port: PORT, what: "Traefik's filter for tasks" }],
  };
}
