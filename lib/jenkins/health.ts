import { httpHealthCheck } from "../machine/health-check";
import { MachineFragment } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import type { JenkinsModel } from "./jenkins-model";
import { CONFIGURATION, HEALTH_REPORT } from "./paths";

/** Returns the health check of Jenkins, and the plugins and start scripts that health.groovy expects. */
export function jenkinsHealth(model: JenkinsModel, scripts: readonly string[], machine: MachineFacts): MachineFragment {
  const expected = { report: HEALTH_REPORT, scripts, plugins: model.plugins.map(({ name }) => name) };
  // Jenkins returns 503 until it has started.
  const answers = httpHealthCheck("jenkins", machine, { scheme: "http", port: model.httpPort, path: "/login" });
  return {
    files: [{ path: `${CONFIGURATION}/health.json`, content: `${JSON.stringify(expected)}\n` }],
    health: [{ ...answers, report: HEALTH_REPORT }],
  };
}
