import { checkLater } from "../../core/check-later";
import { checkImageTag, imageTagWarning } from "../../settings/image-tags";
import { plainSecretWarning } from "../secrets/plain-secrets";
import { refuseEmptyTags } from "./planned-tags";
import { shellSignalWarning } from "./shell-signals";
import { TaskNeeds } from "./task-needs";

/** Checks the user's images, variables, and command, before the library adds its own variables. */
export function checkDefinition(needs: TaskNeeds): void {
  const { scope, kind, requirements, definition, dockerTask } = needs;
  const { subject, instances } = requirements;
  const property = `image of ${subject}`;

  // A deployment that starts no task succeeds with any image, so such stacks must keep working.
  if (kind !== "job" && instances !== 0) {
    definition.images.forEach((image) => checkImageTag(scope.node.path, property, image));
  }
  if (kind === "job" || instances !== 0) {
    refuseEmptyTags(needs, property);
  }

  const warnings = [
    ...definition.images.map((image) => imageTagWarning(property, image)),
    plainSecretWarning(subject, definition.variables),
    dockerTask && shellSignalWarning(subject, definition),
  ];
  checkLater(scope, () => ({ warnings }));
}
