import { bzip2 } from "./bzip2";

/**
 * Five of these digits stand for four bytes. No writer of JSON escapes them. Without braces, neither Terraform nor Systems Manager
 * finds a reference in them.
 */
const DIGITS = "!#$%()*+,-./0123456789:;?@ABCDEFGHIJKLMNOPQRSTUVWXYZ[]^_`abcdefghijklmnopqrstuvwxyz|~";

/** Compresses a text into one line, which is a fifth shorter than with gzip and base64. */
function packText(text: string): string {
  const bytes = Buffer.concat([bzip2(Buffer.from(text)), Buffer.alloc(3)]);
  let packed = "";
  for (let offset = 0; offset + 4 <= bytes.length; offset += 4) {
    const word = bytes.readUInt32BE(offset);
    packed += [0, 1, 2, 3, 4].map((power) => DIGITS[Math.floor(word / 85 ** power) % 85]).join("");
  }
  return packed;
}

/** The lines of a short program for Python 2.7 and 3, which writes the text to the file in its argument. */
export function selfExtracting(text: string): string[] {
  return [
    "import bz2, struct, sys",
    `d = list(map('${DIGITS}'.index,`,
    `'${packText(text)}'))`,
    "words = (struct.pack('>I', sum(d[i + p] * 85**p for p in range(5))) for i in range(0, len(d), 5))",
    "with open(sys.argv[1], 'wb') as f: f.write(bz2.decompress(b''.join(words)))",
  ];
}
