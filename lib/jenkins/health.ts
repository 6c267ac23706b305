import { httpHealthCheck } from "../machine/health-check";
import { MachineFragment } from "../machine/machine-fragment";
import { MachineFacts } from "../machine/placeholders";
import { CONFIGURATION, HEALTH_REPORT } from "./controller/paths";
import type { JenkinsModel } from "./jenkins-model";

/** Returns the health check of Jenkins, and the plugins and start scripts that health.groovy expects. */
export function jenkinsHealth(model: JenkinsModel, scripts: readonly string[], machine: MachineFacts): MachineFragment {
  const { tls, httpPort } = model;
  const expected = { report: HEALTH_REPORT, scripts, plugins: model.plugins.map(({ name }) => name) };
  // Jenkins returns 503 until it has started.
  const answers = httpHealthCheck("jenkins", machine, {
    scheme: tls === undefined ? "http" : "https",
    port: httpPort,
    path: "/login",
  });
  // The command `ui` verifies Jenkins with this file before it sends a password.
  const trust = tls && { tls: { verify: false, authority: tls.certificate } };
  return {
    files: [{ path: `${CONFIGURATION}/health.json`, content: `${JSON.stringify(expected)}\n` }],
    health: [{ ...answers, ...trust, report: HEALTH_REPORT }],
  };
}
