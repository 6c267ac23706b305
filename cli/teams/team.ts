import { gzipSync } from "node:zlib";
import { PROBE, requestVariables, TEAM_REQUEST, TeamAction, TeamNames } from "../../lib/contracts/teams/call";
import { PublishedTeam, teamParameterName } from "../../lib/contracts/teams/published";
import { parseJson } from "../../lib/core/parse-json";
import { awsOf, checkedLocation } from "../aws/account";
import { AwsCli } from "../aws/aws-cli";
import { Failure } from "../failure";
import { teamImportsOf } from "../stacks/manifests";
import { StackReader } from "../stacks/stacks";
import { ProcessResult, tryProcess } from "../subprocess/subprocess";
import { checkId, isApplication } from "../tasks/task";

const compressed = (request: object) => gzipSync(JSON.stringify(request)).toString("base64");

/** A cluster as a team reaches it: through its document and its log group. */
export class Team {
  /** The team of an application or a job. Undefined if the stacks have machines, or import no cluster. */
  public static async find(read: StackReader, stackName: string | undefined, id: string): Promise<Team | undefined> {
    const imports = teamImportsOf(read(stackName === undefined ? [] : [stackName]));
    if (imports.length === 0) {
      return undefined;
    }

    checkId(id);
    const owners = imports.filter(({ names }) => id.startsWith(isApplication(id) ? `/${names.teamName}/` : `${names.teamName}.`));
    if (owners.length === 0) {
      const { teamName } = imports[0].names;
      throw new Failure(`${id} does not belong to the team ${teamName}`, `write it like /${teamName}/web or ${teamName}.report`);
    }
    if (owners.length > 1) {
      const places = owners.map(({ stack, names }) => `${names.clusterName} in the stack ${stack.name}`);
      throw new Failure(`${id} can belong to ${places.join(", or to ")}`, "choose a stack with one cluster with --stack");
    }

    const [{ stack, names }] = owners;
    await checkedLocation(stack);
    return new Team(names, awsOf(stack));
  }

  private constructor(
    public readonly names: TeamNames,
    public readonly aws: AwsCli,
  ) {}

  /** Undefined if the cluster has no `taskLogs`. */
  public async logGroup(): Promise<string | undefined> {
    const name = teamParameterName(this.names.clusterName, this.names.teamName);
    const { Parameter } = await this.aws.json<{ Parameter: { Value: string } }>(["ssm", "get-parameter", "--name", name]);
    const logGroup = parseJson<PublishedTeam>(Parameter.Value)?.logGroup;
    if (logGroup === undefined) {
      throw new Failure(`the parameter ${name} does not describe a team`, "ask the platform to deploy its stack again");
    }
    return logGroup === "" ? undefined : logGroup;
  }

  public async send(request: TeamAction): Promise<ProcessResult> {
    const env = {
      ...(await this.aws.variables(request.seconds)),
      ...requestVariables(this.names, request),
      PROBE: compressed(PROBE),
      REQUEST: compressed(request),
      // After a lost answer, a retry of the AWS CLI would start a second run.
      AWS_MAX_ATTEMPTS: "1",
    };
    // The script has its own time limits.
    return tryProcess("sh", () => ["-c", TEAM_REQUEST], { env, seconds: Infinity });
  }
}
