// How cdktf represents Terraform references before synthesis. Pure code recognizes them without importing cdktf.

/** The word after the opening brace of every reference, for patterns that must tell references from other text. */
export const TOKEN_WORD = "TfToken";

/** A reference in text. `split()` keeps it, because of the group. */
export const TOKEN = /(\$\{TfToken\[[^\]]+\]\})/g;

/** A reference in text, in the item of a list, or in the key of a map. */
export const ANY_TOKEN = /[$#&]\{TfToken\[[^\]]*\]\}/g;

/** A reference to a number that was converted to text. */
export const NUMBER_TOKEN = /-\d\.\d+e\+\d{3}/g;

/** Whether text contains a reference. */
export function hasToken(text: string): boolean {
  return text.includes("${TfToken[");
}

/** cdktf represents a reference to a list as a list of one such text. Joining the list breaks the reference. */
export function isListToken(list: readonly unknown[] = []): boolean {
  return list.some((item) => typeof item === "string" && item.includes("#{TfToken["));
}

/** Whether a list is one reference and nothing else. cdktf cannot resolve such a reference beside other items or text. */
export function isWholeListToken(list: readonly unknown[]): boolean {
  return list.length === 1 && /^#\{TfToken\[[^\]]*\]\}$/.test(String(list[0]));
}

/** cdktf represents a reference to a map as a map of one such key. Merging the map breaks the reference. */
export function isMapToken(map: object = {}): boolean {
  return Object.keys(map).some((key) => key.includes("&{TfToken["));
}

/** cdktf represents references to numbers as doubles with these highest bits, which are huge negative numbers. */
export function isNumberToken(value: number): boolean {
  const view = new DataView(new ArrayBuffer(8));
  view.setFloat64(0, value);
  return view.getUint16(0) === 0xfdff;
}
