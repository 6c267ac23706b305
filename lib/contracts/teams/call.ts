import { program } from "../../bundler/program";
import { hasReleaseCommand } from "../programs/release-command";
import { teamDocumentName, teamParameterName } from "./published";
import { Probe, TeamRequest } from "./request";

/** Sends a request from the team's computer, and waits for its end. */
export const TEAM_REQUEST = program(
  "terraform/aws-cli.sh",
  "terraform/command-pace.sh",
  "terraform/command-progress.sh",
  "terraform/command-results.sh",
  "terraform/team-request.sh",
);

/** Before `TEAM_REQUEST` prints this, nothing has changed. */
export const SENDING = "mesos-constructs: sending the request";

export const PROBE: Probe = { action: "probe" };

export type TeamAction = Exclude<TeamRequest, Probe>;

export interface TeamNames {
  readonly clusterName: string;
  readonly teamName: string;
}

/** The local by which `logs` and `run` find the teams that a stack imports. */
export interface TeamLocal {
  readonly mesosConstructsTeam: TeamNames;
}

/** For elections, and for the queue of the SSM agent. */
const SPARE_SECONDS = 1800;

/** The variables of `TEAM_REQUEST`, without the compressed requests and those of the AWS CLI. */
export function requestVariables({ clusterName, teamName }: TeamNames, request: TeamAction): Record<string, string> {
  // A rollback can take as long as its release, and so can its command.
  const seconds =
    request.action === "deploy-application"
      ? (hasReleaseCommand(request.definition) ? 3 : 2) * (request.maxSeconds ?? request.seconds)
      : request.seconds;
  return {
    PARAMETER: teamParameterName(clusterName, teamName),
    DOCUMENT: teamDocumentName(clusterName, teamName),
    FRAMEWORK: request.action.endsWith("-job") ? "metronome" : "marathon",
    SECONDS_TO_RUN: String(seconds + SPARE_SECONDS),
  };
}
