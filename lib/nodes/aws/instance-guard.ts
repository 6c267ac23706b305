import { Construct } from "constructs";
import { needsNewInstances } from "../../contracts/stack/unfit-instances";
import { COMMAND } from "../../core/command";
import { TerraformResource } from "../../core/terraform";
import { GRAVITON, typesWithLessMemory, WITHOUT_NVIDIA } from "../../machine/instance-type";
import { MachineFile } from "../../machine/machine-fragment";
import { memoryFor } from "../../machine/merge";
import { isUnresolved } from "../../machine/unresolved";
import { acceptedLosses, howToConsent, lossName } from "../../record/consent";
import type { Condition } from "../../record/stack-record";
import { terraformAddress } from "../../terraform/dependencies";
import { lazyValue, quotedTemplate } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";
import { addPlatformRecord } from "../platform-record";
import type { AwsMachines } from "./aws-machines";
import type { MachineResources } from "./machine-resources";
import { SYSTEM_TAG } from "./machine-spec";

/** Something that the configuration expects of an instance. */
interface Need {
  readonly property: string;
  /** Completes "because". */
  readonly reason: string;
  /** A Terraform expression about the instance `machine`, or undefined if every instance will do. */
  readonly isLacking: (resources: MachineResources) => string | undefined;
}

/**
 * Fails a plan that would update instances with a configuration that only their successors can run. Instances keep their type and their image
 * until they are replaced.
 *
 * Nothing depends on the guard, so the targeted plans of `replace` pass while other instances are still old.
 */
export class InstanceGuard {
  public readonly record: TerraformResource;

  public constructor(
    private readonly nodes: Construct,
    private readonly aws: AwsMachines,
  ) {
    const needs = [this.system(), this.processor(), this.memory(), this.gpus()];

    this.record = addPlatformRecord(nodes, aws.spec.operatingSystem.toString());
    // A consent also records the new system, for instances that have no tag.
    const lifecycle = () =>
      acceptedLosses().includes(this.consent)
        ? { ignore_changes: ["triggers_replace"] }
        : { ignore_changes: ["input", "triggers_replace"], postcondition: needs.flatMap((need) => this.conditionsFor(need)) };
    this.record.addOverride("lifecycle", lazyValue(lifecycle));
  }

  private get consent(): string {
    return lossName(this.nodes, "old-instances");
  }

  private system(): Need {
    const { spec, imageId } = this.aws;
    // An instance can lack the tag. It then has the system that the record was created with.
    const system = `try(machine.tags["${SYSTEM_TAG}"], self.input)`;
    return {
      property: `operatingSystem ${spec.operatingSystem.toString()}`,
      reason: "they run a different system",
      // With the same image, the edit can be a correction. The update then asks the machine.
      isLacking: () => `${system} == "${spec.operatingSystem.toString()}" ? false : machine.ami != ${quotedTemplate(imageId)}`,
    };
  }

  private processor(): Need {
    const { instanceType, architecture } = this.aws.spec;
    return {
      property: `instanceType ${instanceType}`,
      reason: `their processors cannot run programs for ${architecture}`,
      isLacking: () => (isUnresolved(instanceType) ? undefined : `${architecture === "arm64" ? "!" : ""}${hasType(GRAVITON)}`),
    };
  }

  private memory(): Need {
    return {
      property: "heapSize",
      reason: "the heaps do not fit into their memory",
      isLacking: ({ builder }) => {
        const heaps = builder.fragments.flatMap(({ fragment }) => fragment.heaps ?? []);
        const types = typesWithLessMemory(memoryFor(heaps));
        return types && this.hasWorseType(types);
      },
    };
  }

  private gpus(): Need {
    const isolatesGpus = ({ path, content }: MachineFile) => path.endsWith("/isolation") && content.includes("gpu/nvidia");
    return {
      property: "nvidiaGpus",
      reason: "their agents would not start without a GPU",
      isLacking: ({ builder }) => (builder.original.files.some(isolatesGpus) ? this.hasWorseType(WITHOUT_NVIDIA) : undefined),
    };
  }

  /** If new instances would be no better, synthesis reports that. */
  private hasWorseType(types: RegExp): string | undefined {
    const { instanceType } = this.aws.spec;
    return isUnresolved(instanceType) || types.test(instanceType) ? undefined : hasType(types);
  }

  private conditionsFor({ property, reason, isLacking }: Need): Condition[] {
    const lists = this.aws.machines.flatMap((resources) => {
      const { resource, builder } = resources;
      const address = terraformAddress(resource);
      const instances = resource.forEach === undefined ? `{"${builder.original.hostname}" = ${address}}` : address;
      const filter = isLacking(resources);
      return filter === undefined ? [] : `[for name, machine in ${instances} : name if ${filter}]`;
    });
    if (lists.length === 0) {
      return [];
    }

    // The ID of an image can be sensitive, which would hide the message.
    const names = `nonsensitive(sensitive(concat(${lists.join(", ")})))`;
    const fqdns = `\${join(", ", formatlist("%s.%s", ${names}, ${quotedTemplate(this.aws.network.domainName)}))}`;
    const message = [
      `[${escapeTemplate(this.nodes.node.path)}] ${needsNewInstances(property, fqdns, reason)} Deploy your other changes without this edit, and then run this with the edit:`,
      `  ${COMMAND} replace`,
      howToConsent(this.consent),
    ];
    return [{ condition: `\${length(${names}) == 0}`, error_message: message.join("\n\n") }];
  }
}

function hasType(types: RegExp): string {
  return `can(regex(${JSON.stringify(types.source)}, machine.instance_type))`;
}
