/**
 * Numbers of the schema fields that are maps, keyed by the names of resources, data sources, functions, and ephemeral resources.
 */
const MAPS = [2, 3, 7, 8];

const LENGTH_DELIMITED = 2;

/**
 * Removes the unneeded entries from a provider's schemas.
 *
 * @param message `GetProviderSchema.Response` of Terraform's plugin protocol, in the format of Protocol Buffers
 */
export function neededSchemas(message: Buffer, isNeeded: (name: string) => boolean): Buffer {
  const kept: Buffer[] = [];
  let position = 0;
  const number = () => {
    let value = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = message[position++];
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) {
        return value;
      }
    }
  };
  while (position < message.length) {
    const begin = position;
    const tag = number();
    if (tag % 8 !== LENGTH_DELIMITED) {
      throw new Error(
        `Field ${tag >> 3} of a provider's schemas has no length: is this a new version of Terraform's plugin protocol?`,
      );
    }
    const end = number() + position;
    const isEntry = MAPS.includes(tag >> 3);
    // An entry begins with the tag and the length of its key.
    const name = isEntry ? message.toString("utf8", position + 2, position + 2 + message[position + 1]) : "";
    if (!isEntry || isNeeded(name)) {
      kept.push(message.subarray(begin, end));
    }
    position = end;
  }
  return Buffer.concat(kept);
}
