import { Construct } from "constructs";
import { ProgramCall } from "../contracts/programs/program-call";
import { NullResource } from "../core/null-provider";
import { ITerraformIterator, TerraformResource, Token } from "../core/terraform";
import { addDependency } from "../terraform/dependencies";
import { repeatForNewMachines } from "../terraform/repeated-steps";
import { checkStackOf } from "../terraform/stack-checks";
import { StackProviders } from "../terraform/stack-providers";
import { lazyValue } from "../terraform/template";
import { SharedTexts } from "../terraform/texts/shared-texts";
import { awsCredentials, warnAboutOtherCredentials } from "./aws-credentials";
import { provisioners, RemoteExecProps } from "./provisioner";
import { RemoteScript } from "./remote-script";
import { stepScriptFor } from "./step-script";

/** A script for one running machine, or for each machine in a batch of a pool. */
export interface RemoteStepProps extends Omit<RemoteExecProps, "credentials" | "script"> {
  /** A program with its input, or a function that returns a shell script during synthesis. */
  readonly run: ProgramCall | (() => RemoteScript);
  /** Values that run the step again if they change. Plans show their differences. Called during synthesis. */
  readonly triggers: () => Record<string, string>;
  /** Resources that must exist before. */
  readonly dependsOn?: readonly TerraformResource[];
  readonly forEach?: ITerraformIterator;
  /** Whether it deploys the user's values, such as an application. `replace` never runs such a step. */
  readonly deploysValues?: boolean;
}

/**
 * Runs a script on a running machine with a null_resource, so that Terraform orders the steps. If a step fails, its dependents do not run, and the
 * next apply continues with the failed step.
 */
export class RemoteStep extends Construct {
  public readonly resource: NullResource;

  public constructor(scope: Construct, id: string, props: RemoteStepProps) {
    super(scope, id);
    StackProviders.of(this).requireNull();
    checkStackOf(this);
    const { access, run, target } = props;
    const instance = target.instance?.resource;
    warnAboutOtherCredentials(this, access, instance);
    const script = typeof run === "function" ? run : () => stepScriptFor(run, target.operatingSystem);
    this.resource = new NullResource(this, "Resource", {
      triggers: Token.asStringMap(lazyValue(() => props.triggers())),
      forEach: props.forEach,
      provisioners: provisioners({ ...props, script, credentials: () => awsCredentials(this, access, instance) }, this),
    });
    addDependency(this.resource, props.dependsOn ?? []);
    SharedTexts.of(this).addArguments(this.resource, "provisioner");
    if (props.deploysValues !== true) {
      // The user's values stay in their own block, where people look for them.
      SharedTexts.of(this).addArguments(this.resource, "triggers");
      repeatForNewMachines(this.resource);
    }
  }

  /** Reference that changes whenever the step runs again. */
  public get runId(): string {
    const { fqn, id, forEach } = this.resource;
    return forEach === undefined ? id : `\${sha256(join(" ", [for machine in ${fqn} : machine.id]))}`;
  }
}
