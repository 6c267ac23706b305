import { execFileSync } from "child_process";
import { ClusterApplicationOptions, Duration, MachineAccess } from "../../../lib";
import { PROJECT } from "../../../scripts/embedded-aws/folders";
import { inputOf, newCluster } from "../../cluster/clusters";
import { pythonPath } from "../../support/programs/pythons";

const LIMITS = `import json, sys
from programs.shared.marathon_health import step_seconds
print(json.dumps([step_seconds(app) for app in json.load(sys.stdin)]))`;

test("status allows a deployment as much time as its release does", () => {
  const variants: ClusterApplicationOptions[] = [
    {},
    { healthCheckPath: "/", instances: 1 },
    { healthCheckPath: "/", instances: 40 },
    { instances: 300, upgradeStrategy: { maximumOverCapacity: 0.01 } },
    { healthChecks: [{ path: "/", gracePeriod: Duration.minutes(10) }], taskKillGracePeriod: Duration.seconds(45) },
    { healthChecks: [{ path: "/", delay: Duration.minutes(7), interval: Duration.seconds(30) }] },
  ];
  const { stack, cluster } = newCluster({ machineDefaults: { access: MachineAccess.ssh({ strictHostKeyChecking: false }) } });
  variants.forEach((options, index) => cluster.addApplication(`Shop${index}`, { image: "shop:1", port: 80, ...options }));
  const inputs = variants.map((_, index) => inputOf(stack, `Cluster/Shop${index}`));

  const input = JSON.stringify(inputs.map(({ definition }) => definition));
  const limits = execFileSync(pythonPath(), ["-B", "-c", LIMITS], { cwd: PROJECT, input, encoding: "utf8" });
  expect(JSON.parse(limits)).toEqual(inputs.map(({ seconds }) => seconds));
});
