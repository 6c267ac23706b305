import { AwsCli } from "../aws/aws-cli";
import { RESTORE_BACKUP } from "../cluster/fixes";
import { listSnapshots, Snapshot, timeText, UNTAGGED } from "../cluster/snapshots";
import { Failure } from "../failure";
import { literal } from "../stacks/stacks";
import { shortList } from "../terminal/formats";
import { Choice, Component, isCopy, timesOf } from "./components";
import { assignToMembers, candidatesFor, completeSets, matchingSet, MAX_BACKUP_SPAN } from "./matching";

export interface SearchOptions {
  /** Domains or patterns of the old machines' names. */
  readonly from?: readonly string[];
  readonly cluster?: string;
  readonly before?: number;
  /** Old machines whose snapshot all members of their component get. */
  readonly member?: readonly string[];
}

/** Whether the user has given an option that chooses snapshots. */
export function isSearch({ before, from, cluster, member }: SearchOptions): boolean {
  return [before, from, cluster, member].some((value) => value !== undefined);
}

export interface Found {
  readonly choices: readonly Choice[];
  /** What the user should know about the choice, such as newer snapshots that form no complete set. */
  readonly notes: readonly string[];
}

/**
 * Finds the newest matching snapshots of components.
 *
 * @param deployed the clusters of the stack's volumes, if it has any
 */
export async function findSnapshots(
  aws: AwsCli,
  components: readonly Component[],
  options: SearchOptions,
  deployed: readonly string[],
): Promise<Found> {
  const all = await listSnapshots(aws, "tag:Name", patternsOf(components, options));
  if (all.length === 0) {
    throw noSnapshotsFailure(notFoundText(components, options), deployed);
  }
  return chooseSnapshots(all, components, options, deployed);
}

/** The snapshots that may belong to a component, in any cluster. */
export async function snapshotsOf(
  aws: AwsCli,
  component: Component,
  all: readonly Component[],
  options: SearchOptions,
): Promise<Snapshot[]> {
  const snapshots = await listSnapshots(aws, "tag:Name", patternsOf([component], options));
  return ofComponent(snapshots, component, all, options.from !== undefined);
}

function patternsOf(components: readonly Component[], { from }: SearchOptions): string[] {
  const patterns = components.flatMap(({ domainName, name }) =>
    (from ?? [domainOf(domainName)]).map((pattern) => `${pattern.includes("*") ? pattern : `*.${pattern}`} ${name}`),
  );
  return [...new Set(patterns)];
}

export function notFoundText(components: readonly Component[], options: SearchOptions): string {
  const names = patternsOf(components, options).map((pattern) => `"${pattern}"`);
  return `found no matching snapshots named ${names.join(" or ")}`;
}

/** Chooses the newest matching snapshots of components from a list, which must not be empty. */
export function chooseSnapshots(
  all: readonly Snapshot[],
  components: readonly Component[],
  options: SearchOptions,
  deployed: readonly string[],
): Found {
  const { from, before = Infinity, member = [] } = options;
  const candidatesOf = (component: Component, snapshots: readonly Snapshot[]) =>
    ofOneCluster(ofComponent(snapshots, component, components, from !== undefined), options.cluster, deployed);

  const tooEarly = () => {
    const ends = components.flatMap(
      (component) => completeSets(candidatesOf(component, all), component.hostnames.length).at(-1)?.[0].time ?? [],
    );
    const oldest =
      ends.length > 0
        ? `set is complete at ${timeText(Math.min(...ends))}`
        : `snapshot is from ${timeText(all[all.length - 1].time)}`;
    return new Failure(
      `--before ${timeText(before)} is too early, because the oldest ${oldest}`,
      "choose a later time, or omit --before",
    );
  };

  const listed = all.filter(({ time }) => time < before);
  if (listed.length === 0) {
    throw tooEarly();
  }
  const unknown = member.find((name) => !listed.some(({ hostname }) => hostname === name));
  if (unknown !== undefined) {
    throw new Failure(`--member ${unknown} has no snapshot`, `use one of ${hostsOf(listed)}`);
  }

  const choices: Choice[] = [];
  const notes: string[] = [];
  for (const component of components) {
    const { path, hostnames } = component;
    const candidates = candidatesOf(component, listed);
    const memberSnapshot = candidates.find(({ hostname }) => member.includes(hostname));
    const set = memberSnapshot === undefined ? matchingSet(candidates, hostnames.length) : undefined;
    if (memberSnapshot !== undefined) {
      choices.push({ component, snapshots: new Map(hostnames.map((hostname) => [hostname, memberSnapshot])) });
      notes.push(
        `${path} gets only the data of ${memberSnapshot.hostname}. If that member was down or behind, it lacks the newer changes.`,
      );
    } else if (set !== undefined) {
      choices.push({ component, snapshots: assignToMembers(set, hostnames) });
      if (candidates[0].time - set[0].time > MAX_BACKUP_SPAN) {
        notes.push(
          `${path} has newer snapshots, up to ${timeText(candidates[0].time)}, but no complete set of them; see --member.`,
        );
      }
    } else {
      notes.push(noSetText(component, candidates));
    }
  }

  if (choices.length === 0) {
    throw new Failure(notFoundText(components, options), notes.join(" ").replace(/\.$/, ""));
  }

  const times = choices.map((choice) => timesOf(choice).first);
  if (Math.max(...times) - Math.min(...times) > MAX_BACKUP_SPAN) {
    notes.push(
      `The components return to different times. For one time, add --before ${timeText(Math.min(...times) + MAX_BACKUP_SPAN)}.`,
    );
  }
  return { choices, notes };
}

/** @param deployed the clusters of the stack's volumes, unless the user looks for a different cluster */
function noSnapshotsFailure(notFound: string, deployed: readonly string[]): Failure {
  if (deployed.length === 0) {
    return new Failure(notFound, "set --from to the old cluster's domain, and check the account and the region");
  }
  const other = "To restore a different cluster's data, set --from to its domain";
  return deployed.every((cluster) => cluster === UNTAGGED)
    ? new Failure("no backup has run yet, because the deployed cluster has no `backup`", `${RESTORE_BACKUP}. ${other}`)
    : new Failure(
        "no backup has run yet, or the first one is not complete",
        `wait until \`status\` shows a last backup. ${other}`,
      );
}

/** @param isAnyDomain whether the old machines can have had a different domain */
function ofComponent(
  snapshots: readonly Snapshot[],
  component: Component,
  all: readonly Component[],
  isAnyDomain: boolean,
): Snapshot[] {
  const { name, hostnames, domainName } = component;
  const matchesDomain = (other: string) => isAnyDomain || other === domainName;
  const ofKind = snapshots.filter(
    (snapshot) => snapshot.name === name && matchesDomain(snapshot.fqdn.slice(snapshot.hostname.length + 1)),
  );
  const others = all.filter((other) => other !== component && other.name === name && matchesDomain(other.domainName));
  return candidatesFor(
    ofKind,
    hostnames,
    others.flatMap((other) => other.hostnames),
  );
}

function domainOf(domainName: string): string {
  if (literal(domainName) === undefined) {
    throw new Failure("the domain of the machines is known only to Terraform", "pass it with --from");
  }
  return domainName;
}

const hostsOf = (snapshots: readonly Snapshot[]) => shortList([...new Set(snapshots.map(({ hostname }) => hostname))].sort());

function noSetText({ path, hostnames }: Component, candidates: readonly Snapshot[]): string {
  if (candidates.some(isCopy)) {
    return (
      `${path} needs exactly one copy for each of its ${hostnames.length} members within an hour, and those of ${hostsOf(candidates)} form no such set. ` +
      "Write the copies of one backup into snapshotIds yourself, or give all members the snapshot of a healthy one with --member."
    );
  }
  return candidates.length === 0
    ? `${path} has no snapshots.`
    : `${path} needs ${hostnames.length} snapshots of one hour, and those of ${hostsOf(candidates)} form no such set. Choose the old machines ` +
        "with --from, or give all members the snapshot of a healthy one with --member.";
}

/** Keeps the snapshots of one cluster. Clusters in different VPCs can have the same host names. */
function ofOneCluster(
  snapshots: readonly Snapshot[],
  chosen: string | undefined,
  deployed: readonly string[],
): readonly Snapshot[] {
  const newestPerCluster = snapshots.filter(
    (snapshot) => snapshots.find(({ cluster }) => cluster === snapshot.cluster) === snapshot,
  );
  const wanted =
    chosen ?? deployed.find((id) => id !== UNTAGGED && newestPerCluster.some(({ cluster }) => cluster === id)) ?? deployed.at(0);
  if (chosen !== undefined || newestPerCluster.some(({ cluster }) => cluster === wanted)) {
    return snapshots.filter(({ cluster }) => cluster === wanted);
  }
  if (newestPerCluster.length > (wanted === undefined ? 1 : 0)) {
    const list = newestPerCluster.map(({ cluster, time }) => `${cluster} until ${timeText(time)}`).join(", ");
    throw new Failure(
      `the snapshots of ${hostsOf(snapshots)} belong to ${wanted === undefined ? "several clusters" : "other clusters"}: ${list}`,
      "choose one with --cluster, by the ID of its DNS zone",
    );
  }
  return snapshots;
}

/** The code that the user must add to the properties of a component. */
export function programText(choice: Choice): string {
  const { component, snapshots } = choice;
  const { first, last } = timesOf(choice);
  const [{ cluster }] = snapshots.values();
  const gibibytes = Math.max(...[...snapshots.values()].map((snapshot) => snapshot.gibibytes));
  return [
    `${component.path}, from ${timeText(first)}${timeText(last) === timeText(first) ? "" : ` to ${timeText(last)}`} (cluster ${cluster}):`,
    `  ${component.name === "mesos-master" ? "workDirVolume" : "dataVolume"}: {`,
    ...(gibibytes > component.gibibytes ? [`    size: Size.gibibytes(${gibibytes}),`] : []),
    "    snapshotIds: {",
    ...[...snapshots].map(([hostname, { id, fqdn }]) => `      "${hostname}": "${id}", // ${fqdn}`),
    "    },",
    "  },",
  ].join("\n");
}
