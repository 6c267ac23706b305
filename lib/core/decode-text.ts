// eslint-disable-next-line @typescript-eslint/ban-ts-comment -- Only jsii's compiler has the error.
// @ts-ignore jsii's settings forbid the import of an ES module, but the bundle contains it.
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";

/** Decodes UTF-8, or UTF-16 with a byte order mark. The result has no mark, Unix line ends, and U+FFFD for invalid bytes. */
export function decodeText(bytes: Uint8Array): string {
  return legacyHookDecode(bytes, "utf-8").replace(/\r\r?\n|\r/g, "\n");
}
