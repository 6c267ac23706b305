import { ErrorDetails } from "../core/errors";
import type { TerraformDataSource, TerraformResource } from "../core/terraform";
import { WarningDetails } from "../core/warning-ids";

type Element = TerraformResource | TerraformDataSource;

/** For each type of resource, the inputs with an ARN that AWS accepts only from the resource's own region. */
const REGIONAL_INPUTS: Readonly<Record<string, string[] | undefined>> = {
  aws_cloudwatch_metric_alarm: ["alarmActionsInput", "okActionsInput"],
  aws_ebs_volume: ["kmsKeyIdInput"],
  aws_instance: ["rootBlockDeviceInput"],
  aws_launch_template: ["blockDeviceMappingsInput"],
  aws_lb_listener: ["certificateArnInput"],
};

const ARN = /arn:aws[a-z-]*:(\w[\w-]*):([a-z]+(?:-[a-z]+)+-\d+):[^"]*/g;

const NOUNS: Readonly<Record<string, string | undefined>> = { acm: "certificate", kms: "key of a volume" };

/** Finds ARNs of other regions, for which the apply would fail after it has created other resources. */
export function foreignArns(
  elements: readonly Element[],
  regionOf: (element: Element) => string | undefined,
): { errors: ErrorDetails[]; warnings: WarningDetails[] } {
  const found = new Map<string, ErrorDetails & { service: string }>();
  for (const element of elements) {
    const inputs = REGIONAL_INPUTS[element.terraformResourceType] ?? [];
    const region = inputs.length > 0 ? regionOf(element) : undefined;
    for (const input of region === undefined ? [] : inputs) {
      for (const [arn, service, ofArn] of JSON.stringify([Reflect.get(element, input)]).matchAll(ARN)) {
        // The path of an alarm would point to the machines, and not to the property with the ARN.
        const what = input.endsWith("ActionsInput")
          ? `${input.replace(/Input$/, "")} must have only ARNs in the alarms' region ${region}`
          : `the ${NOUNS[service] ?? "ARN"} must be in the region ${region} of ${element.node.path}`;
        if (ofArn !== region && !found.has(arn)) {
          found.set(arn, { service, what, got: arn, fix: `use an ARN in ${region}` });
        }
      }
    }
  }
  const all = [...found.values()];
  return {
    errors: all.filter(({ service }) => service !== "kms"),
    // Existing volumes keep their key, so a deployed stack with such a key can work.
    warnings: all.filter(({ service }) => service === "kms").map((each) => ({ ...each, id: "key-in-other-region" })),
  };
}
