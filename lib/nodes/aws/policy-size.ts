import { IamRole } from "../../core/aws";
import { ErrorDetails } from "../../core/errors";
import { TOKEN } from "../../core/tokens";
import { WarningDetails } from "../../core/warning-ids";
import { literalRegionOf } from "../../terraform/aws-provider";
import { argumentOf, elementOf, withLazyText } from "../../terraform/reference-sources";
import { referenceOf } from "../../terraform/references";

/** IAM's limit for all inline policies of a role together. */
export const MAX_POLICY_CHARACTERS = 10_240;

const SHORTEST_REGION = "us-east-1";
const ACCOUNT = "123456789012";

/** The numbers of characters to assume for references. */
const LENGTHS = {
  shortest: { arn: secretArn(SHORTEST_REGION, "a").length, name: 3 },
  typical: { arn: 110, name: 20 },
};

/** The partition, the service, the region, and the account of an ARN. */
const START_OF_ARN = /"arn:([^:"]*):([\w-]+):([^:"]*):([^:"]*):/g;

/** A reference that is a whole list item is an ARN. */
const WHOLE_ITEM = new RegExp(`(?<=[[,]")${TOKEN.source}(?=")`, "g");

/** The number of characters of a role's policies, whose references are known only after apply. Call this only during synthesis. */
export function policySize(role: IamRole, policies: string, estimate: keyof typeof LENGTHS): number {
  const lengths = LENGTHS[estimate];
  const ownRegion = literalRegionOf(role) ?? SHORTEST_REGION;
  const likelyRegion = estimate === "typical" ? ownRegion : SHORTEST_REGION;

  const start = (_: string, partition: string, service: string, region: string, account: string) => {
    const name = referenceOf(region)?.identifier.startsWith("data.aws_region.") === true ? ownRegion : likelyRegion;
    return `"arn:${partition.replace(TOKEN, "aws")}:${service}:${region.replace(TOKEN, name)}:${account.replace(TOKEN, ACCOUNT)}:`;
  };
  const wholeArn = (token: string) => {
    const name = nameOfSecret(token);
    return name === undefined ? "x".repeat(lengths.arn) : secretArn(likelyRegion, name);
  };
  const filled = withLazyText(role, policies).replace(START_OF_ARN, start).replace(WHOLE_ITEM, wholeArn);
  return filled.replace(TOKEN, "x".repeat(lengths.name)).length;
}

/** Warns about policies that fit only if their references are short. */
export function likelyTooLong(role: IamRole, policies: string, { what, fix }: ErrorDetails): WarningDetails | undefined {
  const size = policySize(role, policies, "typical");
  return size > MAX_POLICY_CHARACTERS
    ? { id: "policy-size", what: `${what}, and with references of a typical length they have about ${size}`, fix }
    : undefined;
}

/** The literal name of a secret of this app, for a reference to its ARN. */
function nameOfSecret(token: string): string | undefined {
  const secret = referenceOf(token)?.identifier.includes("aws_secretsmanager_secret.") === true ? elementOf(token) : undefined;
  const name = secret && argumentOf(secret, "name");
  return name?.includes("${") === false ? name : undefined;
}

function secretArn(region: string, name: string): string {
  return `arn:aws:secretsmanager:${region}:${ACCOUNT}:secret:${name}-123456`;
}
