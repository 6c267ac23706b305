import { createHash } from "crypto";

/** Stands for a text that a snapshot hides, so that the snapshot still changes with it. */
export function checksumOf(text: string): string {
  return `SHA-256 ${createHash("sha256").update(text).digest("hex").slice(0, 8)}`;
}
