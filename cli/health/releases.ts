// What commands say about unfinished releases. `programs/api/releases/open_releases.py` explains the danger.
import { Obstacle } from "../failure";
import { shortList } from "../terminal/formats";

export const ELECTION_RISK = "an election can make Marathon kill the old instances before the new ones are healthy";

export const FINISH_RELEASE = "if it has failed, deploy a working version, or roll back its deployment in Marathon";

export function describeReleases(ids: readonly string[]): string {
  return `the ${ids.length === 1 ? "release" : "releases"} of ${shortList(ids)}`;
}

/**
 * The reason to postpone an election.
 *
 * @param releasing the IDs of the applications and pods in an unfinished release
 * @param accepted the values of `--accept-loss`. Omit it if the command cannot accept this loss
 */
export function releaseObstacle(releasing: readonly string[], accepted?: readonly string[]): Obstacle | undefined {
  const ids = releasing.filter((id) => accepted?.includes(id) !== true);
  if (ids.length === 0) {
    return undefined;
  }
  const alternative = accepted === undefined ? "" : `, or accept an outage with --accept-loss ${ids[0]}`;
  return {
    what: `${describeReleases(ids)}, because ${ELECTION_RISK}`,
    fix: `${FINISH_RELEASE}. Then run this command again${alternative}`,
  };
}
