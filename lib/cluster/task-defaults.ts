import { Size } from "../core";
import { Token } from "../core/terraform";

/** Marathon's default of a whole CPU would leave small agents no room for a release, and few programs start in its 128 MiB. */
export const TASK_RESOURCES = { cpus: 0.25, mem: Size.mebibytes(512) };

/**
 * Whether an image has the tag `latest`, or no tag. Mesos pulls only names that an agent lacks, so each agent would keep the version that it
 * pulled first.
 */
export function isLatest(image: string): boolean {
  const name = image.replace(/^.*\//, "");
  // A reference can contain a tag.
  return name.endsWith(":latest") || !(/[:@]/.test(name) || Token.isUnresolved(name));
}
