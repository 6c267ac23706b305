// Patches without line numbers, because one new line of a base would change the numbers in all of its patches.
import diffSequences from "@jest/diff-sequences";

/**
 * The lines that turn a base into a text: `-` removes, `+` adds, and a space keeps a line. Each line of the base stands for its next
 * occurrence.
 */
export function patchOf(base: readonly string[], text: readonly string[]): string[] {
  const patch: string[] = [];
  let cursor = 0;
  const mark = (sign: string, index: number) => {
    while (base.indexOf(base[index], cursor) < index) {
      patch.push(` ${base[index]}`);
      cursor = base.indexOf(base[index], cursor) + 1;
    }
    patch.push(`${sign}${base[index]}`);
    cursor = index + 1;
  };

  let [inBase, inText] = [0, 0];
  const skipCommon = (count: number, baseStart: number, textStart: number) => {
    if (inBase === baseStart && inText < textStart && cursor < inBase) {
      mark(" ", inBase - 1);
    }
    for (; inBase < baseStart; inBase++) {
      mark("-", inBase);
    }
    patch.push(...text.slice(inText, textStart).map((line) => `+${line}`));
    [inBase, inText] = [baseStart + count, textStart + count];
  };
  diffSequences(base.length, text.length, (one, other) => base[one] === text[other], skipCommon);
  skipCommon(0, base.length, text.length);
  return patch;
}

export function applyPatch(base: readonly string[], patch: readonly string[]): string[] {
  const text: string[] = [];
  let cursor = 0;
  for (const change of patch) {
    const [sign, line] = [change[0], change.slice(1)];
    if (sign !== "+") {
      const index = base.indexOf(line, cursor);
      if (index < 0) {
        throw new Error(`a golden patch does not fit its base at "${change}"; restore the golden files from git`);
      }
      text.push(...base.slice(cursor, index));
      cursor = index + 1;
    }
    if (sign !== "-") {
      text.push(line);
    }
  }
  return [...text, ...base.slice(cursor)];
}
