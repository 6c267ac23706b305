import type { HealthCheck, HttpHealth } from "../../lib/machine/health-check";
import { ClusterMachine } from "../cluster/cluster-machine";
import { onAnyMachine } from "../cluster/frameworks";
import { Obstacle } from "../failure";
import { NoAnswer, readingOf } from "../health/reading";
import { ELECTION_RISK, releaseObstacle } from "../health/releases";
import { askForReleases, ReleasesReport } from "../health/reports";
import { SECONDS_TO_ELECT } from "../rolling/handover";
import { printError } from "../terminal/output";

/**
 * Postpones the elections of a resize or a move while a release is unfinished. It finds the Marathons by their health checks,
 * because no manifest has those on the old hosts of a move.
 */
export class ReleaseCheck {
  /** When each Marathon stopped answering, by the name of its service. */
  private readonly silentSince = new Map<string, number>();

  /**
   * @param machines returns the machines that exist now
   * @param accepted the values of `--accept-loss`. Omit it if the command cannot accept this loss
   */
  public constructor(
    private readonly machines: () => readonly ClusterMachine[],
    private readonly accepted?: readonly string[],
  ) {}

  public async obstacle(): Promise<Obstacle | undefined> {
    const services = new Set(this.machines().flatMap(({ checks }) => checks.filter(isMarathon).map(({ service }) => service)));
    const obstacles = await Promise.all([...services].map((service) => this.obstacleOf(service)));
    return obstacles.find((obstacle) => obstacle !== undefined);
  }

  private async obstacleOf(service: string): Promise<Obstacle | undefined> {
    const answer = await readingOf(this.ask(service));
    if (!(answer instanceof NoAnswer)) {
      this.silentSince.delete(service);
      return releaseObstacle(answer.releasing, this.accepted);
    }

    const since = this.silentSince.get(service) ?? Date.now();
    this.silentSince.set(service, since);
    if (Date.now() - since < SECONDS_TO_ELECT * 1000) {
      const what = `${service}, which may have an unfinished release: ${answer.error.message}`;
      return { what, fix: "repair it, and run this command again" };
    }
    // No deployment can repair Marathon during a change of voters, and the voters must not stay between two stages.
    printError(`WARNING: ${service} does not answer. If a release is unfinished, ${ELECTION_RISK}.`);
    return undefined;
  }

  private ask(service: string): Promise<ReleasesReport> {
    const checksOn = ({ checks }: ClusterMachine) => checks.filter(isMarathon).filter((check) => check.service === service);
    return onAnyMachine(
      this.machines().filter((machine) => checksOn(machine).length > 0),
      (machine) => askForReleases(machine, checksOn(machine)[0]),
    );
  }
}

function isMarathon(check: HealthCheck): check is HttpHealth {
  return check.kind === "http" && check.path === "/v2/leader";
}
