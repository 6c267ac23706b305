const PUBLIC_KEY = 6;
const SECRET_KEYS = [5, 7];

/** Whether bytes are complete OpenPGP packets that start with a public key and contain no secret key (RFC 4880, 4.2). */
export function isBinaryPublicKey(bytes: Buffer): boolean {
  const tags: number[] = [];
  let offset = 0;
  while (bytes[offset] >= 0x80) {
    const header = Buffer.concat([bytes.subarray(offset, offset + 6)], 6);
    const [first, second, third] = header;
    if (first < 0xc0) {
      const size = [1, 2, 4, 4][first & 3];
      tags.push((first >> 2) & 15);
      offset += 1 + size + header.readUIntBE(1, size);
    } else {
      tags.push(first & 63);
      offset += second < 192 ? 2 + second : second < 255 ? 3 + (second - 192) * 256 + third + 192 : 6 + header.readUInt32BE(2);
    }
  }
  return offset === bytes.length && tags[0] === PUBLIC_KEY && !tags.some((tag) => SECRET_KEYS.includes(tag));
}

/** A public key as text, with the checksum that old versions of rpm require (RFC 4880, 6). */
export function armor(bytes: Buffer): string {
  let crc = 0xb704ce;
  for (const byte of bytes) {
    crc ^= byte << 16;
    for (let bit = 0; bit < 8; bit++) {
      crc = (crc << 1) ^ (crc & 0x800000 ? 0x1864cfb : 0);
    }
  }
  const body = bytes.toString("base64").replace(/.{1,64}/g, "$&\n");
  const checksum = Buffer.from([crc >> 16, crc >> 8, crc]).toString("base64");
  return `-----BEGIN PGP PUBLIC KEY BLOCK-----\n\n${body}=${checksum}\n-----END PGP PUBLIC KEY BLOCK-----\n`;
}
