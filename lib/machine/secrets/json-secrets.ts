import { escapeReferences } from "../files/reference-escapes";
import { SecretText } from "../machine-fragment";
import { Secret } from "./secret";

const MARK = "\uE002";

/** The content of a secret file with a JSON document. The document contains `Secret` objects where the machine inserts the text. */
export function jsonWithSecrets(document: unknown): ReadonlyArray<string | SecretText> {
  return documentWithSecrets(document, (plain) => `${JSON.stringify(plain, undefined, 2)}\n`);
}

/** The same for other formats whose quoted texts can contain the escapes of JSON. */
export function documentWithSecrets(document: unknown, write: (plain: unknown) => string): ReadonlyArray<string | SecretText> {
  const secrets: Secret[] = [];
  const marked = JSON.stringify(document, (_, value: unknown) =>
    value instanceof Secret ? `${MARK}${secrets.push(value) - 1}${MARK}` : value,
  );
  return escapeReferences(write(JSON.parse(marked)), "json")
    .split(MARK)
    .map((piece, index) => (index % 2 === 0 ? piece : { secret: secrets[Number(piece)]._reference, escape: "json" as const }));
}
