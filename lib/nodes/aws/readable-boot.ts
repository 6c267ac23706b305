import { Construct } from "constructs";
import { TerraformResource } from "../../core/terraform";
import { isAcknowledged, warn } from "../../core/warnings";
import { guardBootFromS3 } from "../../migrations/boot-from-s3";
import { refuseInterruption } from "../../record/interruption";
import { StackRecord } from "../../record/stack-record";
import { terraformAddress } from "../../terraform/dependencies";

const WARNING = "own-role-reads-configuration";
const PERMISSION = "s3:GetObject on arn:aws:s3:::mesos-files-*/files*";

/**
 * Tells the user that a role of theirs must read the machines' cloud-config. An upgrade of the library can move it to S3 without any
 * edit, and nothing would fail until a machine is lost. So the plan that moves it for running machines stops.
 *
 * @param firstInstance called during synthesis
 */
export function requireReadableBoot(nodes: Construct, object: TerraformResource, firstInstance: () => string | undefined): void {
  const problem =
    "new machines download their configuration from S3, and cannot boot unless the role of instanceProfileName can read it";
  warn(nodes, WARNING, `${problem}; allow ${PERMISSION}`);

  const confirmation = `Warnings.of(stack).acknowledge("${WARNING}");`;
  guardBootFromS3(nodes, {
    permission: PERMISSION,
    confirmation,
    isUnconfirmedTemplate: () => firstInstance() === undefined && !isAcknowledged(nodes, WARNING),
  });

  StackRecord.of(nodes).require(() => {
    const instance = firstInstance();
    if (instance === undefined || isAcknowledged(nodes, WARNING)) {
      return [];
    }
    return refuseInterruption({
      owner: nodes,
      consent: "stored-configuration",
      // The library sets neither argument. Each is null until the provider has read its resource.
      when: `${terraformAddress(object)}.cache_control == null && ${instance}.hibernation != null`,
      harm: "move the configuration of new machines to S3, where the role of instanceProfileName may be unable to read it",
      advice: `Allow ${PERMISSION}, and then add this line:\n\n  ${confirmation}`,
    });
  });
}
