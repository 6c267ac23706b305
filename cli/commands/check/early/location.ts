import { awsOf, checkedLocation } from "../../../aws/account";
import { AwsCli } from "../../../aws/aws-cli";
import { Failure } from "../../../failure";
import { resourcesOf } from "../../../stacks/resources";
import { literal, Stack } from "../../../stacks/stacks";
import { ok, verdictOf } from "../findings";

/** A stack with the AWS CLI for its provider. */
export interface Located {
  readonly stack: Stack;
  readonly aws: AwsCli;
  /** The account and the region. Undefined unless they are certainly Terraform's. */
  readonly location?: string;
  /** Why they are not. */
  readonly doubt?: string;
}

/** In a different account or region, a running cluster would seem to be new. So this guesses less than the commands do. */
export async function locate(original: Stack): Promise<Located> {
  let stack = original;
  const { result, detail } = await verdictOf(async () => {
    stack = await withRegion(original);
    return ok(await checkedLocation(stack));
  });
  return { stack, aws: awsOf(stack), ...(result === "ok" ? { location: detail } : { doubt: detail }) };
}

async function withRegion(stack: Stack): Promise<Stack> {
  const { provider = {}, json } = stack;
  const machines = ["aws_instance", "aws_autoscaling_group"].flatMap((type) => resourcesOf(stack, type));
  if (provider.region !== literal(provider.region) || machines.some((each) => "region" in each)) {
    throw new Failure(`the region of ${stack.name} is unclear`, "use a literal value or a variable");
  }
  if ("endpoints" in provider) {
    throw new Failure(`the AWS CLI cannot use the endpoints of the provider of ${stack.name}`, "use AWS_ENDPOINT_URL");
  }
  if (provider.region !== undefined) {
    return stack;
  }
  // The provider looks in the same order.
  const ofProfile = () =>
    new AwsCli(undefined, { profile: literal(provider.profile) }).output(() => ["configure", "get", "region"]);
  const region = process.env.AWS_REGION || process.env.AWS_DEFAULT_REGION || (await ofProfile()).trim();
  const completed = { ...provider, region };
  const aws = json.provider?.aws?.map((each) => (each === provider ? completed : each));
  return { ...stack, provider: completed, json: { ...json, provider: { aws } } };
}
