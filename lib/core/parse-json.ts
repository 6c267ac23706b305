/** Returns `undefined` if the text is not valid JSON. An error of `JSON.parse()` would quote the text, which can contain secrets. */
export function parseJson<Json = unknown>(text: string): Json | undefined {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
