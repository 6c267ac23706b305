import { TerraformStack } from "cdktf";
import {
  ClusterMove,
  ClusterNetworkProps,
  ClusterSecurity,
  IClusterNetwork,
  Launcher,
  MachineAccess,
  MachineCertificates,
  MarathonApplication,
  MarathonPod,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosMastersProps,
  MesosPackages,
  MesosTls,
  MetronomeService,
  NodeGroup,
  OperatingSystem,
  Secret,
  TraefikDiscovery,
  ZooKeeperEnsemble,
  ZooKeeperEnsembleProps,
} from "../../../lib";
import { newNetwork, newStack } from "../../support/cluster";
import { newHosts } from "../../support/stacks/hosts";

const CHOICE = "security: ClusterSecurity.open()";

interface Program {
  readonly network?: Partial<ClusterNetworkProps>;
  readonly zooKeeper?: (stack: TerraformStack) => Partial<ZooKeeperEnsembleProps>;
  readonly masters?: Partial<MesosMastersProps>;
  readonly add?: (stack: TerraformStack, masters: MesosMasters) => unknown;
}

function synthesize(program: Program, security?: ClusterSecurity): void {
  const stack = newStack();
  const given = program.zooKeeper?.(stack);
  const machines = given?.nodes === undefined ? { network: newNetwork(stack, program.network) } : {};
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { ...machines, ...given });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, nodes: zooKeeper.nodes, security, ...program.masters });
  program.add?.(stack, masters);
  stack.runAllValidations();
}

function errorOf(program: Program): string {
  try {
    synthesize(program);
  } catch (error) {
    return (error as Error).message;
  }
  throw new Error("the program synthesizes");
}

const secret = Secret.fromParameter("/own/secret");
const login = { principal: "own", secret };
const download = { url: "https://files.example.com/mesos.tgz", sha256: "a".repeat(64) };
const oldMesos = MesosPackages.archive({ version: "1.1.0", ...download });
const withoutTls = MesosPackages.archive({ version: "1.11.0", ...download, clusterdRelease: "0.9.0", tls: false });

function marathonOn(stack: TerraformStack, masters: MesosMasters, props: object = {}): MarathonService {
  new MesosAgentPool(stack, "Agents", { masters });
  return new MarathonService(stack, "Marathon", { masters, ...props });
}

const pool = (props: object): Program => ({
  add: (stack, masters) => new MesosAgentPool(stack, "Agents", { masters, ...props }),
});

const CASES: Record<string, Program> = {
  "existing hosts": { zooKeeper: (stack) => ({ nodes: newHosts(stack, [1, 2, 3]) }) },
  "a domain with one label": { network: { domainName: "internal" } },
  "an old system": pool({
    operatingSystem: OperatingSystem.UBUNTU_16_04,
    packages: oldMesos,
    access: MachineAccess.ssh({ strictHostKeyChecking: false }),
  }),
  "agents on the masters' machines": {
    add: (stack, masters) => new MesosAgentPool(stack, "A", { masters, nodes: masters.nodes }),
  },
  "masters with an old Mesos": { masters: { packages: oldMesos } },
  "agents with an old Mesos": pool({ packages: oldMesos, flags: { launcher: Launcher.POSIX } }),
  "masters without TLS in their build": { masters: { packages: withoutTls } },
  "agents without TLS in their build": pool({ packages: withoutTls }),
  "the user's tls": {
    masters: { tls: MesosTls.mutual(MachineCertificates.fromAuthority({ certificate: secret, privateKey: secret })) },
  },
  "frameworks without authentication": { masters: { authentication: { frameworks: false, operator: login } } },
  "a flag that hardening sets": { masters: { flags: { authenticateAgents: false } } },
  "tasks as the agent's user": pool({ flags: { switchUser: false } }),
  "a ZooKeeper that skips its ACLs": { zooKeeper: () => ({ extraConfig: { skipACL: "yes" } }) },
  "Marathon's HTTP port": { add: (stack, masters) => marathonOn(stack, masters, { httpPort: 8081 }) },
  "an application as root": {
    add: (stack, masters) =>
      new MarathonApplication(stack, "Web", { marathon: marathonOn(stack, masters), id: "/web", cmd: "exec web", user: "root" }),
  },
  "a pod": {
    add: (stack, masters) =>
      new MarathonPod(stack, "Pod", {
        marathon: marathonOn(stack, masters),
        definition: {
          id: "/pod",
          containers: [{ name: "main", resources: { cpus: 0.1, mem: 32 }, exec: { command: { shell: "exec web" } } }],
        },
      }),
  },
  "Traefik beside Metronome": {
    add: (stack, masters) => {
      const marathon = marathonOn(stack, masters);
      const nodes = new NodeGroup(stack, "Edge", { network: masters.network as IClusterNetwork, size: 1 });
      new MetronomeService(stack, "Metronome", { masters, nodes });
      new TraefikDiscovery(stack, "Traefik", { marathon, nodes });
    },
  },
  "a move from existing hosts": {
    add: (stack, masters) => {
      const access = MachineAccess.ssh({ hostCertificateAuthority: "ssh-ed25519 AAAA" });
      const hosts = [{ hostname: "old-1", address: "10.10.0.1" }];
      const from = [{ operatingSystem: OperatingSystem.UBUNTU_24_04, domainName: "example.internal", hosts, access }];
      new ClusterMove(stack, "Move", { masters, from });
    },
  },
};

test.each(Object.entries(CASES))("the error for %s prints the choice once, and that choice works", (_, program) => {
  const lines = errorOf(program).split("\n");
  expect(new Set(lines.filter((line) => line.includes("[test/")).map((line) => line.split(CHOICE).length - 1))).toEqual(
    new Set([1]),
  );
  synthesize(program, ClusterSecurity.open());
});

test.each<[string, Program]>([
  ["masters", { masters: { zkPath: "no-slash" } }],
  ["agents", pool({ logDir: "relative" })],
  ["Marathon", { add: (stack, masters) => marathonOn(stack, masters, { zkPath: "no-slash" }) }],
])("a mistake in %s that an open cluster has too does not advise the choice", (_, program) => {
  expect(errorOf(program)).not.toContain(CHOICE);
});
