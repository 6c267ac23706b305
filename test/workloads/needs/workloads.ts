import { TerraformResource, TerraformStack } from "cdktf";
import { Construct } from "constructs";
import {
  DockerEngine,
  IMesosMasters,
  MachineImage,
  MesosAgentPool,
  MesosAgentPoolProps,
  MesosMasters,
  MesosMastersAttributes,
  MesosPackages,
  OperatingSystem,
  ZooKeeperEnsemble,
} from "../../../lib";
import { FrameworkApi } from "../../../lib/workloads/framework-api";
import { provideNeeds } from "../../../lib/workloads/needs/provide-needs";
import { TaskNeeds, TaskNeedsProps } from "../../../lib/workloads/needs/task-needs";
import { AgentRequirements } from "../../../lib/workloads/placement/matching-agents";
import { newNetwork, newStack } from "../../support/cluster";

export const OLD_SYSTEM = {
  operatingSystem: OperatingSystem.CENTOS_7,
  packages: MesosPackages.mesosphere({ version: "1.9.0" }),
  image: MachineImage.ami("ami-0123456789abcdef0"),
};

export interface WorkloadProps extends Partial<Pick<TaskNeedsProps, "kind" | "id" | "dockerTask" | "definition">> {
  readonly api?: Partial<FrameworkApi>;
  readonly requirements?: Partial<AgentRequirements>;
}

/** Adds pools and workloads to masters. The workloads have no framework and an empty step, which would take most of a test's time. */
export function workloadsOn(masters: IMesosMasters) {
  const stack = TerraformStack.of(masters);
  const framework = Object.assign(new Construct(stack, "Framework"), { masters });

  return {
    stack,
    masters,
    addPool(id: string, props: Partial<MesosAgentPoolProps> = {}, scope: Construct = stack) {
      return new MesosAgentPool(scope, id, { masters, size: 1, docker: DockerEngine.distribution(), ...props });
    },
    importPool(id: string, scope: Construct = stack) {
      return MesosAgentPool.fromMesosAgentPoolAttributes(scope, id, { masters, securityGroupId: "sg-0123456789abcdef0" });
    },
    /** By default, an application of the Docker engine in a bridge network. */
    addWorkload(id: string, props: WorkloadProps = {}, parent: Construct = stack): TaskNeeds {
      const scope = new Construct(parent, id);
      return provideNeeds({
        scope,
        framework,
        kind: "application",
        id: "/shop",
        dockerTask: { hasOwnNetwork: true },
        definition: { container: { docker: { image: "shop:1" } } },
        step: new TerraformResource(scope, "step", { terraformResourceType: "terraform_data" }),
        ...props,
        api: { frameworkName: "marathon", ...props.api } as FrameworkApi,
        requirements: { subject: "the application /shop", resources: {}, ...props.requirements },
      });
    },
  };
}

/** A cluster whose masters are imported, so that only its pools have machines. */
export function importedCluster(attributes: Partial<MesosMastersAttributes> = {}, stack = newStack()) {
  const securityGroupId = "sg-0fedcba9876543210";
  const zooKeeper = ZooKeeperEnsemble.fromZooKeeperEnsembleAttributes(stack, "ZooKeeper", {
    hosts: ["10.9.0.1:2181"],
    securityGroupId,
  });
  const network = newNetwork(stack);
  return workloadsOn(
    MesosMasters.fromMesosMastersAttributes(stack, "Masters", { zooKeeper, network, securityGroupId, ...attributes }),
  );
}

/** The messages that synthesis prints for one construct. A warning ends with its ID. */
export function messagesOf({ node }: Construct) {
  const errors = node.validate();
  return { errors, warnings: node.metadata.filter(({ type }) => type === "@cdktf/warn").map(({ data }) => String(data)) };
}
