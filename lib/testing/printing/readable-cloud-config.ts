import { isSeq, parseDocument, Scalar, visit } from "yaml";
import { hasTerraformReference } from "../../machine/placeholders";
import { CloudConfigTemplate, withReferences } from "../from-text/user-data";

/** The characters that can end a value or change its meaning, by the style of the value. A block can contain all of them. */
const SYNTAX: Readonly<Record<string, RegExp | undefined>> = {
  [Scalar.PLAIN]: /:\s|\s#/,
  [Scalar.QUOTE_DOUBLE]: /["\\]/,
  [Scalar.QUOTE_SINGLE]: /'/,
};

/** Writes the placeholders of a cloud-config as `${reference}`. A value gets new quotes if its reference would break the YAML. */
export function readableCloudConfig({ text, references }: CloudConfigTemplate): string {
  const inOneLine = references.map((reference) => reference.replace(/\s*\n\s*/g, " "));
  const show = (piece: string) => withReferences(piece, inOneLine);
  const pieces: string[] = [];
  let written = 0;

  visit(parseDocument(text, { version: "1.1" }), {
    Scalar(_, { value, type, range }, ancestors) {
      if (typeof value !== "string" || !range || !hasTerraformReference(value)) {
        return;
      }
      const isInBrackets = ancestors.some((ancestor) => isSeq(ancestor) && ancestor.flow === true);
      if (isInBrackets || SYNTAX[String(type)]?.test(show(value))) {
        const [start, end] = range;
        pieces.push(show(text.slice(written, start)), JSON.stringify(show(value)));
        written = end;
      }
    },
  });
  return pieces.join("") + show(text.slice(written));
}
