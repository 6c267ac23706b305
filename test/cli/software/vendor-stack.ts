import { createHash } from "crypto";
import { TerraformStack } from "cdktf";
import {
  AgentScaling,
  DefaultSetting,
  MachineImage,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  RepositoryKey,
} from "../../../lib";
import { Download, MachineFragment, Package } from "../../../lib/machine/machine-fragment";
import { AutoScalingNodes } from "../../../lib/nodes/auto-scaling/auto-scaling-nodes";
import { newNetwork } from "../../support/cluster";

export const HOST = "vendor.example.com";
export const APT = { uri: `https://${HOST}/apt`, suite: "noble" };
export const YUM = `https://${HOST}/yum/x86_64`;
export const KEY_URL = `https://${HOST}/vendor.key`;

export const sha256 = (content: string | Buffer | undefined) =>
  createHash("sha256")
    .update(content ?? "")
    .digest("hex");

const pinned = (fingerprint: string) => RepositoryKey.fromUrl(KEY_URL, { fingerprints: [fingerprint] });

export function fromApt(fingerprint: string, ...packages: Package[]): MachineFragment {
  return PackageRepository.apt({ ...APT, key: pinned(fingerprint) })._installOn("Role", OperatingSystem.UBUNTU_24_04, packages);
}

/** @param required further names that yum sees in the repository */
export function fromYum(fingerprint: string, wanted: Package, ...required: string[]): MachineFragment {
  const repository = PackageRepository.yum({ baseurl: `https://${HOST}/yum/$basearch`, key: pinned(fingerprint) });
  return repository._installOn(
    "Role",
    OperatingSystem.CENTOS_7,
    [wanted],
    required.map((name) => ({ name })),
  );
}

export function download(url: string, content: string): Download {
  return { url, sha256: sha256(content), path: `/opt/${sha256(url)}`, kind: "file" };
}

/** One machine with these fragments. It runs CentOS if one of them needs yum. */
export function addMachine(stack: TerraformStack, ...fragments: MachineFragment[]): NodeGroup {
  const usesYum = fragments.some(({ repositories }) => repositories?.[0]?.kind === "yum");
  const system = usesYum
    ? { operatingSystem: OperatingSystem.CENTOS_7, image: MachineImage.ami("ami-1"), ignoreDefaults: [DefaultSetting.ACCESS] }
    : {};
  const nodes = new NodeGroup(stack, "Nodes", { network: newNetwork(stack), size: 1, ...system });
  fragments.forEach((fragment, index) => nodes._machines.add({ role: { name: `Role${index}`, configure: () => fragment } }));
  return nodes;
}

/** An Auto Scaling group whose machines have this fragment. */
export function addScalingMachines(stack: TerraformStack, fragment: MachineFragment): void {
  const props = { network: newNetwork(stack), hostnamePrefix: "workers", scaling: AgentScaling.between(1, 9), drainSeconds: 60 };
  new AutoScalingNodes(stack, "Workers", props)._machines.add({ role: { name: "Role", configure: () => fragment } });
}
