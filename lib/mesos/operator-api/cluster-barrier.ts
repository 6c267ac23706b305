import { Construct } from "constructs";
import { TerraformResource, TerraformStack } from "../../core/terraform";
import { watchBarrier } from "../../migrations/stack-age";
import { ComponentSecurityGroup } from "../../network/security-groups/component-security-group";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { ManagementHost } from "../../remote/management-host";
import { addDependency } from "../../terraform/dependencies";
import type { IMesosMasters } from "../cluster";
import { PoolSize } from "./pool-size";

/**
 * Makes the steps on a host wait for the parts of a cluster that are in their stack: machines, rolling updates, and security group rules. A destroy
 * has the opposite order, so it removes applications and settings while the cluster still works.
 */
export function behindBarrier(scope: Construct, host: ManagementHost, masters: IMesosMasters): ManagementHost {
  return { ...host, dependsOn: [new ClusterBarrier(scope, host, masters)] };
}

/** Steps depend on this one resource instead of on all parts. It never changes, so it never runs a step again. */
class ClusterBarrier extends TerraformResource {
  public constructor(
    scope: Construct,
    private readonly host: ManagementHost,
    private readonly masters: IMesosMasters,
  ) {
    super(scope, "cluster", { terraformResourceType: "terraform_data" });
    watchBarrier(this);
  }

  /** Programs can add pools, steps, and rules until synthesis. */
  public override toTerraform(): object {
    const { masters } = this;
    // Terraform removes applications before the drain of removed agents waits for them.
    const removal = masters._facts?.agentRemoval;
    const drains = removal === undefined ? [] : [removal.lastStep];
    addDependency(this, [...this.host.dependsOn, ...clusterParts(this.cdktfStack, masters), ...drains]);
    return super.toTerraform();
  }
}

/** What a working cluster needs: the last steps of its machines, and a stack's security group rules. Call this during synthesis. */
export function clusterParts(stack: TerraformStack, masters: IMesosMasters): TerraformResource[] {
  const machines = [masters.zooKeeper, masters, ...masters._pools.all].flatMap(({ _nodes }) => _nodes?._machines ?? []);
  const rules = stack.node
    .findAll()
    .filter(({ node: { scope } }) => scope instanceof ConnectionRule || scope instanceof ComponentSecurityGroup)
    .filter(TerraformResource.isTerraformResource);
  // Terraform removes applications before a smaller pool waits for them.
  const sizes = masters._pools.all.flatMap(({ node }) => node.children.filter((child) => child instanceof PoolSize));
  return [...sizes, ...machines.flatMap(({ lastSteps }) => lastSteps), ...rules];
}
