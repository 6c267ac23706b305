import { createHash } from "node:crypto";

/** What the plan of a pool shows in place of one of the library's programs. */
export function programChecksum(text: string): string {
  return `a program of the library, SHA-256 ${createHash("sha256").update(text).digest("hex")}`;
}

export function isProgramChecksum(text: string): boolean {
  return /^a program of the library, SHA-256 [0-9a-f]{64}$/.test(text);
}
