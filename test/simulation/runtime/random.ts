/** The source of all decisions in one simulation. The same seed gives the same numbers. */
export class Random {
  private state: number;

  public constructor(seed: number) {
    this.state = Math.imul(seed, 0x9e3779b1);
  }

  /** From 0 to below 1. The generator is Mulberry32. */
  public next(): number {
    this.state = (this.state + 0x6d2b79f5) | 0;
    let bits = Math.imul(this.state ^ (this.state >>> 15), this.state | 1);
    bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
    return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
  }

  public chance(probability: number): boolean {
    return this.next() < probability;
  }

  /** Each order of magnitude is equally likely, as with real delays. */
  public between(low: number, high: number): number {
    return low * (high / low) ** this.next();
  }

  public pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.next() * items.length)];
  }

  /** Picks a key, with a probability in proportion to its value. */
  public weighted<Key extends string>(weights: Readonly<Record<Key, number>>): Key {
    const keys = Object.keys(weights) as Key[];
    return this.pick(keys.flatMap((key) => Array<Key>(weights[key]).fill(key)));
  }
}
