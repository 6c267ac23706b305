import { stableDigest } from "../core/stable-digest";
import { ref, Token, Tokenization } from "../core/terraform";
import { NUMBER_TOKEN, TOKEN } from "../core/tokens";
import { quotedTemplate } from "./template";

/** A trigger that changes with a text, or with the value of a reference in it. The numbers in tokens depend on the rest of the app. */
export function changeDigest(content: string): string {
  const text = content.replace(NUMBER_TOKEN, (digits) => Token.asString(Tokenization.reverseNumber(Number(digits)) ?? digits));
  const known = stableDigest(text).slice(0, 16);
  const tokens = text.match(TOKEN) ?? [];
  return tokens.length === 0 ? known : Token.asString(ref(`sha256(${quotedTemplate([known, ...tokens].join(" "))})`));
}
