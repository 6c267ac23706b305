import {
  ClusterSecurity,
  DefaultSetting,
  JavaRuntime,
  MarathonPackages,
  MarathonService,
  MesosAgentPool,
  MesosMasters,
  MesosPackages,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  RepositoryKey,
  ZooKeeperEnsemble,
  MachineImage,
} from "../../lib";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib/testing";
import { newNetwork, newStack } from "../support/cluster";
import { sourcedByBash } from "../support/formats/environment-file";

export const SHA256 = "5".repeat(64);

/** An archive with a version of Marathon. */
export function archive(version = "1.11.24"): MarathonPackages {
  return MarathonPackages.archive({ version, url: `https://files.example.com/marathon-${version}.tgz`, sha256: SHA256 });
}

/** Mesos' library with Java bindings, which clusterd's packages lack. */
export const LIBRARY = NativeJavaLibrary.archive({
  url: "https://files.example.com/libmesos-bundle-1.11.0.tar.gz",
  sha256: SHA256,
});

const repository = PackageRepository.apt({
  uri: "https://mirror.example.com/mesos/ubuntu",
  key: RepositoryKey.fromUrl("https://mirror.example.com/mesos/key.asc"),
});

/** Mesosphere's package of a version of Marathon. */
export function mesosphere(version = "1.4.13"): MarathonPackages {
  return MarathonPackages.mesosphere({ version, repository });
}

const ignoreDefaults = [DefaultSetting.ACCESS, DefaultSetting.BACKUP];

/** A machine with ZooKeeper and a master of an open cluster, without access and backups. */
export function smallCluster(os = OperatingSystem.UBUNTU_24_04, options: object = {}) {
  const stack = newStack();
  const network = newNetwork(stack, { availabilityZones: ["eu-west-1a"] });
  const old = os === OperatingSystem.UBUNTU_16_04;
  const packages = old ? MesosPackages.mesosphere({ version: "1.5.0", repository }) : MesosPackages.clusterd();
  const machines = { operatingSystem: os, image: MachineImage.ami("ami-1"), ignoreDefaults };
  const nodes = new NodeGroup(stack, "Nodes", { network, size: 1, hostnamePrefix: "master", ...machines, ...options });
  const zooKeeper = new ZooKeeperEnsemble(stack, "ZooKeeper", { nodes });
  const masters = new MesosMasters(stack, "Masters", { nodes, zooKeeper, packages, security: ClusterSecurity.open() });
  const pool = (id = "Agents", props = {}) =>
    new MesosAgentPool(stack, id, { masters, packages, zoneAware: false, ...machines, ...props });
  return { stack, network, nodes, zooKeeper, masters, machines, pool, ...(old ? {} : { nativeJavaLibrary: LIBRARY }) };
}

/** A small cluster with Marathon on the master's machine. */
export function withMarathon(props: object = {}, os?: OperatingSystem, options?: object) {
  const cluster = smallCluster(os, options);
  const java = os === OperatingSystem.DEBIAN_12 ? JavaRuntime.distribution(17) : undefined;
  const marathon = new MarathonService(cluster.stack, "Marathon", {
    masters: cluster.masters,
    packages: archive(),
    java,
    nativeJavaLibrary: cluster.nativeJavaLibrary,
    ...props,
  });
  return { ...cluster, marathon };
}

/** The synthesized cluster. */
export const cluster = ({ stack }: ReturnType<typeof smallCluster>) => SynthesizedCluster.fromStack(stack);

/** The synthesized machine of a Marathon. */
export const machine = (props: object = {}, os?: OperatingSystem): SynthesizedMachine =>
  cluster(withMarathon(props, os)).machine("master-1");

/** The variables in a file after Terraform has resolved its references. */
export const variablesOf = (file: string) =>
  sourcedByBash(file.replaceAll("${Nodes/master-1/interface.private_ip}", "10.20.0.5").replace(/\$\{(each\.[\w.]+)\}/g, "$1"));

/** The options in a file. */
export const options = (file: string) =>
  Object.fromEntries(Object.entries(variablesOf(file)).filter(([name]) => name.startsWith("MARATHON_")));
