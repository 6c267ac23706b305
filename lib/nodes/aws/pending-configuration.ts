import { Construct } from "constructs";
import { Instance } from "../../core/aws";
import { COMMAND, terraformFor } from "../../core/command";
import { stableDigest } from "../../core/stable-digest";
import { Lazy, TerraformIterator, TerraformLocal, TerraformResource, TerraformStack, Token } from "../../core/terraform";
import { TOKEN } from "../../core/tokens";
import { rolloutTriggers } from "../../machine/machine-contents";
import { MachineConfig } from "../../machine/merge";
import { fillPlaceholders } from "../../machine/placeholders";
import { terraformAddress } from "../../terraform/dependencies";
import { repeatForNewMachines } from "../../terraform/repeated-steps";
import { eachItem, lazyTemplate, quotedTemplate } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";
import { MachineBuilder } from "../machine-builder";
import type { AwsMachines } from "./aws-machines";
import { UserData } from "./user-data";

/** What an instance without `access` booted with. Instances ignore changes of their configuration until you replace them. */
export class BootRecord {
  private readonly resource: TerraformResource;
  private cached?: { readonly revision: number; readonly settings: Record<string, string> };

  public constructor(
    instance: Instance,
    private readonly builder: MachineBuilder,
    private readonly userData: UserData,
    private readonly volumeSizes: () => string,
  ) {
    const instances = instance.forEach && TerraformIterator.fromResources(instance);
    // cdktf's own class for terraform_data runs `terraform version` for each one, and does not synthesize without Terraform.
    this.resource = new TerraformResource(instance.node.scope as Construct, "booted-with", {
      terraformResourceType: "terraform_data",
      forEach: instances,
      lifecycle: { ignoreChanges: ["input"] },
    });
    this.resource.addOverride("input.digest", Lazy.stringValue({ produce: () => userData.digest }));
    // One short line, because every machine of a pool has it in the state.
    this.resource.addOverride("input.settings", Lazy.stringValue({ produce: () => Object.keys(this.settings).join(" ") }));
    this.resource.addOverride("input.sizes", Lazy.stringValue({ produce: volumeSizes }));
    this.resource.addOverride("triggers_replace.instance", instances === undefined ? instance.id : eachItem("value.id"));
    repeatForNewMachines(this.resource);
  }

  /**
   * A Terraform expression that adds the names of changed settings to a list. Removed settings have no name, and a record
   * can lack all names.
   *
   * @param key selects a machine of a pool
   */
  public addChanges(list: string, key: string): string {
    const input = `${terraformAddress(this.resource)}${key}.input`;
    const names = Object.entries(this.settings).map(([digest, name]) => `"${digest}" = ${name}`);
    const changed = `[for digest, setting in {${names.join(", ")}} : setting if !strcontains(try(${input}.settings, digest), digest)]`;
    const settings = `${input}.digest == "${this.userData.digest}" ? ${list} : coalescelist(concat(${list}, ${changed}), ["configuration"])`;
    const sizes = this.volumeSizes();
    return `concat(${settings}, try(${input}.sizes, "${sizes}") == "${sizes}" ? [] : ["size of a data volume"])`;
  }

  private get settings(): Record<string, string> {
    const { revision, config } = this.builder;
    if (this.cached?.revision !== revision) {
      this.cached = { revision, settings: settingsByDigest(config) };
    }
    return this.cached.settings;
  }
}

/** Files with one setting on each line. */
const LISTS_OF_SETTINGS = /^\/etc\/default\/|\/zoo\.cfg$/;

/** The quoted names of the settings, by a digest of their name and value. */
function settingsByDigest(config: MachineConfig): Record<string, string> {
  const settings = Object.entries(rolloutTriggers(config)).flatMap(([name, value]) =>
    LISTS_OF_SETTINGS.test(name)
      ? [...value.matchAll(/^([\w.]+)=.*/gm)].map(([line, key]) => [`${key} in ${name}`, line])
      : [[name, value]],
  );
  return Object.fromEntries(
    settings.map(([name, value]) => [
      Buffer.from(stableDigest(`${name}\n${value}`), "hex")
        .toString("base64url")
        .slice(0, 6),
      quotedTemplate(fillPlaceholders(name, (placeholder) => `<${placeholder}>`).replace(TOKEN, "<token>")),
    ]),
  );
}

/** Makes every plan list the machines of a group or a pool that only a new instance brings up to date, with their pending settings. */
export function reportPendingChanges(nodes: Construct, aws: AwsMachines): void {
  const pending = new TerraformLocal(
    nodes,
    "pending changes",
    lazyTemplate(() => `\${${pendingByHostname(aws)}}`),
  );
  const local = `local.${pending.friendlyUniqueId}`;
  const summary =
    `[${escapeTemplate(nodes.node.path)}] Pending on \${join(", ", keys(${local}))}: ` +
    `\${join(", ", sort(distinct(flatten(values(${local})))))}.`;
  const assertion = { condition: `\${length(${local}) == 0}`, error_message: `${summary} ${advice(aws, local)}` };
  // Terraform's checks have no class in cdktf.
  TerraformStack.of(nodes).addOverride(`check.${pending.friendlyUniqueId}`, { assert: [assertion] });
}

/** Terraform does not wrap indented lines, so the commands can be copied. */
function advice({ spec, machines }: AwsMachines, local: string): string {
  const command = `${COMMAND} replace`;
  if (spec.options.access !== undefined) {
    return `To replace the instances safely, run:\n\n  ${command}`;
  }
  // Terraform evaluates the message even if nothing is pending.
  const first = `try(keys(${local})[0], "")`;
  const addresses = machines.map(({ builder, resource }) => `"${builder.config.hostname}" = "${terraformAddress(resource)}"`);
  const [{ resource }] = machines;
  const address =
    resource.forEach === undefined
      ? `\${lookup({${addresses.join(", ")}}, ${first}, "")}`
      : `${terraformAddress(resource)}["\${${first}}"]`;
  return (
    `With \`access\`, an apply updates running machines, and \`${command}\` replaces their instances. Without it, replace one instance at a ` +
    `time, and wait until it has joined. Omit a path that cdktn adds in parentheses:\n\n  ${terraformFor(TerraformStack.of(resource).node.id)} apply -replace='${address}'`
  );
}

function pendingByHostname(aws: AwsMachines): string {
  const entries = aws.machines.map(({ resource, builder, bootRecord }) => {
    const isPool = resource.forEach !== undefined;
    const properties = changedProperties(aws, isPool ? "machine" : terraformAddress(resource));
    const changes = bootRecord?.addChanges(properties, isPool ? "[name]" : "") ?? properties;
    return isPool
      ? `for name, machine in ${terraformAddress(resource)} : name => (${changes})`
      : `"${builder.config.hostname}" = (${changes})`;
  });
  return `{for name, changes in {${entries.join(", ")}} : name => changes if length(changes) > 0}`;
}

/** An expression for the properties in which an instance differs from a new one. It skips removed properties. */
function changedProperties({ spec: { instanceType, options }, imageId }: AwsMachines, instance: string): string {
  const { keyName, rootVolumeKmsKeyId: kmsKey } = options;
  // Plans know the result of an image's lookup. Other references can be unknown or sensitive.
  const literal = (value: string | undefined) => (Token.isUnresolved(value) ? undefined : value);
  const comparisons = [
    ["image", "ami", imageId],
    ["instanceType", "instance_type", literal(instanceType)],
    ["keyName", "key_name", literal(keyName)],
    // The state has the key of an alias.
    ["rootVolumeKmsKeyId", "root_block_device[0].kms_key_id", kmsKey?.includes(":key/") === true ? literal(kmsKey) : undefined],
  ];
  const items = comparisons.flatMap(([property, attribute, wanted]) =>
    wanted === undefined ? [] : `${instance}.${attribute} == ${quotedTemplate(wanted)} ? "" : "${property}"`,
  );
  return `compact([${items.join(", ")}])`;
}
