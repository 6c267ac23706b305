import { Construct } from "constructs";
import { bootCommandLines } from "../cloud-init/render";
import { DESCRIPTION_KEY } from "../contracts/stack/description-key";
import { describeMachine, MachineDescription } from "../contracts/stack/machine-description";
import { mapTexts } from "../core/plain-object";
import { IResolveContext, TerraformLocal, TerraformResource } from "../core/terraform";
import { MachineConfig } from "../machine/merge";
import { terraformAddress } from "../terraform/dependencies";
import { lazyValue, renderTemplate, resolveTemplate } from "../terraform/template";
import { escapeTemplate } from "../terraform/template-text";
import { SharedTexts } from "../terraform/texts/shared-texts";
import { MachineBuilder } from "./machine-builder";

/** A machine in a synthesized stack. Only its description reaches the state, and the rest is for snapshots. */
export interface DescribedMachine {
  readonly description: MachineDescription;
  /** Terraform address of the instance, the launch template, or the step that sets up a host. Undefined if the user has replaced the user data. */
  readonly resource?: string;
  /** The base64 of the files that have only a digest in the description. */
  readonly largeFiles: ReadonlyArray<{ readonly path: string; readonly content: string }>;
  /** The commands that run before the installation of packages. */
  readonly commands: readonly string[];
  /** The units that the first boot starts before the services. */
  readonly firstUnits: readonly string[];
  /** The Terraform templates that placeholders stand for. They are escaped, because a local cannot refer to `each`. */
  readonly placeholders: Readonly<Record<string, string>>;
}

/** The value of the local. The key distinguishes it from the user's locals. */
export interface DescriptionLocal {
  readonly mesosConstructsMachine: DescribedMachine;
}

type BootedResource = TerraformResource & { readonly userDataInput?: string; readonly userDataBase64Input?: string };

/** What differs between instances, launch templates, and existing hosts. */
interface DescriptionOptions {
  readonly setUp: (config: MachineConfig) => Pick<DescribedMachine, "commands" | "firstUnits">;
  /** The placeholders whose values Terraform knows, with their references. */
  readonly known: () => MachineBuilder["references"];
}

/** How cloud-init sets up a machine. */
export function firstBootOf(config: MachineConfig): ReturnType<DescriptionOptions["setUp"]> {
  return {
    commands: bootCommandLines(config),
    firstUnits: config.units.flatMap(({ name, startsFirst }) => (startsFirst === true ? name : [])),
  };
}

/**
 * Adds the description of a machine, or of all machines in a pool, to the stack. Returns the trigger that records it in the state.
 *
 * @param resource the instance, the launch template, or the step that sets up a host
 */
export function addDescription(
  scope: Construct,
  builder: MachineBuilder,
  resource: BootedResource,
  { setUp, known }: DescriptionOptions,
): Record<string, string> {
  const ownUserData = userDataOf(resource);
  const hasOwnUserData = () => userDataOf(resource) === ownUserData && !isOverriddenByStack(resource);
  const produce = (context: IResolveContext): DescriptionLocal => {
    const { config } = builder;
    const template = (text: string) => resolveTemplate(context, renderTemplate(text)) as string;
    const description = describeMachine(config);
    const large = new Set(description.files.flatMap(({ path, sha256 }) => (sha256 === undefined ? [] : path)));
    const machine = {
      description,
      resource: hasOwnUserData() ? terraformAddress(resource) : undefined,
      largeFiles: config.files.filter(({ path }) => large.has(path)).map(({ path, content }) => ({ path, content })),
      ...setUp(config),
    };
    return {
      mesosConstructsMachine: {
        ...mapTexts<typeof machine>(machine, (text) => (isPlain(text) ? text : template(text))),
        placeholders: Object.fromEntries(known().map(([name, reference]) => [name, escapeTemplate(template(reference))])),
      },
    };
  };
  // cdktf prepares a stack to find its references to other stacks. The library's user data or script has the same ones.
  const value = lazyValue((context) => (context.preparing && hasOwnUserData() ? undefined : produce(context)));
  // Members of a group have their host name as ID, which contains no space.
  const local = new TerraformLocal(scope, "machine description", value);
  SharedTexts.of(scope).addLocal(local, "files");
  SharedTexts.of(scope).addArguments(resource, "user_data", "user_data_base64");
  return { [DESCRIPTION_KEY]: `\${sensitive(jsonencode(local.${local.friendlyUniqueId}.mesosConstructsMachine.description))}` };
}

/** Most texts have nothing to escape or resolve. */
function isPlain(text: string): boolean {
  return !/[$%]\{/.test(text);
}

/** Changes if the user sets or overrides the user data. */
function userDataOf(resource: BootedResource): string {
  const { user_data: plain, user_data_base64: compressed } = resource["rawOverrides"];
  return JSON.stringify([resource.userDataInput, resource.userDataBase64Input, plain, compressed]);
}

function isOverriddenByStack({ cdktfStack, terraformResourceType, friendlyUniqueId }: BootedResource): boolean {
  const overrides = cdktfStack["rawOverrides"].resource?.[terraformResourceType]?.[friendlyUniqueId] ?? {};
  return "user_data" in overrides || "user_data_base64" in overrides;
}
