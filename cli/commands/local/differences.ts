import type { OperationsManifest } from "../../../lib/contracts/manifests/operations";
import { largestPlannedSize } from "../../../lib/contracts/manifests/scaling-group";
import { manifestsOf } from "../../stacks/manifests";
import { Stack, StackJson } from "../../stacks/stacks";
import { shortList } from "../../terminal/formats";
import { Needs } from "./needs";
import { PROVIDERS } from "./redirect";

/** What does not work as on AWS, by the type of resource that shows that a stack relies on it. */
const BY_RESOURCE = {
  aws_lb: "A load balancer has one address, which survives the loss of any zone. Those for HTTPS admit all machines.",
  aws_autoscaling_group:
    "Pools with scaling keep their size, get no spot interruptions, and renew machines without waiting for the new ones.",
  aws_autoscaling_schedule: "Schedules never run. A pool keeps the limits of the time at which it was deployed.",
  aws_cloudwatch_metric_alarm: "Alarms never fire.",
  aws_dlm_lifecycle_policy: "Scheduled backups never run. Other snapshots work.",
  aws_ecr_repository: "ECR has only the images in the folder ecr of --packages.",
};

/** The services of AWS whose resources have an effect here, or are covered above. */
const IMITATED =
  /^aws_(acm|autoscaling|cloudwatch|default|dlm|ebs|ecr|eip|iam|instance|internet|key|kms|launch|lb|nat|network|placement|route|route53|s3|secretsmanager|security|sns|sqs|ssm|subnet|volume|vpc)(_|$)/;

function usesInstanceStore({ services }: OperationsManifest): boolean {
  return services.some((service) => service.kind === "agents" && service.hasInstanceStore === true);
}

/** How the local cluster of these stacks differs from the real one. */
export function differencesOf(stacks: readonly Stack[], needs: Needs, image?: string): string[] {
  const manifests = stacks.flatMap(manifestsOf);
  const keys = (of: (json: StackJson) => object | undefined) => stacks.flatMap(({ json }) => Object.keys(of(json) ?? {}));
  const types = keys((json) => json.resource);
  const instances = keys((json) => json.resource?.aws_instance).map((name) => `aws_instance.${name}`);
  const inert = [
    ...types.filter((type) => type.startsWith("aws_") && !IMITATED.test(type)),
    ...instances.filter((each) => !manifests.some(({ resources }) => resources.includes(each))),
  ];
  const paths = (test: (operations: OperationsManifest) => unknown) =>
    manifests.flatMap(({ path, operations }) => (test(operations) ? path : []));
  const withoutAgent = paths(({ access, operatingSystem }) => access && !access.ssh && operatingSystem.startsWith("Debian"));
  const otherBuilds = needs.downloads.flatMap(({ file, ownChecksum }) => (ownChecksum && file) || []);
  const lists: Record<string, readonly string[]> = {
    [`Machines boot the image ${image} in place of`]: image ? manifests.map(({ software }) => software.operatingSystem) : [],
    "SSH has a throwaway key, and ignores bastions, host keys, and security groups, for": paths(({ access }) => access?.ssh),
    "Systems Manager works here, but on AWS you must add its agent to Debian's image, for": withoutAgent,
    "Local NVMe disks are missing, so instanceStore uses the root disk, which a stop does not erase, for":
      paths(usesInstanceStore),
    "Secrets have throwaway values:": manifests.flatMap(({ secrets }) => secrets.map(({ name }) => name)),
    "Only these machines are in the imported network": needs.standIns.networks.map(({ blocks }) => blocks[0]),
    "These come from --packages, without a check of their signature:": needs.replaced.flatMap(({ packages }) => packages),
    "These downloads come from --packages:": needs.downloads.flatMap(({ file }) => file ?? []),
    "These files in --packages differ from the stack's checksums, and machines get them anyway:": otherBuilds,
    "These exist only in the emulated API:": inert,
    "Resources of these providers are left out:": keys((json) => json.provider).filter((name) => !PROVIDERS.includes(name)),
    "The connections and providers of these modules are not redirected:": keys((json) => json.module),
  };
  return [
    "Machines share this computer's processors, memory, and kernel, with its parameters.",
    "Routes and IAM policies are not enforced, except for the trust policies of roles. Only HTTP's GET and HEAD leave the network.",
    ...Object.entries(BY_RESOURCE).flatMap(([type, text]) => (types.includes(type) ? text : [])),
    ...Object.entries(lists).flatMap(([text, items]) => (items.length === 0 ? [] : `${text} ${shortList([...new Set(items)])}.`)),
  ];
}

/** Estimates in MiB for idle services. The other ones are small. */
const MEMORY: Readonly<Record<string, number>> = {
  zookeeper: 200,
  marathon: 700,
  metronome: 500,
  jenkins: 900,
  docker: 150,
  "mesos-master": 100,
  "mesos-agent": 100,
};
const OF_MACHINE = 150;
/** The emulated AWS, and Terraform with its provider. */
const OF_TOOLS = 1500;

/** The number of machines, and the bytes that they need without their tasks. */
export function sizeOf(stacks: readonly Stack[]): { readonly count: number; readonly bytes: number } {
  let [count, mebibytes] = [0, OF_TOOLS];
  for (const { pool, scaling, operations } of stacks.flatMap(manifestsOf)) {
    const copies = Number(pool?.size ?? (scaling && largestPlannedSize(scaling)) ?? 1) || 0;
    for (const { started } of operations.machines) {
      count += copies;
      mebibytes += copies * started.reduce((sum, service) => sum + (MEMORY[service] ?? 0), OF_MACHINE);
    }
  }
  return { count, bytes: mebibytes * 2 ** 20 };
}
