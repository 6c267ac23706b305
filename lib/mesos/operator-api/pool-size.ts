import { Construct } from "constructs";
import { program } from "../../core/program";
import { ref, TerraformResource, Token } from "../../core/terraform";
import { asciiJson } from "../../machine/formats";
import { placeholder } from "../../machine/placeholders";
import { awsCredentials } from "../../remote/aws-credentials";
import { CALL_ARGUMENTS, callVariables, candidatesOf } from "../../remote/local-call";
import { ManagementHost } from "../../remote/management-host";
import { scriptFor } from "../../remote/program-call";
import { storedSsh } from "../../remote/stored-ssh";
import { addDependency } from "../../terraform/dependencies";
import { repeatForNewMachines } from "../../terraform/repeated-steps";
import { lazyValue, referencesInJson, renderTemplate } from "../../terraform/template";
import { agentsProgram } from "./programs";

/** Shell functions for the computer that runs Terraform. */
export const DRAIN_REMOVED = program("local/local-call.sh", "local/drain-removed.sh");

export interface PoolSizeProps {
  readonly size: number;
  readonly host: ManagementHost;
  /** The resources that Terraform must keep until the drain has ended. */
  readonly machines: readonly TerraformResource[];
  /** Input of `programs/api/shrink.py`. */
  readonly input: object;
}

/**
 * Drains the agents that a smaller `size` removes.
 *
 * Only a destroy provisioner can run before Terraform destroys a machine. A new size replaces this resource, and its provisioner compares the size
 * in the state with the one in its own text. In a destroy of the deployed stack, both are the same, so it connects to nothing.
 */
export class PoolSize extends TerraformResource {
  public constructor(
    pool: Construct,
    private readonly props: PoolSizeProps,
  ) {
    super(pool, "size", { terraformResourceType: "terraform_data" });
    const { size, host, machines, input } = props;
    const { access, target } = host;
    const values = () => ({
      size,
      input: renderTemplate(referencesInJson(asciiJson(input))),
      candidates: candidatesOf(target, access._ssh !== undefined).list,
      ...(access._ssh === undefined
        ? { region: target.instance?.region, ...awsCredentials(this, access, target.instance?.resource) }
        : storedSsh(this, access._ssh, target).input),
    });
    this.addOverride("input", lazyValue(values));
    this.addOverride("triggers_replace", size);
    addDependency(this, [...machines, ...host.dependsOn]);
    // The input names the masters' instances.
    repeatForNewMachines(this);
  }

  /** Lazy values are complete only during synthesis. */
  public override toTerraform(): unknown {
    const { size, host } = this.props;
    const { access, target } = host;
    const text = scriptFor(
      { program: agentsProgram("shrink"), args: CALL_ARGUMENTS, input: () => placeholder("input") },
      target.operatingSystem,
    );
    const variables = callVariables({
      ssh: access._ssh && storedSsh(this, access._ssh, target, lookup).ssh,
      target: {
        ...target,
        candidates: { ...candidatesOf(target, true), list: stored("candidates") },
        instance: { id: "", region: stored("region") },
      },
      credentials: { profile: stored("profile"), roleArn: stored("roleArn") },
      script: { text, references: stored },
    });
    const provisioner = {
      type: "local-exec" as const,
      when: "destroy" as const,
      // Without an interpreter, so that Windows can run the second command.
      command: `\${self.output.size > ${size} ? "eval \\"$PROGRAM\\"; drain_removed" : "exit 0"}`,
      quiet: true,
      environment: { ...variables, PROGRAM: renderTemplate(DRAIN_REMOVED), SIZE: String(size), RESOURCE: this.friendlyUniqueId },
    };
    this.provisioners = [provisioner];
    return super.toTerraform();
  }
}

/** A value from the last apply. One that is new in this apply must not keep a pool from growing. */
function lookup(name: string): string {
  return `lookup(self.output, "${name}", "")`;
}

function stored(name: string): string {
  return Token.asString(ref(lookup(name)));
}
