import type { TerraformStack } from "cdktf";
import type * as library from "../../../../lib";

/** Plain data, because an earlier release runs the program in a different process. */
export interface Edit {
  /** `default` omits `security`. */
  readonly step: "default" | "open" | "ACCEPT" | "AUTHENTICATE" | "hardened";
  readonly id: string;
  readonly cluster: string;
  readonly hasOwnTls: boolean;
  readonly hasSecondCluster: boolean;
}

/** One master on the machine of its ensemble, for today's library and for 0.6.0. */
export function program(mesos: typeof library, stack: TerraformStack, edit: Partial<Edit>): TerraformStack {
  const { ClosingStep, ClusterSecurity, MachineCertificates, MesosTls, Secret } = mesos;
  const { step = "default", id = "Masters", cluster = "prod" } = edit;
  const parameters = "/mesos/prod";
  const security = {
    default: () => undefined,
    open: () => ClusterSecurity.open(),
    ACCEPT: () => ClusterSecurity.closed({ parameters, step: ClosingStep.ACCEPT }),
    AUTHENTICATE: () => ClusterSecurity.closed({ parameters, step: ClosingStep.AUTHENTICATE, openFrameworks: [] }),
    hardened: () => ClusterSecurity.closed({ parameters }),
  }[step]();
  const authority = { certificate: Secret.fromParameter("/own/authority"), privateKey: Secret.fromParameter("/own/key") };
  const own = {
    tls: MesosTls.mutual(MachineCertificates.fromAuthority(authority)),
    zkAuthentication: { username: "mesos", password: Secret.fromParameter("/own/zookeeper") },
  };

  const network = new mesos.ClusterNetwork(stack, "Network", {
    cidrBlock: "10.20.0.0/16",
    availabilityZones: ["eu-west-1a"],
    domainName: "mesos.example.internal",
  });
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network, size: 1, access: mesos.MachineAccess.systemsManager() });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  new mesos.MesosMasters(stack, id, { nodes, zooKeeper, cluster, security, ...(edit.hasOwnTls === true && own) });

  if (edit.hasSecondCluster === true) {
    const second = new mesos.ZooKeeperEnsemble(stack, "SecondZooKeeper", { network, size: 1 });
    new mesos.MesosMasters(stack, "Second", { zooKeeper: second, nodes: second.nodes });
  }
  return stack;
}
