import type { NodesManifest } from "../../../nodes/manifest";
import { shortList } from "../../cluster/names";
import { manifestsOf } from "../../stacks/manifests";
import { resourcesOf } from "../../stacks/resources";
import { Stack } from "../../stacks/stacks";
import { Needs } from "./needs";
import { PROVIDERS } from "./redirect";

/** What does not work as on AWS, by the type of resource that shows that a stack relies on it. */
const BY_RESOURCE = {
  aws_lb: "Load balancers forward nothing. The addresses on localhost lead to Traefik directly.",
  aws_autoscaling_group:
    "Pools with scaling keep their size, get no spot interruptions, and renew machines without waiting for the new ones.",
  aws_cloudwatch_metric_alarm: "Alarms never fire.",
  aws_dlm_lifecycle_policy: "Scheduled backups never run. Other snapshots work.",
};

/** The services of AWS whose resources have an effect here, or are covered above. */
const IMITATED =
  /^aws_(acm|autoscaling|cloudwatch|default|dlm|ebs|eip|iam|instance|internet|key|kms|launch|lb|nat|network|placement|route|route53|s3|secretsmanager|security|sns|sqs|ssm|subnet|volume|vpc)(_|$)/;

/** How the local cluster of these stacks differs from the real one. */
export function differencesOf(
  stacks: readonly Stack[],
  needs: Needs,
  computer: { image?: string; architecture: string },
): string[] {
  const manifests = stacks.flatMap(manifestsOf);
  const types = stacks.flatMap(({ json }) => Object.keys(json.resource ?? {}));
  const about = (items: readonly string[], sentence: (list: string) => string) =>
    items.length === 0 ? [] : [sentence(shortList([...new Set(items)]))];
  const paths = (test: (manifest: NodesManifest) => unknown) => manifests.filter(test).map(({ path }) => path);
  const owned = new Set(manifests.flatMap(({ resources }) => resources));
  const instances = stacks.flatMap(({ json }) =>
    Object.keys(json.resource?.aws_instance ?? {}).map((name) => `aws_instance.${name}`),
  );
  const providers = stacks.flatMap(({ json }) => Object.keys(json.provider ?? {}));
  return [
    "Machines share this computer's kernel, processors, and memory, whatever their instance type and image.",
    "IAM policies and routes are not enforced. Only downloads leave the network.",
    ...Object.entries(BY_RESOURCE).flatMap(([type, text]) =>
      stacks.some((stack) => resourcesOf(stack, type).length > 0) ? text : [],
    ),
    ...about(
      computer.image === undefined ? [] : manifests.map(({ software }) => software.operatingSystem),
      (list) => `Machines boot the image ${computer.image} in place of ${list}.`,
    ),
    ...about(
      paths(({ software }) => software.sources.some(({ architecture }) => architecture !== computer.architecture)),
      (list) =>
        `${list} get this computer's architecture, ${computer.architecture}, so programs that they download for their own do not start.`,
    ),
    ...about(
      paths(({ operations }) => operations.access?.ssh),
      (list) => `SSH to ${list} uses a throwaway key, and ignores bastions, host keys, and security groups.`,
    ),
    ...about(
      paths(({ operations: { access, operatingSystem } }) => access && !access.ssh && operatingSystem.startsWith("Debian")),
      (list) => `Systems Manager reaches ${list}, although Debian's image on AWS lacks its agent.`,
    ),
    ...about(
      manifests.flatMap(({ secrets }) => secrets.map(({ name }) => name)),
      (list) => `Secrets have throwaway values: ${list}.`,
    ),
    ...about(
      needs.standIns.networks.map(({ blocks }) => blocks[0]),
      (list) => `The imported network ${list} is empty, apart from these machines.`,
    ),
    ...about(
      needs.replaced.flatMap(({ packages }) => packages),
      (list) => `These packages come from --packages, without a check of their signature: ${list}.`,
    ),
    ...about(
      needs.downloads.flatMap(({ file, ownChecksum }) => (ownChecksum && file) || []),
      (list) => `These files in --packages differ from the stack's checksums, and machines get them anyway: ${list}.`,
    ),
    ...about(
      [
        ...types.filter((type) => type.startsWith("aws_") && !IMITATED.test(type)),
        ...instances.filter((each) => !owned.has(each)),
      ],
      (list) => `Nothing runs behind ${list}.`,
    ),
    ...about(
      providers.filter((name) => !PROVIDERS.includes(name)),
      (list) => `The resources of these providers are left out: ${list}.`,
    ),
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
    const copies = Number(pool?.size ?? scaling?.min ?? 1) || 0;
    for (const { started } of operations.machines) {
      count += copies;
      mebibytes += copies * started.reduce((sum, service) => sum + (MEMORY[service] ?? 0), OF_MACHINE);
    }
  }
  return { count, bytes: mebibytes * 2 ** 20 };
}
