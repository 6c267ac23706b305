import { capitalized } from "../terminal/formats";
// Which elections follow from stopping a service, and how to say that. This file does not read a cluster, so that `review` can use it.

/** The services with a leader, in the order in which they depend on each other. */
const SERVICES = ["ZooKeeper", "Masters", "Marathon", "Metronome"] as const;

export type ElectingService = (typeof SERVICES)[number];

/** The same plan can kill tasks for other reasons. */
const TASKS = "Outside a release, tasks keep running.";

/** What some work stops or restarts. */
export interface Stops {
  /** The services whose leader stops. */
  readonly leaders?: readonly ElectingService[];
  /** The services of which a member stops that may be the leader. */
  readonly members?: readonly ElectingService[];
  /** The services of which a member stops that is not the leader. */
  readonly followers?: readonly ElectingService[];
  /** The frameworks that use the stopped ZooKeeper or masters. */
  readonly frameworks?: readonly ElectingService[];
}

export interface Elections {
  readonly certain: readonly ElectingService[];
  readonly possible: readonly ElectingService[];
}

/**
 * The elections that follow from the stops.
 *
 * Marathon and Metronome share their scheduler. Its leader exits when the leading master changes, and when its connection to ZooKeeper breaks.
 * An election of ZooKeeper breaks every connection, and the stop of a follower breaks those to that member. The masters connect again instead.
 * They keep their leader unless ZooKeeper is away for longer than their session lasts.
 */
export function electionsAfter({ leaders = [], members = [], followers = [], frameworks = [] }: Stops): Elections {
  const certain = [...leaders, ...(leaders.some(isQuorum) ? frameworks : [])];
  const possible = [...members, ...(members.some(isQuorum) || followers.includes("ZooKeeper") ? frameworks : [])];
  return {
    certain: SERVICES.filter((service) => certain.includes(service)),
    possible: SERVICES.filter((service) => possible.includes(service) && !certain.includes(service)),
  };
}

/** A sentence that names the elections. Undefined if there are none. */
export function electionSentence(stops: Stops): string | undefined {
  const { certain, possible } = electionsAfter(stops);
  if (certain.length === 0) {
    return possible.length === 0 ? undefined : capitalized(`${namesOf(possible)} may have no leader during an election.`);
  }
  const others = possible.length === 0 ? "" : `, and ${namesOf(possible)} may have none`;
  return capitalized(`${namesOf(certain)} will have no leader during an election${others}.`);
}

/** A sentence that says why frameworks restart although the work does not stop them. Undefined if they do not. */
export function frameworkSentence({ leaders = [], members = [], followers = [], frameworks = [] }: Stops): string | undefined {
  const losses = [
    ...([...leaders, ...members, ...followers].includes("ZooKeeper") ? ["its connection to ZooKeeper"] : []),
    ...([...leaders, ...members].includes("Masters") ? ["the leading master"] : []),
  ];
  const names = SERVICES.filter((service) => frameworks.includes(service));
  if (losses.length === 0 || names.length === 0) {
    return undefined;
  }
  const subject = names.length === 1 ? `${names[0]}'s leader` : `The leader of ${names.join(" or ")}`;
  return `${subject} exits whenever it loses ${losses.join(" or ")}, and starts again by itself.`;
}

/** The lines of a command's plan that announce the elections, if there are any. */
export function electionLines(stops: Stops): string[] {
  const sentence = electionSentence(stops);
  return sentence === undefined ? [] : linesOf(`${sentence} ${TASKS}`, stops);
}

/**
 * The lines for work that stops a majority, so that an election must wait for its end.
 *
 * @param until the end, as a clause such as "you deploy the stack"
 */
export function postponedElectionLines(stops: Stops, until: string): string[] {
  const { certain } = electionsAfter(stops);
  const sentence = `${namesOf(certain)} will have no leader until ${until}, and will then hold an election.`;
  return certain.length === 0 ? [] : linesOf(capitalized(sentence), stops);
}

/** The greatest number of elections that the planned restarts cause. */
export type ElectionCounts = Readonly<Record<"ZooKeeper" | "Masters", number>>;

/** The lines for work that stops leaders again and again. */
export function countedElectionLines(counts: ElectionCounts, frameworks: readonly ElectingService[]): string[] {
  const leaders = (["ZooKeeper", "Masters"] as const).filter((service) => counts[service] > 0);
  const parts = leaders.map(
    (service) => `up to ${counts[service]} ${counts[service] === 1 ? "election" : "elections"} of ${namesOf([service])}`,
  );
  return parts.length === 0 ? [] : linesOf(`Expect ${parts.join(", and ")}. ${TASKS}`, { leaders, frameworks });
}

function linesOf(interruption: string, stops: Stops): string[] {
  const frameworks = frameworkSentence(stops);
  return [`INTERRUPTION: ${interruption}`, ...(frameworks === undefined ? [] : [frameworks])];
}

function isQuorum(service: ElectingService): boolean {
  return service === "ZooKeeper" || service === "Masters";
}

function namesOf(services: readonly ElectingService[]): string {
  return new Intl.ListFormat("en").format(services.map((service) => (service === "Masters" ? "the masters" : service)));
}
