import { createHash } from "node:crypto";
import { TOKEN } from "./tokens";

/**
 * The SHA-256 of text, in hexadecimal digits. All references count as the same word, because their numbers depend on the rest of the app.
 * Deployed states contain these digests.
 *
 * @param prefix text before it, which counts as it is
 */
export function stableDigest(text: string, prefix = ""): string {
  return createHash("sha256").update(prefix).update(text.replace(TOKEN, "token")).digest("hex");
}
