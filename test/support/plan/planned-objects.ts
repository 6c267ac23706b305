import { TerraformStack } from "cdktf";
import { Plan } from "./plan";

/** The contents of a stack's objects in S3, keyed by bucket and key. */
export function plannedObjects(stack: TerraformStack): Record<string, string> {
  const plan = Plan.of(stack);
  return Object.fromEntries(
    plan
      .ofType("aws_s3_object")
      .map((object) => [`${plan.text(object, "bucket")}/${plan.text(object, "key")}`, plan.text(object, "content") ?? ""]),
  );
}
