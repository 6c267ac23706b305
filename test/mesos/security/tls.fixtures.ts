import {
  ClusterSecurity,
  MachineCertificates,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  MesosTls,
  Secret,
  ZooKeeperEnsemble,
} from "../../../lib";
import { SynthesizedCluster, SynthesizedMachine } from "../../../lib/testing";
import { newNetwork, newStack } from "../../support/cluster";

export const authority = {
  certificate: Secret.fromParameter("/mesos/authority"),
  privateKey: Secret.fromParameter("/mesos/authority-key"),
};

interface Options {
  readonly tls?: MesosTls;
  readonly masters?: object;
  readonly agents?: object;
}

export function cluster({
  tls = MesosTls.mutual(MachineCertificates.fromAuthority(authority)),
  masters: masterProps = {},
  agents = {},
}: Options = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, tls, security: ClusterSecurity.open(), ...masterProps });
  new MesosAgentPool(stack, "Agents", { masters, packages: (masterProps as { packages?: MesosPackages }).packages, ...agents });
  return { stack, masters };
}

export function machines({ stack }: ReturnType<typeof cluster>): (name: string) => SynthesizedMachine {
  const all = SynthesizedCluster.fromStack(stack).machines;
  return (name) => all.find((machine) => machine.name.startsWith(name)) as SynthesizedMachine;
}
