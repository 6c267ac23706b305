import {
  ClusterSecurity,
  DefaultSetting,
  JenkinsMesos,
  JenkinsPackages,
  JenkinsTls,
  MachineImage,
  MesosMasters,
  MesosPackages,
  OperatingSystem,
  Secret,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../lib";
import { withMasters } from "../mesos/clusters";
import { newNetwork, newStack } from "../support/cluster";

export const SHA256 = "0123456789abcdef".repeat(4);

export const ADMINISTRATOR = { password: Secret.fromParameter("/jenkins/admin") };

export const OWN_TLS = JenkinsTls.fromCertificate({
  certificate: Secret.fromParameter("/jenkins/certificate"),
  privateKey: Secret.fromParameter("/jenkins/key"),
});

export const plugin = (name: string, version: string) => ({ name, version, sha256: SHA256 });

/** An administrator, which an open cluster requires, and a template with its own defaults. */
export const LEAST = { administrator: ADMINISTRATOR, agentTemplates: [{ label: "mesos" }] };

/** A cluster with the current Jenkins and plugin 2.0, on a dedicated machine with the current operating system. */
export function withJenkins(props: object = {}, ofMasters: object = {}) {
  const cluster = withMasters(ofMasters);
  const { stack, masters } = cluster;
  return { ...cluster, jenkins: new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, ...props }) };
}

export function withClosedJenkins(props: object = {}) {
  const stack = newStack();
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network: newNetwork(stack) });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.closed({ parameters: "/c" }) });
  return { stack, jenkins: new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, ...props }) };
}

/** A cluster with the Jenkins of the book: 2.32.1 on Ubuntu 16.04, with an old plugin that uses libprocess. */
export function withOldJenkins(version: string, props: object = {}) {
  const stack = newStack();
  const network = newNetwork(stack);
  const os = {
    operatingSystem: OperatingSystem.UBUNTU_16_04,
    image: MachineImage.ami("ami-1"),
    ignoreDefaults: [DefaultSetting.ACCESS],
  };
  const packages = MesosPackages.mesosphere({ version: "1.1.0" });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { network, ...os });
  const masters = new MesosMasters(stack, "Masters", { zooKeeper, packages, security: ClusterSecurity.open(), ...os });
  const jenkins = new JenkinsMesos(stack, "Jenkins", {
    masters,
    ...os,
    packages: JenkinsPackages.stable({ version: "2.32.1" }),
    plugins: [plugin("mesos", version), plugin("credentials", "2.1.18"), plugin("metrics", "3.1.2.6")],
    ...LEAST,
    ...props,
  });
  return { stack, network, masters, os, packages, jenkins };
}

/** The synthesized machine of Jenkins. */
export function machineOf({ stack }: { readonly stack: Parameters<typeof SynthesizedCluster.fromStack>[0] }) {
  return SynthesizedCluster.fromStack(stack).machine("jenkins-1");
}
