// The changes of a user's zone that Terraform's own records cannot make.
import { Construct } from "constructs";
import { program } from "../../bundler/program";
import { TerraformResource } from "../../core/terraform";
import { waitForEarlyCheck } from "../../terraform/early-check";
import { localStep } from "../../terraform/local-step";
import { renderTemplate } from "../../terraform/template";
import { AliasTarget } from "./wildcard-zone";

export const PUBLIC_RECORDS = program("terraform/aws-cli.sh", "terraform/public-records.sh");

export interface RecordInZone {
  readonly zoneId: string;
  readonly name: string;
  /** The variables that choose the account of the AWS CLI. */
  readonly account: Record<string, string>;
}

/**
 * Writes ACM's record, which nothing ever deletes. Other certificates of the account can need it to renew, in any region.
 *
 * @param certificate the certificate's address. If its renewal waits, somebody has deleted the record, so the step runs again
 */
export function writeValidationRecord(
  scope: Construct,
  record: RecordInZone,
  value: string,
  certificate: string,
): TerraformResource {
  const step = recordStep(scope, "ValidationRecord", "write_validation_record", record, { TARGET: value });
  step.addOverride(
    "triggers_replace.renewal_waits",
    `\${contains(${certificate}.renewal_summary[*].renewal_status, "PENDING_VALIDATION")}`,
  );
  return step;
}

/** Exchanges the addresses of a name for a load balancer. A record of Terraform cannot replace one of a different type. */
export function replaceAddressRecords(scope: Construct, record: RecordInZone, target: AliasTarget): TerraformResource {
  return recordStep(scope, "Replacement", "replace_address_records", record, {
    TARGET: target.dnsName,
    TARGET_ZONE: target.zoneId,
  });
}

function recordStep(
  scope: Construct,
  id: string,
  call: string,
  { zoneId, name, account }: RecordInZone,
  target: Record<string, string>,
): TerraformResource {
  const variables = { ...account, IF_FAILED: "", ZONE: zoneId, NAME: name, ...target };
  const step = new TerraformResource(scope, id, {
    terraformResourceType: "terraform_data",
    provisioners: [localStep(renderTemplate(PUBLIC_RECORDS), call, variables)],
  });
  step.addOverride("triggers_replace", { zone: zoneId, name });
  waitForEarlyCheck(step);
  return step;
}
