/** The start of the names of all Terraform blocks that belong to a stack's record. No construct's ID decides them. */
export const RECORD_NAME = "mesos_constructs_record";

/** The name of the resource that keeps a stack with data from being deleted. Terraform's errors print it, so it is their advice. */
export const DELETION_PROTECTION_NAME = "to_delete_this_cluster_first_deploy_deletionProtection_false";

/** The alias of that resource's provider. Deployed states contain it. */
export const DELETION_PROTECTION_ALIAS = "deletion_protection";

/** Whether a Terraform address or the name of a block belongs to a stack's record. */
export function isOfRecord(address: string): boolean {
  const name = address.replace(/^(data\.)?\w+\./, "");
  return name.startsWith(RECORD_NAME) || name === DELETION_PROTECTION_NAME;
}

/** The description of a record's parameters. Their names are random, so only this text tells their stack. */
export function recordDescription(stackId: string): string {
  return `What plans of the stack ${stackId} must not lose`;
}

/** The resource whose random ID names the record of one state. */
export const RECORD_IDENTITY = `terraform_data.${RECORD_NAME}`;

/** The path in the Parameter Store that has a folder for each such ID. */
export const RECORDS_FOLDER = "/mesos-constructs/stacks";
