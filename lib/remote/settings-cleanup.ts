import { Construct } from "constructs";
import { AwsCredentials } from "../contracts/manifests/access";
import { ProgramCall, scriptFor } from "../contracts/programs/program-call";
import { quoteLiteral } from "../contracts/stack/template-syntax";
import { terraformFor } from "../core/command";
import { Fn, ref, TerraformIterator, TerraformLocal, TerraformResource, Token } from "../core/terraform";
import { asciiJson, shellQuote } from "../machine/files/formats";
import { placeholder } from "../machine/placeholders";
import { isUnresolved } from "../machine/unresolved";
import { addDependency, addInstanceDependency, terraformAddress } from "../terraform/dependencies";
import { repeatForNewMachines } from "../terraform/repeated-steps";
import { lazyValue, referencesInJson, renderTemplate } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { shareParts } from "../terraform/texts/shared-texts";
import { awsCredentials } from "./aws-credentials";
import { CALL_ARGUMENTS } from "./local-call";
import { ManagementHost, RemoteTarget } from "./management-host";
import { provisioners, RemoteExecProps } from "./provisioner";
import { fieldsText } from "./step-script";
import { storedSsh } from "./stored-ssh";

/** A setting that is reset when it is removed from the stack. */
export interface CleanupEntry {
  /** Path of its construct. */
  readonly path: string;
  /** Name of the setting in plans, such as `weight of role services`. A different key resets the old setting. */
  readonly key: string;
  /** JSON input of the program. Called during synthesis. */
  readonly input: () => object;
  /** Consecutive fields of the input that many settings have. */
  readonly common?: object;
  /** Timeout of the program, which reads it as `seconds`. */
  readonly seconds: number;
  /** Method and URL of the request that resets the setting manually. */
  readonly manualCommand: string;
}

/** The text of a program, or a function that returns it with its arguments for the stack of the scope during synthesis. */
export type CleanupProgram =
  string | ((scope: Construct) => Pick<ProgramCall, "program" | "args"> & Pick<RemoteExecProps, "readsConsent">);

/** Up to this number, the settings stay in the block of their resource, where they are easier to read. */
const MAX_INLINE = 10;

/**
 * Resets settings of a cluster when they are removed from the stack.
 *
 * Terraform runs no provisioner for a resource whose block is removed. So this resource exists as long as the cluster, and has one instance for
 * each setting. A changed setting updates its instance in place. Only the destruction of an instance resets its setting.
 *
 * If a reset fails, the apply fails, and the instance stays in the state, so that the next apply tries again. The same holds for a
 * destroy, so the user gives up a reset with `terraform state rm`.
 *
 * Terraform takes the program from the current stack, and its input from the state. Programs must therefore accept every input that a state can have.
 */
export class SettingsCleanup extends Construct {
  public readonly resource: TerraformResource;

  private readonly settings = new Map<string, CleanupEntry>();
  private readonly credentials: () => AwsCredentials;

  /**
   * @param program Python program, for 2.7 and 3, that resets one setting. If it fails, it prints the reason and `ifLeft` from its input.
   */
  public constructor(scope: Construct, id: string, { access, target, dependsOn }: ManagementHost, program: CleanupProgram) {
    super(scope, id);
    const { host, instance, candidates } = target;
    this.credentials = () => (access._ssh === undefined ? awsCredentials(this, access, instance?.resource) : {});
    const each = TerraformIterator.fromMap(this.instances());
    const stored = () => access._ssh && storedSsh(this, access._ssh, target);
    this.resource = new CleanupResource(this, each, () => {
      const { args = [], readsConsent = false, ...rest } = typeof program === "string" ? { program } : program(this);
      const call = { ...rest, args: readsConsent ? [...args, ...CALL_ARGUMENTS] : args, input: () => placeholder("input") };

      return provisioners({
        readsConsent,
        access: { _ssh: stored()?.ssh },
        target: storedTarget(target, access._ssh === undefined ? "instance" : "host"),
        // A stored input can lack the credentials.
        credentials: () => ({ profile: optionalStoredInput("profile"), roleArn: optionalStoredInput("roleArn") }),
        script: () => ({ text: scriptFor(call, target.operatingSystem), references: selfOutput }),
        seconds: Token.asNumber(storedInput("seconds")),
        ifFailed: Token.asString(storedInput("ifLeft")),
      });
    });
    const input = {
      host,
      ...(instance === undefined ? {} : { instance: instance.id, region: instance.region }),
      ...(candidates === undefined ? {} : { candidates: candidates.list }),
      input: each.value,
    };
    this.resource.addOverride(
      "input",
      lazyValue(() => ({ ...input, ...stored()?.input })),
    );
    addDependency(this.resource, dependsOn);
  }

  /** Adds a setting. Returns the path of the construct that already has its key. */
  public add(setting: CleanupEntry): string | undefined {
    const key = instanceKey(setting);
    const holder = this.settings.get(key)?.path;
    if (holder === undefined) {
      this.settings.set(key, setting);
    }
    return holder;
  }

  /**
   * Runs a step after its setting is recorded, so that a failed step is reset too. Terraform also runs the step after all resets of this resource.
   * A dependency on all instances would make the graph of a plan quadratic.
   */
  public recordBefore(step: TerraformResource, setting: Pick<CleanupEntry, "key" | "path">): void {
    addInstanceDependency(step, this.resource, instanceKey(setting));
  }

  /** The Terraform address of the resource, and the key of a setting's instance. */
  public instanceOf(setting: Pick<CleanupEntry, "key" | "path">): { readonly resource: string; readonly key: string } {
    return { resource: terraformAddress(this.resource), key: instanceKey(setting) };
  }

  /** The value of `for_each`. Terraform evaluates it again for every instance, which takes the least time for a local with a map. */
  private instances(): Record<string, unknown> {
    const hasMany = () => this.settings.size > MAX_INLINE;
    const local = (id: string, produce: () => unknown) =>
      new TerraformLocal(
        this,
        id,
        lazyValue(() => (hasMany() ? produce() : undefined)),
      );
    const inputs = local("inputs", () => this.inputs(true));
    const map = local("map", () => Fn.tomap(inputs.expression));
    return Token.asAnyMap(lazyValue(() => (hasMany() ? map.expression : this.inputs(false))));
  }

  private inputs(isShared: boolean): Record<string, string> {
    const entries = [...this.settings].sort(([a], [b]) => (a < b ? -1 : 1));
    const credentials = this.credentials();
    return Object.fromEntries(
      entries.map(([key, { input, common, seconds, manualCommand }]) => {
        const json = referencesInJson(
          asciiJson({ ...input(), seconds, ifLeft: this.ifLeft(key, manualCommand), ...credentials }),
        );
        return [renderTemplate(key), renderTemplate(isShared ? shareParts(this, json, fieldsText(common)) : json)];
      }),
    );
  }

  /** This text is in the state of deployed stacks. A new text updates their resources in place. */
  private ifLeft(key: string, manualCommand: string): string {
    const forget = `${terraformFor(this.resource.cdktfStack.node.id)} state rm ${shellQuote(`${terraformAddress(this.resource)}["${quoteLiteral(escapeTemplate(key))}"]`)}`;
    return `${key} was not removed, and the next apply tries again; to remove it now, send ${manualCommand}, or to give up, run ${forget}`;
  }
}

/** Creates its provisioners during synthesis, because they depend on lazy values. */
class CleanupResource extends TerraformResource {
  public constructor(
    scope: Construct,
    forEach: TerraformIterator,
    private readonly onDestroy: () => ReturnType<typeof provisioners>,
  ) {
    super(scope, "Resource", { terraformResourceType: "terraform_data", forEach });
    // It stores the instances that can run the removal.
    repeatForNewMachines(this);
  }

  public override toTerraform(): unknown {
    this.provisioners = this.onDestroy().map((provisioner) => ({ ...provisioner, when: "destroy" }));
    return super.toTerraform();
  }
}

/** A value that is known after apply cannot be the key of an instance. */
function instanceKey({ key, path }: Pick<CleanupEntry, "key" | "path">): string {
  return isUnresolved(key) ? path : key;
}

/** A value from the last apply. A destroyed instance has no other values. */
function selfOutput(name: string): string {
  return Token.asString(ref(`self.output.${name}`));
}

/** An input of the program from the last apply, because the configuration no longer contains the setting. */
function storedInput(name: string) {
  return ref(`jsondecode(self.output.input).${name}`);
}

function optionalStoredInput(name: string): string {
  return Token.asString(ref(`lookup(jsondecode(self.output.input), "${name}", "")`));
}

/** @param only the stored value that replaces the candidates in states that have none */
function storedTarget(target: RemoteTarget, only: "host" | "instance"): RemoteTarget {
  const list = Token.asString(ref(`lookup(self.output, "candidates", self.output.${only})`));
  return {
    ...target,
    candidates: target.candidates && { ...target.candidates, list },
    host: selfOutput("host"),
    ...(target.instance === undefined ? {} : { instance: { id: selfOutput("instance"), region: selfOutput("region") } }),
  };
}
