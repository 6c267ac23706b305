import {
  ClusterSecurity,
  MachineAccess,
  MachineDefaults,
  MachineOptions,
  MarathonService,
  MesosMasters,
  MetronomeService,
  NodeGroup,
  SynthesizedCluster,
  TraefikDiscovery,
  ZooKeeperEnsemble,
} from "../../../lib";
import { newAuthority } from "../../support/certificate";
import { newNetwork, newStack, Synthesized, warnings } from "../../support/cluster";

const WRITE_SECRETS = "/usr/local/sbin/write-secrets";

/** The masters of the README's platform. Each CA certificate adds to their user data. */
function platform(certificates: number, options: MachineOptions = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const caCertificates = Array.from({ length: certificates }, () => newAuthority().certificate);
  new MachineDefaults(stack, "Defaults", { access: MachineAccess.systemsManager(), ...(certificates > 0 && { caCertificates }) });
  const nodes = new NodeGroup(stack, "Nodes", { network, instanceType: "m6i.xlarge", ...options });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", {
    nodes,
    zooKeeper,
    security: ClusterSecurity.closed({ parameters: "/p" }),
  });
  const marathon = new MarathonService(stack, "Marathon", { masters });
  new MetronomeService(stack, "Metronome", { masters });
  new TraefikDiscovery(stack, "Traefik", { marathon, domain: "marathon" });
  const synthesized = Synthesized.of(stack);
  return {
    stack,
    synthesized,
    userData: String(synthesized.resource("aws_instance", "Nodes/nodes-1/instance").user_data_base64),
    hasBucket: Object.keys(synthesized.resources("aws_s3_bucket")).length > 0,
    lacksRetries: warnings(stack).some((warning) => warning.includes("no room for retries")),
  };
}

const OWN_ROLE = { instanceProfileName: "own" };

/** The fewest certificates that fill the user data. */
const FULL = [1, 2, 3, 4, 5].find((count) => platform(count, OWN_ROLE).lacksRetries) as number;

test("the README's platform needs no bucket", () => {
  expect(platform(0)).toMatchObject({ hasBucket: false, lacksRetries: false });
});

test("programs move to S3 before a machine loses its retries, and settings stay", () => {
  const { stack, synthesized, userData, ...rest } = platform(FULL);
  expect(rest).toEqual({ hasBucket: true, lacksRetries: false });
  expect([WRITE_SECRETS, "/etc/mesos-master/acls"].map((path) => userData.includes(`path: ${path}`))).toEqual([false, true]);
  expect(JSON.stringify(synthesized.resources("aws_iam_role_policy"))).toMatch(/s3:GetObject[^}]*\}:s3:::\$\{[^}]+\}\/files/);
  expect(SynthesizedCluster.fromStack(stack).machine("nodes-2").file(WRITE_SECRETS)).toMatchObject({ mode: "0755" });
});

test("machines with the user's own role need no new permission while they fit without retries", () => {
  expect(platform(FULL, OWN_ROLE)).toMatchObject({ hasBucket: false, lacksRetries: true });
  expect(platform(FULL + 3, OWN_ROLE).hasBucket).toBe(true);
});
