const { readFileSync } = require("node:fs");

/** The start of the table of functions since Go 1.20, on x86-64. See `pcHeader` in Go's runtime/symtab.go. */
const MAGIC = Buffer.from("f1ffffff00000108", "hex");

/**
 * Returns a function that names the code at an address of a Go program. Terraform's releases have no symbols that `perf` can read.
 *
 * @param {string} program
 */
function goFunctions(program) {
  const bytes = readFileSync(program);
  const header = bytes.indexOf(MAGIC);
  if (header < 0) {
    throw new Error(`${program} must be a program of Go 1.20 or later for x86-64`);
  }

  const field = (index) => Number(bytes.readBigUInt64LE(header + 8 * index));
  const [count, text, names, table] = [field(1), field(3), header + field(4), header + field(8)];
  const startOf = (index) => text + bytes.readUInt32LE(table + 8 * index);

  return (/** @type {number} */ address) => {
    if (!(address >= startOf(0) && address < startOf(count))) {
      return undefined;
    }

    let [low, high] = [0, count];
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      [low, high] = startOf(middle) <= address ? [middle, high] : [low, middle];
    }

    const record = table + bytes.readUInt32LE(table + 8 * low + 4);
    const name = names + bytes.readUInt32LE(record + 4);
    return bytes.toString("utf8", name, bytes.indexOf(0, name));
  };
}

module.exports = { goFunctions };
