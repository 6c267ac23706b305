import { Construct } from "constructs";
import { DataAwsCallerIdentity, DataAwsPartition, IamPolicy } from "../core/aws";
import { regionOf } from "../nodes/aws/location";
import { repeatForNewMachines } from "../terraform/repeated-steps";
import { renderTemplate } from "../terraform/template";

export interface TeamPolicyProps {
  readonly teamName: string;
  readonly documentName: string;
  readonly parameterName: string;
  /** Tags would not do, because the machines of two clusters can have the same names. */
  readonly instanceArns: readonly string[];
  readonly logGroup?: string;
  readonly tags?: Record<string, string>;
}

/** Creates the policy for a team's pipeline. It lacks CancelCommand, which IAM cannot limit to the team's own commands. */
export function createTeamPolicy(scope: Construct, props: TeamPolicyProps): IamPolicy {
  const { teamName, documentName, parameterName, instanceArns, logGroup, tags } = props;
  const { partition } = new DataAwsPartition(scope, "partition");
  const { accountId } = new DataAwsCallerIdentity(scope, "account");
  const arn = (service: string, resource: string) => `arn:${partition}:${service}:${regionOf(scope)}:${accountId}:${resource}`;
  const allow = (Action: string[], Resource: string[]) => ({ Effect: "Allow", Action, Resource });

  const statements = [
    allow(["ssm:SendCommand"], [arn("ssm", `document/${documentName}`), ...instanceArns]),
    allow(["ssm:GetParameter"], [arn("ssm", `parameter${parameterName}`)]),
    // These have no resources in IAM.
    allow(["ssm:GetCommandInvocation", "ec2:DescribeNetworkInterfaces"], ["*"]),
  ];
  if (logGroup !== undefined) {
    const group = arn("logs", `log-group:${logGroup}`);
    statements.push(allow(["logs:FilterLogEvents", "logs:GetLogEvents", "logs:DescribeLogStreams"], [group, `${group}:*`]));
  }

  const policy = new IamPolicy(scope, "team-policy", {
    namePrefix: `${teamName}-`,
    path: "/mesos-teams/",
    policy: renderTemplate(JSON.stringify({ Version: "2012-10-17", Statement: statements })),
    tags,
  });
  repeatForNewMachines(policy);
  return policy;
}
