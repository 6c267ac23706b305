import { Vpc } from "../core/aws";
import { terraformAddress } from "../terraform/dependencies";
import { MAX_TAGS } from "../terraform/tags";

/** Only VPCs that were created with this tag have it, because Terraform ignores its changes. */
const NEW_VPC = "mesos-constructs:s3-endpoint";

/**
 * The first three releases of 0.1.0 created VPCs without an endpoint for S3. By default, such a VPC gets no routes to one. It can
 * have the user's endpoint already, and bucket policies can name its NAT addresses.
 *
 * @returns a Terraform expression that is true for a VPC of a later release
 */
export function markNewVpc(vpc: Vpc): string {
  // A VPC without room for the tag counts as an older one.
  if (Object.keys(vpc.tagsInput ?? {}).length < MAX_TAGS) {
    vpc.tags = { ...vpc.tagsInput, [NEW_VPC]: "default" };
  }
  vpc.lifecycle = { ignoreChanges: [`tags["${NEW_VPC}"]`] };
  return `can(${terraformAddress(vpc)}.tags["${NEW_VPC}"])`;
}
