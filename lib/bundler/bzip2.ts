// Node.js has no bzip2, which makes a program 15% smaller than gzip does. Every Python can read it.

/** The limit of one block, which is all that this encoder writes. */
const MAX_BLOCK_BYTES = 899_000;

/** Each group of symbols chooses one of the Huffman tables. */
const [GROUP_SIZE, TABLES] = [50, 6];

/** Further rounds hardly improve the tables. */
const ROUNDS = 12;

const MAX_CODE_BITS = 17;

const bits = (value: number, count: number) => value.toString(2).padStart(count, "0");
const range = (length: number) => Array.from({ length }, (_, index) => index);

/** Compresses up to about 700 KB. The result depends only on the data. */
export function bzip2(data: Uint8Array): Buffer {
  const block = withShortRuns(data);
  if (block.length === 0 || block.length > MAX_BLOCK_BYTES) {
    throw new Error(`bzip2() requires 1 to ${MAX_BLOCK_BYTES} bytes, got ${block.length}`);
  }

  const rotations = sortedRotations(block);
  const lastColumn = rotations.map((start) => block[(start || block.length) - 1]);
  const usedBytes = [...new Set(block)].sort((a, b) => a - b);
  const endOfBlock = usedBytes.length + 1;
  const symbols = [...withCountedZeros(moveToFront(lastColumn, usedBytes)), endOfBlock];
  const checksum = bits(crc(data), 32);

  const stream = [
    bits(0x425a6839, 32), // "BZh9"
    bits(0x314159265359, 48), // starts a block
    checksum,
    "0", // not randomized
    bits(rotations.indexOf(0), 24),
    bitmapOf(usedBytes),
    huffmanCoded(symbols, endOfBlock + 1),
    bits(0x177245385090, 48), // ends the stream
    checksum,
  ].join("");
  const bytes = stream.match(/.{1,8}/g) ?? [];
  return Buffer.from(bytes.map((byte) => parseInt(byte.padEnd(8, "0"), 2)));
}

/** After four equal bytes, the format requires the number of further ones. */
function withShortRuns(data: Uint8Array): Uint8Array {
  const text = Buffer.from(data).toString("latin1");
  const shortened = text.replace(/([^])\1{3,254}/g, (run) => run.slice(0, 4) + String.fromCharCode(run.length - 4));
  return Buffer.from(shortened, "latin1");
}

/** The Burrows-Wheeler transform. It is slow for data that repeats a long part many times, which programs do not. */
function sortedRotations(block: Uint8Array): number[] {
  const { length } = block;
  const twice = Buffer.concat([block, block]);
  return range(length).sort((a, b) => {
    let offset = 0;
    while (offset < length - 1 && twice[a + offset] === twice[b + offset]) {
      offset++;
    }
    return twice[a + offset] - twice[b + offset];
  });
}

/** Replaces each value by its position in a list that starts with the latest values. */
function moveToFront(values: readonly number[], alphabet: readonly number[]): number[] {
  const recent = [...alphabet];
  return values.map((value) => {
    const position = recent.indexOf(value);
    recent.copyWithin(1, 0, position)[0] = value;
    return position;
  });
}

/** The symbols 0 and 1 are the digits 1 and 2 of a number of zeros in base 2. All other positions increase by one. */
function withCountedZeros(positions: readonly number[]): number[] {
  const symbols: number[] = [];
  let zeros = 0;
  const endRun = () => {
    for (; zeros > 0; zeros = (zeros - 1) >> 1) {
      symbols.push((zeros - 1) & 1);
    }
  };

  for (const position of positions) {
    if (position === 0) {
      zeros++;
    } else {
      endRun();
      symbols.push(position + 1);
    }
  }
  endRun();
  return symbols;
}

/** One bit for each row of 16 bytes, and then the rows that are in use. */
function bitmapOf(usedBytes: readonly number[]): string {
  const rows = range(16).map((row) => range(16).map((column) => Number(usedBytes.includes(row * 16 + column))));
  return [...rows.map((row) => Math.max(...row)), ...rows.filter((row) => row.includes(1)).flat()].join("");
}

function huffmanCoded(symbols: readonly number[], alphabetSize: number): string {
  const groups = range(Math.ceil(symbols.length / GROUP_SIZE)).map((index) =>
    symbols.slice(index * GROUP_SIZE, (index + 1) * GROUP_SIZE),
  );
  const { tables, choices } = fitTables(groups, alphabetSize);
  const codes = tables.map(canonicalCodes);
  return [
    bits(TABLES, 3),
    bits(groups.length, 15),
    ...moveToFront(choices, range(TABLES)).map((position) => `${"1".repeat(position)}0`),
    ...tables.map(asDifferences),
    ...groups.map((group, index) => group.map((symbol) => codes[choices[index]][symbol]).join("")),
  ].join("");
}

/** A table has the length of each symbol's code. Each round fits the tables to their groups, and lets the groups choose again. */
function fitTables(groups: readonly number[][], alphabetSize: number): { tables: number[][]; choices: number[] } {
  // At first, groups with similarly large symbols share a table.
  const sizes = groups.map((group) => group.reduce((sum, symbol) => sum + symbol));
  const sorted = [...sizes].sort((a, b) => a - b);
  let choices = sizes.map((size) => Math.floor((sorted.indexOf(size) * TABLES) / groups.length));
  let tables: number[][] = [];

  for (let round = 0; round < ROUNDS; round++) {
    // Every symbol needs a code in every table.
    const counts = range(TABLES).map(() => Array<number>(alphabetSize).fill(1));
    groups.forEach((group, index) => group.forEach((symbol) => counts[choices[index]][symbol]++));
    tables = counts.map(codeLengths);
    choices = groups.map((group) => {
      const costs = tables.map((lengths) => group.reduce((sum, symbol) => sum + lengths[symbol], 0));
      return costs.indexOf(Math.min(...costs));
    });
  }
  return { tables, choices };
}

function codeLengths(counts: readonly number[]): number[] {
  const lengths = counts.map(() => 0);
  const trees = counts.map((weight, symbol) => ({ weight, symbols: [symbol] }));
  while (trees.length > 1) {
    const [first, second] = trees.sort((a, b) => a.weight - b.weight).splice(0, 2);
    const symbols = [...first.symbols, ...second.symbols];
    symbols.forEach((symbol) => lengths[symbol]++);
    trees.push({ weight: first.weight + second.weight, symbols });
  }
  return Math.max(...lengths) <= MAX_CODE_BITS ? lengths : codeLengths(counts.map((count) => Math.ceil(count / 2)));
}

/** Codes count upward, in the order of their lengths and then of their symbols. */
function canonicalCodes(lengths: readonly number[]): string[] {
  const codes: string[] = [];
  let next = 0;
  for (let length = 1; length <= MAX_CODE_BITS; length++) {
    for (const symbol of range(lengths.length).filter((each) => lengths[each] === length)) {
      codes[symbol] = bits(next++, length);
    }
    next *= 2;
  }
  return codes;
}

/** The first length, and the steps from each length to the next one. */
function asDifferences(lengths: readonly number[]): string {
  const differences = lengths.map((length, index) => length - lengths[Math.max(index - 1, 0)]);
  return bits(lengths[0], 5) + differences.map((each) => `${(each > 0 ? "10" : "11").repeat(Math.abs(each))}0`).join("");
}

/** Unlike the CRC-32 of gzip, it starts with the highest bit of each byte. */
function crc(data: Uint8Array): number {
  let remainder = -1;
  for (const byte of data) {
    remainder ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) {
      remainder = remainder < 0 ? (remainder << 1) ^ 0x04c11db7 : remainder << 1;
    }
  }
  return ~remainder >>> 0;
}
