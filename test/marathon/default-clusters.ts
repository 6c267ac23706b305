import { TerraformStack } from "cdktf";
import * as mesos from "../../lib";
import { printedCode } from "../e2e/terraform/record/upgrade/printed-code";
import { newNetwork, newStack, Synthesized } from "../support/cluster";

export const OPEN = { security: mesos.ClusterSecurity.open() };
export const HARDENED = { security: mesos.ClusterSecurity.closed() };

export const LOGIN = { principal: "marathon", secret: mesos.Secret.fromParameter("/marathon") };
export const TLS = { certificate: mesos.Secret.fromParameter("/certificate"), privateKey: mesos.Secret.fromParameter("/key") };

export const PERSISTENT = { volumes: [{ containerPath: "data", persistent: { size: mesos.Size.gibibytes(1) } }] };

interface Parts {
  readonly machines?: mesos.MachineDefaultsProps;
  readonly masters?: Partial<mesos.MesosMastersProps>;
  readonly marathon?: Partial<mesos.MarathonServiceProps>;
}

/** A composed cluster that names only the given properties. Unless `machines` is set, it also names its access. */
export function composed({ machines = { access: mesos.MachineAccess.systemsManager() }, ...parts }: Parts = {}) {
  const stack = newStack();
  new mesos.MachineDefaults(stack, "Defaults", machines);
  const nodes = new mesos.NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, hostnamePrefix: "master" });
  const zooKeeper = new mesos.ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new mesos.MesosMasters(stack, "Masters", { zooKeeper, nodes, ...parts.masters });
  const marathon = new mesos.MarathonService(stack, "Marathon", { masters, ...parts.marathon });

  const add = (id: string, props: Partial<mesos.MarathonApplicationProps>) =>
    new mesos.MarathonApplication(stack, id, { marathon, id: `/${id.toLowerCase()}`, ...props });
  return { stack, masters, marathon, add };
}

/** The properties that the first plan of a stack from 0.6.0 prints, by construct. */
export function printedAtUpgrade(stack: TerraformStack): Record<string, string[]> {
  const { lifecycle } = Synthesized.of(stack).json.resource.terraform_data.mesos_constructs_record_old_defaults;
  const { precondition = [] } = (lifecycle ?? {}) as { precondition?: Array<{ error_message: string }> };
  return printedCode(precondition[0]?.error_message ?? "");
}
