import { createHash } from "crypto";

/** Text that compresses badly, with braces that cdktf and Terraform could misread. 10,000 lines have about 1 MB. */
export function largeText(changedLine?: number, lines = 10_000): string {
  const line = (index: number) => `{"\${${index}}": "${createHash("sha512").update(String(index)).digest("base64")}"}\n`;
  return Array.from({ length: lines }, (_, index) => (index === changedLine ? "a new line\n" : "") + line(index)).join("");
}
