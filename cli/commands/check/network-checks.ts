import { awsOf, checkedLocation } from "../../aws/account";
import { AwsCli } from "../../aws/aws-cli";
import { groupsOf } from "../../collections";
import { withoutEscapes } from "../../stacks/manifests";
import { copiesOf, machinesProvider, metadataOf, providerOf, resourcesOf } from "../../stacks/resources";
import { literal, Stack } from "../../stacks/stacks";
import { mapConcurrently } from "../../subprocess/subprocess";
import { failed, fault, Finding, notTried, ok, Verdict, verdictOf, warning } from "./findings";
import { Counted, ELASTIC_IPS, NETWORK_QUOTAS, NetworkQuota } from "./network-quotas";
import { increaseCommand, Limit, limitOf, notRead } from "./service-quotas";

/** The resources of a stack that have one provider. */
interface NetworkPart {
  readonly stack: Stack;
  /** Such as `aws` or `aws.other`. */
  readonly provider: string;
}

/** How much of a quota the stacks and the other resources take. */
interface Usage {
  readonly zone?: string;
  readonly needed: number;
  readonly others: number;
  /** The planned resources that are certainly new. */
  readonly missing: number;
  /** The planned resources that have no name, and can be among the others. */
  readonly unnamed: number;
}

/**
 * Compares the quotas of networks with all stacks that share an account and a region, including stacks without machines.
 *
 * @param chosen the value of `--provider`
 */
export async function checkNetworkQuotas(stacks: readonly Stack[], chosen?: string): Promise<Finding[]> {
  const parts = networkParts(stacks).filter(({ provider }) => chosen === undefined || provider === chosen);
  const located = await mapConcurrently(parts, async (part) => {
    const verdict = await verdictOf(async () => ok(await checkedLocation(part.stack)));
    return { ...part, location: verdict.detail, problem: verdict.result === "ok" ? undefined : verdict };
  });
  const findings = located.flatMap(({ stack: { name }, problem }): Finding[] =>
    problem === undefined
      ? []
      : [
          {
            ...problem,
            kind: "quota",
            name: `network of ${name}`,
            result: "warning",
            detail: `not checked: ${problem.detail}`,
            neededBy: [name],
          },
        ],
  );
  const reachable = located.filter(({ problem }) => problem === undefined);
  for (const together of groupsOf(reachable, ({ location }) => location)) {
    findings.push(...(await mapConcurrently(NETWORK_QUOTAS, (quota) => compare(quota, together))).flat());
  }
  return findings;
}

/** Compares only the quota that a second cluster already exceeds, for the stacks whose account and region are known. */
export async function checkElasticIps(
  stacks: ReadonlyArray<{ readonly stack: Stack; readonly location?: string }>,
): Promise<Finding[]> {
  const parts = stacks.flatMap(({ stack, location }) =>
    location === undefined ? [] : { stack, location, provider: machinesProvider(stack) },
  );
  const groups = groupsOf(parts, ({ location }) => location);
  return (await mapConcurrently(groups, (together) => compare(ELASTIC_IPS, together))).flat();
}

/** The parts of a stack follow the providers of its machines, but a network can have a different one. */
function networkParts(stacks: readonly Stack[]): NetworkPart[] {
  // The parts of a stack share its resources.
  const distinct = new Map(stacks.map((stack) => [stack.json.resource, stack]));
  return [...distinct.values()].flatMap((whole) => {
    const providers = new Set(NETWORK_QUOTAS.flatMap(({ type }) => resourcesOf(whole, type).map(providerOf)));
    return [...providers].map((provider) => {
      const [, alias] = provider.split(".");
      const own = stacks.find((each) => each.json.resource === whole.json.resource && each.provider?.alias === alias);
      const settings = whole.json.provider?.aws?.find((each) => each.alias === alias) ?? {};
      const hasAmbiguousRegion = settings.region !== literal(settings.region);
      const name = `${whole.name.split(" ")[0]}${alias === undefined ? "" : ` (${alias})`}`;
      return { provider, stack: own ?? { ...whole, name, provider: settings, hasAmbiguousRegion } };
    });
  });
}

async function compare(quota: NetworkQuota, parts: readonly NetworkPart[]): Promise<Finding[]> {
  const aws = awsOf(parts[0].stack);
  const blocks = parts.flatMap(({ stack, provider }) =>
    resourcesOf(stack, quota.type, provider)
      .filter((resource) => quota.counts?.(resource) ?? true)
      .map((resource) => {
        const name = literal((resource.tags as { Name?: string } | undefined)?.Name);
        const zone = quota.zoneOf?.(resource, stack);
        const copies = quota.zoneOf !== undefined && zone === undefined ? undefined : copiesOf(resource);
        return { stack: stack.name, path: metadataOf(resource).path, name: name && withoutEscapes(name), zone, copies };
      }),
  );
  const reason = `its number${quota.zoneOf === undefined ? "" : " or zone"} is known only after apply`;
  const uncounted = blocks.flatMap(({ stack, path = stack, copies }): Finding[] =>
    copies === undefined ? [{ kind: "quota", name: `${quota.name} of ${path}`, ...notTried(reason), neededBy: [stack] }] : [],
  );
  const planned = blocks.flatMap((block) => Array.from({ length: block.copies ?? 0 }, () => block));
  if (planned.length === 0) {
    return uncounted;
  }
  const neededBy = planned.map(({ stack }) => stack);
  const row = (place: string | undefined, verdict: Verdict): Finding[] => [
    { kind: "quota", name: `${quota.name} in ${place ?? aws.region}`, ...verdict, neededBy },
    ...uncounted,
  ];
  try {
    const existing = await quota.existing(aws);
    const { limit, isDefault } = await limitOf(aws, quota);
    const usages = groupsOf(planned, ({ zone }) => zone).map((inZone) => usageOf(inZone, existing));
    // One row is enough, for the fullest zone that gets new resources.
    const growing = usages.filter(({ missing, unnamed }) => missing + unnamed > 0);
    const [fullest] = (growing.length > 0 ? growing : usages).sort((a, b) => b.needed + b.others - a.needed - a.others);
    return row(fullest.zone, verdictFor(fullest, { limit, isDefault }, quota, aws));
  } catch (error) {
    return row(undefined, notRead("not checked", error, quota.reads));
  }
}

/** `check` has no state, so it recognizes the stacks' resources by their names. */
function usageOf(planned: readonly Counted[], existing: readonly Counted[]): Usage {
  const [{ zone }] = planned;
  const others = existing.filter((each) => each.zone === zone).map(({ name }) => name);
  const named = planned.filter(({ name }) => name !== undefined);
  const missing = named.filter(({ name }) => {
    const index = others.indexOf(name);
    others.splice(index, index < 0 ? 0 : 1);
    return index < 0;
  });
  return { zone, needed: planned.length, others: others.length, missing: missing.length, unnamed: planned.length - named.length };
}

function verdictFor(
  { needed, others, missing, unnamed }: Usage,
  { limit, isDefault }: Limit,
  quota: NetworkQuota,
  aws: AwsCli,
): Verdict {
  const detail = `the stacks need ${needed}, ${others === 0 ? "" : `others use ${others}, `}and the quota is ${limit}`;
  const fix = `use fewer ${quota.name}, or run \`${increaseCommand(aws, quota, needed + others)}\``;
  if (needed + others <= limit) {
    return ok(detail);
  }
  if (missing + unnamed === 0) {
    return ok(`${detail}, but the stacks need no new ones`);
  }
  const mayExist = Math.min(unnamed, others);
  return missing + unnamed === mayExist || needed + others - mayExist <= limit
    ? warning(`${detail}, but those without a literal tag Name can count twice`, fix)
    : (isDefault ? failed : fault)(detail, fix);
}
