import { MachineImage, MarathonPod, MesosPackages } from "../../../lib";
import { CENTOS } from "../../mesos/containers/agents";
import { cluster, findings } from "../../mesos/scaling/clusters";
import { archive } from "../marathons";

const MAIN = { name: "main", exec: { command: { shell: "sleep infinity" } }, resources: { cpus: 0.1, mem: 32 } };
const CHECKED = { containers: [MAIN, { ...MAIN, name: "checked", healthCheck: { exec: { command: { shell: "true" } } } }] };

function podFindings(pod: object, pools: Record<string, object> = { Agents: {} }, version?: string): string[] {
  const { stack, pool, addMarathon } = cluster();
  const marathon = addMarathon({ packages: archive(version) });
  new MarathonPod(stack, "Pod", { marathon, definition: { id: "/pod", containers: [MAIN], ...pod } });
  Object.entries(pools).forEach(([id, props]) => pool(id, props));
  return findings(stack, "Pod");
}

test.each([
  ["healthCheck.exec of the pod /pod never runs", CHECKED, undefined],
  ["the pod /pod cannot start with legacySharedCgroups", { legacySharedCgroups: true }, undefined],
  ["the pod /pod cannot start with Marathon 1.8.222", {}, "1.8.222"],
])("%s on default agents", (what, pod, version) => {
  expect(podFindings(pod, undefined, version)).toEqual([
    expect.stringMatching(`^error: .*${what} in test/Agents, because clusterd 0.9.0 kills containers that share a cgroup`),
  ]);
});

test.each([
  ["a custom image", { Agents: { image: MachineImage.ami("ami-0123456789abcdef0") } }],
  ["a later release", { Agents: { packages: MesosPackages.clusterd({ version: "1.11.0-0.10.0" }) } }],
  ["a second pool that can run the pod", { Agents: {}, Old: CENTOS }],
])("only warns with %s", (_, pools) => {
  expect(podFindings(CHECKED, pools)).toEqual([expect.stringMatching(/^warning: .* never runs in test\/Agents, because/)]);
});

test("accepts pods that share no cgroup, and agents that allow it", () => {
  const onOld = { scheduling: { placement: { constraints: [{ fieldName: "age", operator: "LIKE", value: "old" }] } } };
  expect(podFindings({ legacySharedCgroups: false })).toEqual([]);
  expect(podFindings({ ...CHECKED, ...onOld }, { Agents: {}, Old: { ...CENTOS, attributes: { age: "old" } } })).toEqual([]);
  expect(podFindings(CHECKED, { Agents: { flags: { isolation: ["cgroups/cpu", "posix/mem"] } } })).toEqual([]);
});
