import { MesosClusterProps, Secret, SynthesizedCluster } from "../../lib";
import { Synthesized } from "../support/cluster";
import { newCluster, warningIds } from "./clusters";

const PASSWORD = Secret.fromParameter("/apps/password");
const TOKEN = Secret.fromParameter("/apps/token");

interface Secrets {
  readonly application?: Record<string, Secret>;
  readonly job?: Record<string, Secret>;
}

/** The configuration of all machines, their connections, and the resources that would repeat a step after a change. */
function platformWith({ application, job }: Secrets, props: Partial<MesosClusterProps> = {}) {
  const { stack, cluster } = newCluster({ trial: true, ...props });
  cluster.addApplication("Shop", { image: "shop:1", port: 80, healthCheckPath: "/", secretEnv: application });
  cluster.addJob("Report", { image: "report:1", secretEnv: job });

  const { machines, edges } = SynthesizedCluster.fromStack(stack);
  const steps = Object.entries(Synthesized.of(stack).withTexts.resource.null_resource).filter(
    ([name]) => !/Shop|Report/.test(name),
  );
  return { edges, machines: machines.map(({ text }) => text), steps: steps.map(([name, { triggers }]) => [name, triggers]) };
}

const withoutSecrets = platformWith({});

test.each<[string, Secrets]>([
  ["an application's only secret", { application: { PASSWORD } }],
  ["a job's only secret", { job: { PASSWORD } }],
  ["several secrets", { application: { PASSWORD, TOKEN }, job: { PASSWORD, TOKEN } }],
])("adding or removing %s changes no machine", (_, secrets) => {
  expect(platformWith(secrets)).toEqual(withoutSecrets);
});

test("readyForSecrets: false shows the variables, and therefore refuses secrets", () => {
  const props = { marathon: { readyForSecrets: false }, metronome: { readyForSecrets: false } };

  expect(platformWith({}, props).machines).not.toEqual(withoutSecrets.machines);
  expect(() => platformWith({ application: { PASSWORD } }, props)).toThrow("require readyForSecrets of test/Cluster/Marathon");
  expect(() => platformWith({ job: { PASSWORD } }, props)).toThrow("require readyForSecrets of test/Cluster/Metronome");
});

test("a cluster without secrets gets no warning about them", () => {
  const { stack } = newCluster({ trial: true, marathon: { javaOpts: ["-Dlogback.configurationFile=/etc/own.xml"] } });

  expect(warningIds(stack)).toEqual(["test/Cluster/Marathon passwords-in-marathon-log"]);
});
