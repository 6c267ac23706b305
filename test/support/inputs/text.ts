import * as fc from "fast-check";
import { isYamlSafe } from "../../../lib/machine/files/formats";

const AWKWARD = [
  // Templates, quoting and YAML.
  ..."$%{}\"'\\#:-?|>&*!@`,[]()=~<; \t\n\r",
  ..."${ %{ $${ %%{ $$ ${x} %{if \\n \\u0041 --- ... - : yes off null 0640 1_000 1:20 1e3 << 2001-12-14 0x1F".split(" "),
  ...["\r\n", "\n\n", "  ", "---\n", "...\n", "- ", "a: b", " #", "%YAML 1.1\n"],
  // Letters and combining marks. Unicode normalization merges some of them with the preceding character.
  ..."é|e\u0301|\u0301|\n\u0303|\t\u030c|Å|\u212b|각|\u1100\u1161\u11a8|😀|\u{1f469}\u200d\u{1f680}|✈\ufe0f".split("|"),
  // Control characters, and unusual spaces and line breaks.
  ..."\u0000\u0007\u001b\u007f\u0085\u00a0\u00ad\u2028\u2029\u202e\ufeff\ufffd\uffff",
];

/** Arbitrary text, biased toward sequences that a format on the way to a machine could misinterpret. */
export const anyText: fc.Arbitrary<string> = fc
  .array(fc.oneof(fc.constantFrom(...AWKWARD), fc.constantFrom(..."abnrtux09"), fc.string({ unit: "binary", maxLength: 4 })), {
    maxLength: 14,
  })
  .map((pieces) => pieces.join(""));

/** Arbitrary text that a cloud-config can carry unchanged. */
export const transportableText: fc.Arbitrary<string> = fc
  .array(fc.oneof(fc.constantFrom(...AWKWARD.filter(isYamlSafe)), fc.constantFrom(..."abnrtux09"), fc.string({ maxLength: 4 })), {
    maxLength: 14,
  })
  .map((pieces) => pieces.join(""))
  .filter(isYamlSafe);
