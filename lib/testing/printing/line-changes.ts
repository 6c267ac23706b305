import type diffSequences from "@jest/diff-sequences";

/** The lines of a block that a similar block is compared with. */
export interface Model {
  readonly lines: readonly string[];
  /** The same lines with the names of the similar block. */
  readonly renamed: readonly string[];
}

/** A line that both blocks have, by its indexes. */
interface Match {
  readonly inModel: number;
  readonly inCopy: number;
}

/** Comparing two dissimilar texts takes quadratic time, so the search ends after this many comparisons for each line. */
const COMPARISONS_PER_LINE = 100;

class TooDifferent extends Error {}

/**
 * The changes that turn a model into its copy, or `undefined` if the two are too different. Each change is a mark and a line:
 *
 * - `+ ` adds the line, `- ` removes it, and `--` removes it together with the lines that are indented below it.
 * - `! ` replaces the line with the same key, such as `size:` or `PORT=`.
 * - `= ` keeps the line without renaming it.
 * - Two spaces keep the line. Such lines show the place of the next change.
 *
 * A line of the model stands for its next occurrence. Line numbers would be shorter, but one new line in the model would change all of them.
 */
export function lineChanges(model: Model, copy: readonly string[]): string[] | undefined {
  const matches = matchingLines(model, copy);
  if (matches === undefined) {
    return undefined;
  }
  const writer = new ChangeWriter(model);
  let previous: Match = { inModel: -1, inCopy: -1 };
  for (const match of [...matches, { inModel: model.lines.length, inCopy: copy.length }]) {
    writer.replace(previous.inModel + 1, match.inModel, copy.slice(previous.inCopy + 1, match.inCopy));
    if (model.renamed[match.inModel] !== copy[match.inCopy]) {
      writer.keepName(match.inModel);
    }
    previous = match;
  }
  return writer.changes;
}

function matchingLines({ lines, renamed }: Model, copy: readonly string[]): Match[] | undefined {
  // Only snapshots need the package, so an import of the library does not run it.
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const diff: typeof diffSequences = require("@jest/diff-sequences").default;
  const matches: Match[] = [];
  let comparisons = COMPARISONS_PER_LINE * (lines.length + copy.length);
  const [files, renamedFiles, filesOfCopy] = [lines, renamed, copy].map(fileOfEachLine);
  const isCommon = (inModel: number, inCopy: number) => {
    if (comparisons-- === 0) {
      throw new TooDifferent();
    }
    const isSameFile = renamedFiles[inModel] === filesOfCopy[inCopy] || files[inModel] === filesOfCopy[inCopy];
    return isSameFile && (renamed[inModel] === copy[inCopy] || lines[inModel] === copy[inCopy]);
  };
  try {
    diff(lines.length, copy.length, isCommon, (count, inModel, inCopy) => {
      for (let offset = 0; offset < count; offset++) {
        matches.push({ inModel: inModel + offset, inCopy: inCopy + offset });
      }
    });
  } catch (error) {
    if (error instanceof TooDifferent) {
      return undefined;
    }
    throw error;
  }
  return matches;
}

/**
 * The path of the machine's file that contains each line. If lines of different files matched, a new file would look like a change of its
 * neighbor. A block that is a file itself has no such paths.
 */
function fileOfEachLine(lines: readonly string[]): Array<string | undefined> {
  let path: string | undefined;
  return lines.map((line, index) => {
    if (index > 0 && indentOf(line) <= 2) {
      path = /^ {2}(\/[^ :]*)/.exec(line)?.[1];
    }
    return path;
  });
}

/** The index after the lines that are indented below a line, without empty lines at their end. */
export function endOfIndented(lines: readonly string[], index: number): number {
  const indent = indentOf(lines[index]);
  let end = index + 1;
  for (let next = end; indent < Infinity && next < lines.length && indentOf(lines[next]) > indent; next++) {
    end = lines[next] === "" ? end : next + 1;
  }
  return end;
}

/** An empty line is below every heading, and has no lines below it. */
function indentOf(line: string): number {
  return line === "" ? Infinity : line.search(/[^ ]|$/);
}

/** The start of a line, up to the separator before its value. */
function keyOf(line: string): string | undefined {
  const separator = /: |=/.exec(line);
  return separator === null ? undefined : line.slice(0, separator.index + separator[0].length);
}

/** Writes changes in the order of the model, with enough unchanged lines to make their places unambiguous. */
class ChangeWriter {
  public readonly changes: string[] = [];

  /** The first line of the model that a reader of the changes has not passed. */
  private cursor = 0;

  private readonly lines: readonly string[];

  public constructor(private readonly model: Model) {
    this.lines = model.renamed;
  }

  /** Replaces the model's lines from `start` up to `end`. */
  public replace(start: number, end: number, added: readonly string[]): void {
    let count = 0;
    for (; start + count < end && count < added.length; count++) {
      const key = keyOf(added[count]);
      if (key === undefined || key !== keyOf(this.lines[start + count])) {
        break;
      }
      this.write(start + count, `! ${added[count]}`, (index) => this.lines[index].startsWith(key));
    }
    this.remove(start + count, end);
    if (count < added.length && this.cursor < end) {
      this.write(end - 1, `  ${this.lines[end - 1]}`);
    }
    added.slice(count).forEach((line) => this.changes.push(`+ ${line}`));
  }

  public keepName(index: number): void {
    const { lines } = this.model;
    this.write(index, `= ${lines[index]}`, (other) => lines[other] === lines[index]);
  }

  private remove(start: number, end: number): void {
    for (let index = start; index < end; index = this.cursor) {
      const below = endOfIndented(this.lines, index);
      const after = below <= end ? below : index + 1;
      this.write(index, `${after > index + 1 ? "--" : "- "}${this.lines[index]}`);
      this.cursor = after;
    }
  }

  /** Writes a change after its headings, such as the name of its file. The reference already has the model's first line as its name. */
  private write(index: number, change: string, fits?: (index: number) => boolean): void {
    const headings: number[] = [];
    let indent = indentOf(this.lines[index]);
    for (let above = index - 1; above >= Math.max(1, this.cursor) && indent > 0; above--) {
      if (indentOf(this.lines[above]) < indent) {
        headings.push(above);
        indent = indentOf(this.lines[above]);
      }
    }
    headings.reverse().forEach((heading) => this.writeAt(heading, `  ${this.lines[heading]}`));
    this.writeAt(index, change, fits);
  }

  /** A reader stops at the next line that fits a change, so the earlier ones that fit appear too. */
  private writeAt(index: number, change: string, fits = (other: number) => this.lines[other] === this.lines[index]): void {
    for (let earlier = this.cursor; earlier < index; earlier++) {
      if (fits(earlier)) {
        this.writeAt(earlier, `  ${this.lines[earlier]}`);
      }
    }
    this.changes.push(change);
    this.cursor = index + 1;
  }
}
