import { MachineFragment } from "../../../lib/machine/machine-fragment";
import { OperatingSystem, PackageFormat } from "../../../lib/machine/operating-system";
import { MesosPackages, PackageRepository, RepositoryKey, ZooKeeperPackages } from "../../../lib/packages";
import { resolveZooKeeper } from "../../../lib/zookeeper/zookeeper-model";
import { zooKeeperRole } from "../../../lib/zookeeper/zookeeper-role";
import { KEY } from "../keys/signing-key";
import { MACHINE } from "../stacks/one-machine";

/** A company's own repository, with its key given as text or as a URL. */
export function mirror(os: OperatingSystem, key: "text" | "url"): PackageRepository {
  const signedBy = key === "text" ? RepositoryKey.fromText(KEY) : RepositoryKey.fromUrl("https://mirror.example.com/key.asc");
  return os.packageFormat === PackageFormat.APT
    ? PackageRepository.apt({ uri: "https://mirror.example.com/deb", key: signedBy })
    : PackageRepository.yum({ baseurl: "https://mirror.example.com/rpm", key: signedBy });
}

/** The Mesos packages that are available for an operating system. */
export function mesosFor(os: OperatingSystem, repository?: PackageRepository): MachineFragment {
  const packages =
    os.cgroupVersion === 2 ? MesosPackages.clusterd({ repository }) : MesosPackages.mesosphere({ version: "1.1.0", repository });
  return {
    ...packages._installOn("Stack/Mesos", os),
    services: [
      { name: "mesos-master", state: "started" },
      { name: packages.agentServiceName, state: "masked" },
    ],
  };
}

/** The first of three members of an ensemble. */
export function zooKeeperFor(os: OperatingSystem, packages = ZooKeeperPackages._default(os)): MachineFragment {
  const fqdns = ["zk-1", "zk-2", "zk-3"].map((name) => `${name}.mesos.example.internal`);
  const hostnames = ["zk-1", "zk-2", "zk-3"];
  const model = resolveZooKeeper("Stack/Zk", { hostnames, fqdns }, packages._installOn("Stack/Zk", os), {});
  return zooKeeperRole("Stack/Zk", os, model).configure(MACHINE);
}
