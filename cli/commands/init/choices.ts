import { CLUSTER_NAME, SMALL_REGION } from "../../../lib/contracts/new-cluster";
import { TEAM_NAME } from "../../../lib/contracts/teams/published";
import { Failure } from "../../failure";

/** The options of the command. */
export interface Choices {
  readonly name: string;
  readonly region: string;
  readonly trial?: boolean;
  /** With a team, `name` and `region` are those of the platform's cluster. */
  readonly team?: string;
}

/** What the command `cost` estimates for a new project, rounded up. */
export const MONTHLY_DOLLARS = { trial: 210, production: 710 };

/** A `MesosTeam` of separate constructs can have a longer `clusterName` than a `MesosCluster`. */
const TEAM_CLUSTER_NAME = {
  description: "up to 63 lowercase letters, digits, and dashes",
  accepts: (name: string) => /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name),
};

/** Refuses the values that `MesosCluster` would refuse only after the installation. */
export function checkChoices({ name, region, team }: Choices): void {
  if (team !== undefined && !TEAM_NAME.test(team)) {
    throw new Failure(
      `--team must be up to 32 lowercase letters, digits, and single dashes, starting with a letter, got ${JSON.stringify(team)}`,
      "use the name that the platform has given the team, such as search",
    );
  }

  const allowed = team === undefined ? CLUSTER_NAME : TEAM_CLUSTER_NAME;
  if (!allowed.accepts(name)) {
    throw new Failure(`--name must be ${allowed.description}, got ${JSON.stringify(name)}`, "use a name such as prod");
  }

  if (!/^[a-z]{2,4}(-[a-z]+)?-(central|north|south|(north|south)?(east|west))-\d$/.test(region)) {
    throw new Failure(`--region must be an AWS region, got ${JSON.stringify(region)}`, "use a name such as eu-west-1");
  }

  if (team === undefined && region === SMALL_REGION) {
    throw new Failure(`--region must have three availability zones, got "${region}"`, "use a region such as us-west-2");
  }
}
