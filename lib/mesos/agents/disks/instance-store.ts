import { Construct } from "constructs";
import { checkLater } from "../../../core/check-later";
import { ConfigurationError, ErrorDetails } from "../../../core/errors";
import { WITHOUT_INSTANCE_STORE } from "../../../machine/instance-type";
import { INodes } from "../../../nodes/nodes";
import { escapeTemplate } from "../../../terraform/template-text";
import type { IMesosAgentPool } from "../../cluster";
import type { MesosAgentModel } from "../mesos-agent-model";
import type { MesosAgentPoolProps } from "../mesos-agent-pool-props";
import { DOCKER_SERVICES, INSTANCE_STORE, instanceStoreRole, LOCAL_WORK_DIR } from "./instance-store-role";

/** Constraints select or avoid the agents by this attribute. */
export const STORE_ATTRIBUTE = "instance_store";

/** Properties that cannot work with `instanceStore`, with the reason and the fix. */
const CONFLICTS: ReadonlyArray<readonly [keyof MesosAgentPoolProps, string, string]> = [
  ["workDirVolume", "the local disks replace that volume", "remove one of them"],
  ["workDir", `the work directory is ${LOCAL_WORK_DIR}`, "remove workDir"],
  ["mountDisks", "a stop erases the agent's record of its persistent volumes", "use a separate pool for persistent data"],
];

/** Checks `instanceStore`, and returns the properties that follow from it. */
export function instanceStoreSettings(path: string, nodes: INodes, props: MesosAgentPoolProps): Partial<MesosAgentPoolProps> {
  const { instanceStore = false, attributes, capacity } = props;
  if (!instanceStore) {
    return {};
  }
  const { aws } = nodes._machines;
  if (aws === undefined) {
    throw new ConfigurationError(path, {
      what: "instanceStore is not available for existing hosts, whose disks the library never formats",
      fix: "mount the disks yourself, and set workDir",
    });
  }
  for (const [name, reason, fix] of CONFLICTS) {
    if (props[name] !== undefined) {
      throw new ConfigurationError(path, { what: `${name} cannot be combined with instanceStore, because ${reason}`, fix });
    }
  }
  const lacking = (capacity?._instanceTypes ?? [aws.spec.instanceType]).filter((type) => WITHOUT_INSTANCE_STORE.test(type));
  if (lacking.length > 0) {
    const ownType = capacity === undefined ? "instanceType" : "instanceTypes of capacity";
    throw new ConfigurationError(path, {
      what: `${props.nodes === undefined ? ownType : `instanceType of ${nodes.node.path}`} must have local NVMe disks for instanceStore`,
      got: lacking.join(" and "),
      fix: "use a family such as m6id, c6id, m7gd, or i4i, or remove instanceStore",
    });
  }
  if ((attributes?.[STORE_ATTRIBUTE] ?? "true") !== "true") {
    throw new ConfigurationError(path, {
      what: `attributes.${STORE_ATTRIBUTE} must be "true" with instanceStore`,
      got: attributes?.[STORE_ATTRIBUTE],
      fix: "remove it, because the pool sets it",
    });
  }
  return { workDir: LOCAL_WORK_DIR, attributes: { ...attributes, [STORE_ATTRIBUTE]: "true" } };
}

/** Makes the machines of a pool mount their local disks. */
export function addInstanceStore(pool: Construct, nodes: INodes, { packages, containerizers }: MesosAgentModel): void {
  const { path } = pool.node;
  const hasDocker = containerizers.includes("docker");
  nodes._machines.add({ role: instanceStoreRole(path, packages.agentServiceName, hasDocker) });
  refuseOldInstances(path, nodes);
  const directories = [INSTANCE_STORE, ...(hasDocker ? DOCKER_SERVICES.map((service) => `/var/lib/${service}`) : [])];
  checkLater(pool, () => ({ errors: [overlappingVolume(nodes, directories)] }));
}

/** Whether a stop of a machine erases the work directory of its agent. */
export function hasInstanceStore({ _offer }: IMesosAgentPool): boolean {
  return _offer?.hasInstanceStore === true;
}

/** Instances keep their type until they are replaced. Without this check, an update would stop their agents before it finds no disks. */
function refuseOldInstances(path: string, { _machines: { aws } }: INodes): void {
  const refusal = {
    condition: `\${length(regexall(${JSON.stringify(WITHOUT_INSTANCE_STORE.source)}, self.instance_type)) == 0}`,
    errorMessage:
      `[${escapeTemplate(path)}] instanceStore needs local NVMe disks, but an instance has the type \${self.instance_type}; ` +
      "deploy an instanceType that has them, replace the machines, and then set instanceStore",
  };
  for (const { resource } of aws?.machines ?? []) {
    resource.lifecycle = { ...resource.lifecycle, postcondition: [...(resource.lifecycle?.postcondition ?? []), refusal] };
  }
}

/** One of the two mounts would hide the other. */
function overlappingVolume(nodes: INodes, directories: readonly string[]): ErrorDetails | undefined {
  const contains = (outer: string, inner: string) => `${inner}/`.startsWith(`${outer}/`);
  const volume = nodes._machines.builders
    .flatMap(({ original }) => original.volumes)
    .find(({ mountPoint }) => directories.some((each) => contains(each, mountPoint) || contains(mountPoint, each)));
  return (
    volume && {
      what: `data volumes must not overlap ${directories.join(", ")}, where instanceStore mounts the local disks`,
      got: volume.mountPoint,
      fix: "remove the volume, or mount it elsewhere",
    }
  );
}
