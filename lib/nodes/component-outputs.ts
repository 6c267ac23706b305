import { Construct, IConstruct } from "constructs";
import { AWS } from "../core/command";
import { lastingPath } from "../core/lasting-path";
import { Fn, ref, TerraformOutput, TerraformStack, Token } from "../core/terraform";
import { isUnresolved } from "../machine/unresolved";
import { ObjectOutput } from "../terraform/object-output";
import { lazyValue } from "../terraform/template";
import { ScopeSettings } from "./defaults/scope-settings";
import { INodes } from "./nodes";

/** The outputs that `cdktn deploy` prints for masters, services, and applications: their addresses, and commands that connect to them. */
export class ComponentOutputs {
  /**
   * Removes these outputs.
   *
   * @param scope the stack, or a construct in it that contains the components
   */
  public static disable(scope: Construct): void {
    ScopeSettings.of(scope).hidesOutputs = true;
  }

  private constructor() {}
}

/** How people reach a component. */
export interface ComponentAddress {
  readonly nodes: INodes;
  readonly endpoints: readonly string[];
  readonly port: number;
  /** Further values of the output. */
  readonly more?: Readonly<Record<string, string>>;
}

/** Commands that connect to the first machine of a component through Systems Manager. */
export interface ConnectCommands {
  /** Opens a shell. */
  readonly shell: string;

  /** Makes the web UI and the API available on localhost, with the same port. */
  readonly forwardPort: string;
}

function connectCommands(scope: IConstruct, { nodes, port }: ComponentAddress): ConnectCommands | undefined {
  const instance = nodes._machines.aws?.machines[0].firstInstance;
  const stack = TerraformStack.of(scope);
  if (instance === undefined || stack !== TerraformStack.of(nodes)) {
    return undefined;
  }
  const [arn, id] = ["arn", "id"].map((name) => Token.asString(ref(`${instance}.${name}`, stack)));
  // The AWS CLI can have another default region.
  const shell = `${AWS} ssm start-session --region ${Fn.element(Fn.split(":", arn), 3)} --target ${id}`;
  // Masters and services listen on the address of their machine only, so a session to the machine itself does not reach them.
  const parameters = `host=${nodes.fqdns[0]},portNumber=${port},localPortNumber=${port}`;
  return { shell, forwardPort: `${shell} --document-name AWS-StartPortForwardingSessionToRemoteHost --parameters ${parameters}` };
}

/** Adds the output of a component. Returns its commands, unless the machines are existing hosts or in a different stack. */
export function addOutput(
  component: Construct,
  address: ComponentAddress,
  deploymentTarget?: string,
): ConnectCommands | undefined {
  const commands = connectCommands(component, address);
  new ComponentOutput(component, "output", {
    value: {
      endpoints: address.endpoints,
      ...address.more,
      ...(commands && { forward_port: commands.forwardPort, shell: commands.shell }),
      ...(deploymentTarget !== undefined && { deployment_target: deploymentTarget }),
    },
  }).overrideLogicalId(
    lastingPath(component)
      .split("/")
      .slice(1)
      .join("_")
      .replace(/[^\w-]/g, "_"),
  );
  return commands;
}

/** `isPublic` says that none of the references in an entry is sensitive. */
type Entries = () => ReadonlyArray<readonly [key: string, value: string, isPublic?: boolean]>;

/** Adds values to an output that has a list for each key. The stack has the output only if there are values. */
export function addToStackOutput(component: Construct, name: string, entries: Entries): void {
  const stack = TerraformStack.of(component);
  const id = `mesos-constructs-${name}`;
  const output = (stack.node.tryFindChild(id) as StackOutput | undefined) ?? new StackOutput(stack, id, name);
  output.sources.push(() => (isDisabled(component) ? [] : entries()));
}

function isDisabled({ node }: IConstruct): boolean {
  return node.scopes.some((scope) => ScopeSettings.of(scope).hidesOutputs);
}

class ComponentOutput extends ObjectOutput {
  public override toTerraform(): Record<string, unknown> {
    // cdktf would merge this output with a namesake that the user defines.
    const isNamesake = (other: IConstruct) =>
      TerraformOutput.isTerraformOutput(other) &&
      ![ComponentOutput, StackOutput].some((kind) => other.constructor === kind) &&
      other.friendlyUniqueId === this.friendlyUniqueId;
    const isHidden = TerraformStack.of(this).node.findAll().some(isNamesake) || isDisabled(this);
    return isHidden ? this.omitted() : (super.toTerraform() as Record<string, unknown>);
  }

  /** cdktf lists each output construct for its CLI, which crashes after an apply if Terraform lacks one. An empty object removes the entry. */
  protected omitted(): Record<string, unknown> {
    return { "//": { outputs: this.node.path.split("/").reduceRight((inner, id) => ({ [id]: inner }), {}) } };
  }
}

class StackOutput extends ComponentOutput {
  public readonly sources: Entries[] = [];

  public constructor(stack: TerraformStack, id: string, name: string) {
    super(stack, id, { value: lazyValue(() => Object.fromEntries(this.lists())) });
    this.overrideLogicalId(name);
  }

  public override toTerraform(): Record<string, unknown> {
    const entries = this.sources.flatMap((source) => source());
    // Terraform rejects an ordinary output with a sensitive value, and only Terraform knows whether a reference is one.
    this.sensitive = entries.some(([key, value, isPublic]) => isPublic !== true && [key, value].some(isUnresolved)) || undefined;
    return entries.length > 0 ? super.toTerraform() : this.omitted();
  }

  private lists(): Map<string, string[]> {
    const lists = new Map<string, string[]>();
    for (const [key, value] of this.sources.flatMap((source) => source())) {
      lists.set(key, [...(lists.get(key) ?? []), value]);
    }
    return lists;
  }
}
