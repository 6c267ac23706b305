import { Construct } from "constructs";
import type { ShrinkInput } from "../../contracts/programs/masters-inputs";
import { agentsProgram } from "../../contracts/programs/masters-programs";
import { TerraformResource } from "../../core/terraform";
import { asciiJson } from "../../machine/files/formats";
import { placeholder } from "../../machine/placeholders";
import { ManagementHost } from "../../remote/management-host";
import { addDependency } from "../../terraform/dependencies";
import { repeatForNewMachines } from "../../terraform/repeated-steps";
import { lazyValue, referencesInJson, renderTemplate } from "../../terraform/template";
import { DESTROY_FILE, drainProvisioner, storedAccess } from "./drain-provisioner";

export interface PoolSizeProps {
  readonly size: number;
  readonly host: ManagementHost;
  /** The resources that Terraform must keep until the drain has ended. */
  readonly machines: readonly TerraformResource[];
  /** Input of `programs/api/shrink.py`. */
  readonly input: ShrinkInput;
}

/**
 * Drains the agents that a smaller `size` removes. A new size replaces this resource, and its provisioner compares the size in the state with the
 * one in its own text. In a destroy of the deployed stack, both are the same, so it connects to nothing. If the code has a smaller size, the
 * file that `AgentRemoval` writes in a destroy prevents the drain.
 *
 * Unlike `AgentRemoval`, it depends only on its own pool, so other pools can grow during the drain.
 */
export class PoolSize extends TerraformResource {
  public constructor(
    pool: Construct,
    private readonly props: PoolSizeProps,
  ) {
    super(pool, "size", { terraformResourceType: "terraform_data" });
    const { size, host, machines, input } = props;
    const values = () => ({ size, input: renderTemplate(referencesInJson(asciiJson(input))), ...storedAccess(this, host) });
    this.addOverride("input", lazyValue(values));
    this.addOverride("triggers_replace", size);
    addDependency(this, [...machines, ...host.dependsOn]);
    // The input names the masters' instances.
    repeatForNewMachines(this);
  }

  /** Lazy values are complete only during synthesis. */
  public override toTerraform(): unknown {
    const { size, host } = this.props;
    this.provisioners = [
      drainProvisioner(this, host, {
        condition: `self.output.size > ${size}`,
        name: "drain_smaller_pool",
        variables: { SIZE: String(size), DESTROY_FILE },
        program: agentsProgram("shrink"),
        input: () => placeholder("input"),
      }),
    ];
    return super.toTerraform();
  }
}
