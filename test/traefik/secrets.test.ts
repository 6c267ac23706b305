import { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  MachineAccess,
  MarathonApplication,
  MarathonService,
  MesosMasters,
  MetronomeService,
  NodeGroup,
  Secret,
  SynthesizedCluster,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../lib";
import { archive, LIBRARY } from "../marathon/marathons";
import { archive as metronomeArchive } from "../metronome/metronomes";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { steps } from "../support/steps/steps";

const access = MachineAccess.ssh({ strictHostKeyChecking: false });
const allowedSecrets = { parameterPaths: ["/apps"] };
const CLOSED = { security: ClusterSecurity.closed({ parameters: "/mesos" }) };

function cluster(props: object = {}, mastersProps: object = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network, size: 1 });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, size: 1, security: ClusterSecurity.open(), ...mastersProps });
  const software = { packages: archive(), nativeJavaLibrary: LIBRARY };
  const marathon = new MarathonService(stack, "Marathon", { masters, size: 1, access, ...software, ...props });
  const secretEnv = { PASSWORD: Secret.fromParameter("/apps/password") };
  return {
    stack,
    network,
    masters,
    marathon,
    traefik: (more: object = { size: 1, access }) =>
      new TraefikDiscovery(stack, "Traefik", { marathon, domain: "apps", ...more }),
    application: () => new MarathonApplication(stack, "App", { marathon, id: "/web", cmd: "run", secretEnv }),
  };
}

function view(stack: TerraformStack) {
  const synthesized = SynthesizedCluster.fromStack(stack);
  const [traefik, marathon] = ["traefik-1", "marathon-1"].map((name) => synthesized.machine(name));
  return { edges: synthesized.edges.filter((edge) => /^Traefik\S* -> Marathon/.test(edge)), traefik, marathon };
}

describe.each([
  ["an open cluster", {}, "http"],
  ["a hardened cluster", CLOSED, "https"],
])("with secrets in %s", (_, security, scheme) => {
  test("Traefik reaches only the filtering proxy, whether it is created before or after the applications", () => {
    const [first, last] = [cluster({}, security), cluster({}, security)];
    first.traefik();
    first.application();
    last.application();
    last.traefik();
    const { edges, traefik, marathon } = view(first.stack);
    expect(edges).toEqual([expect.stringContaining("8444")]);
    expect(traefik.text).toContain(`${scheme}://marathon-1.mesos.example.internal:8444`);
    expect(marathon.text).toContain("ExecStart=/usr/bin/python3 /etc/marathon-read-only/proxy.py");
    expect(marathon.packages).not.toContain("nginx");
    const other = view(last.stack);
    expect([other.edges, other.traefik.text, other.marathon.text]).toEqual([edges, traefik.text, marathon.text]);
    for (const { stack } of [first, last]) {
      expect(steps(stack)["App/Deployment/values"].before).toContainEqual(expect.stringMatching(/^Traefik\//));
    }
  });
});

test("allowedSecrets installs the proxy before any application exists, and only for Traefik", () => {
  const { stack, traefik } = cluster({ allowedSecrets, readOnlyPort: 8500 });
  expect(SynthesizedCluster.fromStack(stack).machine("marathon-1").services).not.toHaveProperty("marathon-read-only");
  traefik();
  expect(view(stack).edges).toEqual([expect.stringContaining("8500")]);
});

test("Traefik does not get Marathon's password", () => {
  const login = { user: "admin", password: Secret.fromParameter("/marathon/admin") };
  const { stack, traefik, application } = cluster({ httpCredentials: login });
  traefik({ size: 1, basicAuth: login });
  application();
  expect(JSON.stringify(Synthesized.of(stack).resources("aws_iam_role_policy")["Traefik/Nodes/secrets"] ?? {})).not.toContain(
    "marathon/admin",
  );
  expect(view(stack).traefik.text).not.toContain("/marathon/admin");
});

test.each<[string, object, (marathon: MarathonService) => object]>([
  ["machines", {}, ({ nodes }) => ({ nodes })],
  ["role", { instanceProfileName: "shared" }, () => ({ instanceProfileName: "shared" })],
  ["security group", { securityGroupId: "sg-1" }, () => ({ securityGroupId: "sg-1" })],
])("rejects a Traefik with Marathon's %s only if there are secrets", (_, props, traefikProps) => {
  const { stack, marathon, traefik, application } = cluster(props);
  traefik(traefikProps(marathon));
  stack.runAllValidations();
  application();
  expect(() => stack.runAllValidations()).toThrow("Traefik could read the secrets of test/Marathon");
});

test("rejects a Traefik on the machines of a Metronome with secrets", () => {
  const { stack, network, masters, traefik } = cluster();
  const nodes = new NodeGroup(stack, "Shared", { network, size: 1 });
  const software = { archive: metronomeArchive(), nativeJavaLibrary: LIBRARY };
  new MetronomeService(stack, "Metronome", { masters, nodes, allowedSecrets, ...software });
  traefik({ nodes });
  expect(() => stack.runAllValidations()).toThrow("Traefik could read the secrets of test/Metronome");
});

test("warns about a Traefik on the masters' machines", () => {
  const { stack, masters, traefik } = cluster({ allowedSecrets });
  traefik({ nodes: masters.nodes });
  stack.runAllValidations();
  expect(warnings(stack)).toContainEqual(expect.stringContaining("from ZooKeeper or Mesos"));
});
