import { AwsCli } from "../../aws/aws-cli";
import { Failure } from "../../failure";
import { AWS } from "../../launcher";
import { Verdict, warning } from "./findings";

/** A quota in Service Quotas. */
export interface QuotaId {
  readonly service: "ec2" | "vpc";
  readonly code: string;
}

export interface Limit {
  readonly limit: number;
  readonly isDefault: boolean;
}

/** Service Quotas can lack an account's own value, and then has only the default. */
export async function limitOf(aws: AwsCli, { service, code }: QuotaId): Promise<Limit> {
  let isDefault = false;
  const read = (operation: string) =>
    aws.json<{ Quota?: { Value?: number } }>(["service-quotas", operation, "--service-code", service, "--quota-code", code]);
  const { Quota: quota } = await read("get-service-quota").catch((error: Error) => {
    isDefault = error.message.includes("NoSuchResource");
    return isDefault ? read("get-aws-default-service-quota") : Promise.reject(error);
  });
  if (typeof quota?.Value !== "number") {
    throw new Failure(`Service Quotas has no value for ${code}`, "look up the quota in the AWS console");
  }
  return { limit: quota.Value, isDefault };
}

/** The command that asks AWS for a higher quota. */
export function increaseCommand({ region }: AwsCli, { service, code }: QuotaId, value: number): string {
  const options = `--service-code ${service} --quota-code ${code} --desired-value ${value} --region ${region}`;
  return `${AWS} service-quotas request-service-quota-increase ${options}`;
}

/**
 * An identity can deploy without these permissions, so this is no failure.
 *
 * @param reads the actions of EC2 that the comparison needs
 */
export function notRead(what: string, error: unknown, reads: readonly string[]): Verdict {
  if (!(error instanceof Failure)) {
    return { ...warning(`${what}: ${(error as Error).message}`, "try again"), isUnread: true };
  }
  const actions = ["servicequotas:GetServiceQuota", "GetAWSDefaultServiceQuota", `ec2:${reads[0]}`, ...reads.slice(1)];
  const isDenied = /AccessDenied|UnauthorizedOperation/.test(error.what);
  const fix = isDenied ? `allow ${new Intl.ListFormat("en").format(actions)}` : error.fix;
  return { ...warning(`${what}: ${error.what}`, fix), isUnread: true };
}
