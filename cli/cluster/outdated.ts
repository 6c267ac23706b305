import type { OperationsManifest } from "../../lib/contracts/manifests/operations";
import { Cluster, DeployedStack } from "./cluster";
import { ClusterMachine } from "./cluster-machine";
import { Plan } from "./plan";
import { ScalingPool } from "./scaling-pool";
import { Attributes } from "./state";

const PROPERTIES = {
  ami: "image",
  instance_type: "instanceType",
  key_name: "keyName",
  kms_key_id: "rootVolumeKmsKeyId",
} as const;

/** The fixed machines and the pools of a stack that only new instances bring up to date, each with its differences in words. */
export async function outdatedIn(
  cluster: Cluster,
  stack: DeployedStack,
  plan: Plan,
): Promise<Map<ClusterMachine | ScalingPool, string>> {
  const found: Array<readonly [ClusterMachine | ScalingPool, string]> = [];
  for (const nodes of cluster.nodes.filter((each) => each.stack === stack)) {
    const wanted = (await nodes.newInstance(plan.state)) ?? {};
    found.push(...nodes.machines.map((machine) => [machine, differencesOf(machine, wanted).join(", ")] as const));
  }
  for (const pool of cluster.pools.filter(({ nodes }) => nodes.stack === stack)) {
    found.push([pool, await newerImage(pool, plan)]);
  }
  return new Map(found.filter(([, reason]) => reason !== ""));
}

function differencesOf(machine: ClusterMachine, wanted: NonNullable<OperationsManifest["newInstance"]>): string[] {
  const { instance } = machine;
  if (instance === undefined) {
    return [];
  }
  const [disk] = (instance.root_block_device ?? []) as Attributes[];
  const differences = (Object.keys(PROPERTIES) as Array<keyof typeof PROPERTIES>).flatMap((name) => {
    const actual = (name === "kms_key_id" ? disk : instance)?.[name];
    return !wanted[name] || wanted[name] === actual ? [] : `${PROPERTIES[name]} ${actual || "none"} -> ${wanted[name]}`;
  });
  return differences.length === 0 && hasOldConfiguration(machine) ? ["configuration"] : differences;
}

/** A machine as its Auto Scaling group describes it. */
export interface LaunchedInstance {
  readonly LifecycleState: string;
  readonly InstanceType: string;
  readonly LaunchTemplate?: { readonly LaunchTemplateId: string; readonly Version: string };
}

/**
 * Whether the step of an autoscaling pool would replace a machine.
 *
 * That step has only a shell and the AWS CLI, because Terraform can apply a synthesized stack without Node.js. So `read_machines` in
 * `programs/terraform/replace-machines.sh` repeats this rule, and `test/cli/replace/outdated.integ.test.ts` runs both.
 */
export function isOutdatedInGroup(
  { LifecycleState: state, InstanceType: type, LaunchTemplate: booted }: LaunchedInstance,
  { template, version, types }: ScalingPool["wanted"],
): boolean {
  const isCurrent = booted?.LaunchTemplateId === template && booted.Version === version && types.includes(type);
  return /^(Pending|InService)/.test(state) && !isCurrent;
}

/** The difference in words, if a lookup finds a newer image than a pool keeps, and no deployment would renew it. */
async function newerImage({ nodes, image, manifest }: ScalingPool, plan: Plan): Promise<string> {
  const { ami = image } = (await nodes.newInstance(plan.state)) ?? {};
  const isPending = plan.changes.some(({ address }) => address === manifest.configuration);
  return ami === image || isPending ? "" : `${PROPERTIES.ami} ${image} -> ${ami}`;
}

/** Without `access`, a resource has the digest of the configuration that the instance booted with. */
function hasOldConfiguration({ nodes, step, steps }: ClusterMachine): boolean {
  if (nodes.access !== undefined || step === undefined) {
    return false;
  }
  const [type, name] = steps[0].split(/[.[]/);
  const current = nodes.stack.resources?.[type]?.[name]?.input as Attributes | undefined;
  return (step.input as { value?: Attributes }).value?.digest !== current?.digest;
}
