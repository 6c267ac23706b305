import { INDENT } from "../../contracts/stack/text-locals";

/** A text in which to look for lines that others have too. */
export interface Source {
  readonly lines: readonly string[];
  /** Whether it can have the lines of an earlier source with indentation. */
  readonly canIndent?: boolean;
  /** Whether it stands for several equal texts, so that all its lines are common. */
  readonly isRepeated?: boolean;
}

/** Consecutive lines. All sources that have them get the same object. */
export interface Run {
  readonly lines: readonly string[];
  isCommon: boolean;
}

export interface Use {
  readonly run: Run;
  readonly isIndented: boolean;
}

/** Positions in the known lines. */
interface Range {
  readonly start: number;
  end: number;
  readonly isIndented: boolean;
}

/** Lines such as `fi` are everywhere. Trying only their first places keeps the search linear. */
const MAX_PLACES = 8;

/**
 * Splits each source into runs of lines, as a compressor does: at each line, it looks for the longest match among the earlier lines.
 *
 * @param minLength a match with fewer characters does not count
 */
export function splitIntoRuns(sources: readonly Source[], minLength: number): Use[][] {
  const known = new KnownLines(minLength);
  const ranges = sources.map((source) => known.add(source));

  // Matches can overlap, so a run ends wherever any of them begins or ends.
  const borders = [...new Set(ranges.flat().flatMap(({ start, end }) => [start, end]))].sort((a, b) => a - b);
  const nextBorder = new Map(borders.map((border, index) => [border, borders[index + 1]]));
  const runs = new Map<number, Run>();

  return sources.map(({ isRepeated = false }, index) => {
    const uses: Use[] = [];
    for (const { start, end, isIndented } of ranges[index]) {
      for (let position = start; position < end;) {
        const run = runs.get(position) ?? { lines: known.lines.slice(position, nextBorder.get(position)), isCommon: false };
        run.isCommon = isRepeated || runs.has(position);
        runs.set(position, run);
        uses.push({ run, isIndented });
        position += run.lines.length;
      }
    }
    return uses;
  });
}

export function indented(line: string): string {
  return line === "" ? line : INDENT + line;
}

/** The lines of all sources so far, without those that matched earlier ones. */
class KnownLines {
  public readonly lines: string[] = [];
  private readonly places = new Map<string, number[]>();

  public constructor(private readonly minLength: number) {}

  /** Returns the ranges that make up the source. */
  public add({ lines, canIndent = false }: Source): Range[] {
    const ranges: Range[] = [];
    let added: Range | undefined;

    for (let index = 0; index < lines.length;) {
      const isIndented = canIndent && lines[index].startsWith(INDENT);
      const match = (isIndented ? this.longestMatch(lines, index, true) : undefined) ?? this.longestMatch(lines, index, false);
      if (match !== undefined) {
        ranges.push(match);
        index += match.end - match.start;
        added = undefined;
        continue;
      }

      if (added === undefined) {
        added = { start: this.lines.length, end: this.lines.length, isIndented: false };
        ranges.push(added);
      }
      this.append(lines[index++]);
      added.end++;
    }
    return ranges;
  }

  private append(line: string): void {
    const places = this.places.get(line);
    if (places === undefined) {
      this.places.set(line, [this.lines.length]);
    } else if (places.length < MAX_PLACES) {
      places.push(this.lines.length);
    }
    this.lines.push(line);
  }

  private longestMatch(lines: readonly string[], from: number, isIndented: boolean): Range | undefined {
    const places = this.places.get(isIndented ? lines[from].slice(INDENT.length) : lines[from]);
    let best: Range | undefined;
    let bestLength = this.minLength;

    for (const start of places ?? []) {
      let end = start;
      let length = 0;
      while (
        end < this.lines.length &&
        lines[from + end - start] === (isIndented ? indented(this.lines[end]) : this.lines[end])
      ) {
        length += this.lines[end++].length + 1;
      }
      if (length > bestLength) {
        best = { start, end, isIndented };
        bestLength = length;
      }
    }
    return best;
  }
}
