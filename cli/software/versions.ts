import { minimatch } from "minimatch";

/** Orders two versions like `Array.sort()`. */
export type Comparison = (a: string, b: string) => number;

/** The order of dpkg, from deb-version(7). */
export const compareDebian: Comparison = (a, b) => {
  const [first, second] = [a, b].map(parts);
  return first.map((part, index) => compareDebianPart(part ?? "", second[index] ?? "")).find(Boolean) ?? 0;
};

/** The order of rpm. A version without a release equals all of its releases, as in a requirement. */
export const compareRpm: Comparison = (a, b) => {
  const [first, second] = [a, b].map(parts);
  const orders = first.map((part, index) => {
    const other = second[index];
    return part === undefined || other === undefined ? 0 : compareRpmPart(part, other);
  });
  return orders.find(Boolean) ?? 0;
};

/** Whether a version matches a shell pattern, as apt and yum use them. */
export function matchesPattern(pattern: string, text: string): boolean {
  return minimatch(text, pattern);
}

/** yum's patterns omit the epoch. */
export function matchesRpmPattern(pattern: string, version: string): boolean {
  return matchesPattern(pattern, version.replace(/^\d+:/, ""));
}

/** Epoch, version, and release. */
function parts(version: string): Array<string | undefined> {
  const [, epoch = "0", upstream, release] = /^(?:(\d+):)?(.*?)(?:-([^-]*))?$/s.exec(version) ?? [];
  return [epoch, upstream, release];
}

function compareNumbers(a: string, b: string): number {
  return Math.sign(Number(BigInt(a) - BigInt(b)));
}

function compareDebianPart(a: string, b: string): number {
  const [first, second] = [a, b].map((part) => [...part.matchAll(/(\D*)(\d*)/g)]);
  // A tilde sorts before the end, and letters sort before other characters.
  const weight = (character?: string) =>
    character === undefined ? 0 : character === "~" ? -1 : character.charCodeAt(0) + (/[a-z]/i.test(character) ? 0 : 256);
  for (let index = 0; index < Math.max(first.length, second.length); index++) {
    const [, textA = "", numberA = ""] = first[index] ?? [];
    const [, textB = "", numberB = ""] = second[index] ?? [];
    const texts = Array.from({ length: Math.max(textA.length, textB.length) }, (_, at) => weight(textA[at]) - weight(textB[at]));
    const order = texts.find(Boolean) ?? compareNumbers(numberA, numberB);
    if (order !== 0) {
      return Math.sign(order);
    }
  }
  return 0;
}

function compareRpmPart(a: string, b: string): number {
  const [first, second] = [a, b].map((part) => part.match(/~|\d+|[a-z]+/gi) ?? ([] as string[]));
  // A tilde sorts before the end, and letters sort before numbers.
  const rank = (segment?: string) => (segment === "~" ? 0 : segment === undefined ? 1 : /\d/.test(segment) ? 3 : 2);
  for (let index = 0; index < Math.max(first.length, second.length); index++) {
    const [x, y] = [first[index], second[index]];
    const order = rank(x) - rank(y) || (rank(x) === 3 ? compareNumbers(x, y) : Number(x > y) - Number(x < y));
    if (order !== 0) {
      return Math.sign(order);
    }
  }
  return 0;
}
