import { createHash } from "crypto";
import { fillPlaceholders } from "../../lib/machine/placeholders";
import { readLoader } from "../../lib/testing/from-text/user-data";

/**
 * The cloud-config that a deployed machine boots from: its user data, or the object that its user data downloads.
 *
 * @param objects the contents of all objects in S3
 */
export function completeCloudConfig(userData: string, objects: readonly string[]): string {
  const loader = readLoader(userData);
  if (loader === undefined) {
    return userData;
  }
  const isDownloaded = (text: string) => loader.firstBoot.includes(createHash("sha256").update(text).digest("hex"));
  const stored = objects.find((text) => text.startsWith("#cloud-config") && isDownloaded(text));
  if (stored === undefined) {
    throw new Error("A machine boots from S3, but no object has the checksum in its user data");
  }
  return fillPlaceholders(stored, (name) => loader.values[name]);
}
