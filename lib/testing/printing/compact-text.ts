import { renaming, withoutName } from "../renaming";
import { escaped, joinedLines } from "./joined-lines";
import { lineChanges } from "./line-changes";
import { blocksOf, endOfUnabridged, TextBlock } from "./text-blocks";

const LEGEND = [
  '"~ A is like B" stands for the lines of B, with the names of A in place of those of B. The other differences follow it:',
  '"!" changes a value, "+" adds a line, "-" removes one, "--" also removes the lines below it, and "=" keeps the names of B.',
  'Lines without such a mark show the place. Elsewhere, "→" joins a heading and its only line, and "·" joins lines of one level.',
  "",
];

const IS_LIKE = " is like ";

/** A shorter block is easier to read than a reference to it. */
const MIN_LINES = 4;

/** A reference must be this many times shorter than its block. Two resources of one type are related even if more of their lines differ. */
const SAVING = 3;
const RESOURCE_SAVING = 1.5;

/** These limits keep the work for each block proportional to its length. */
const MODELS_PER_LINE = 16;
const COMPARED_MODELS = 3;
const MAX_SIZE_RATIO = 3;

const sizeOf = ({ start, end }: TextBlock) => end - start;

/** Shortens `SynthesizedCluster.text` without losing anything. A block that resembles an earlier one appears as its differences. */
export function compacted(text: string): string {
  const lines = text.split("\n");
  const blocks = blocksOf(lines);
  const models = new Models(lines, blocks);
  let written = endOfUnabridged(lines);
  const result = [...LEGEND, ...lines.slice(0, written).map(escaped)];
  const writeUpTo = (end: number) => {
    joinedLines(lines.slice(written, end)).forEach((line) => result.push(line));
    written = end;
  };
  const write = (block: TextBlock) => {
    const reference = models.referenceFor(block);
    if (reference === undefined) {
      block.children.forEach(write);
      models.add(block);
    } else {
      writeUpTo(block.start);
      reference.forEach((line) => result.push(`~ ${line}`));
      written = block.end;
    }
  };
  blocks.forEach(write);
  writeUpTo(lines.length);
  return result.join("\n");
}

/** The blocks that later ones can refer to. None of them is a reference itself, so a reader never follows a chain. */
class Models {
  /** The first models that contain a line, by their family and that line. */
  private readonly byLine = new Map<string, Map<string, TextBlock[]>>();

  /** A name in a reference means the first block with that name. */
  private readonly firstStarts = new Map<string, number>();

  public constructor(
    private readonly lines: readonly string[],
    blocks: readonly TextBlock[],
  ) {
    const register = ({ name, start, children }: TextBlock) => {
      this.firstStarts.set(name, this.firstStarts.get(name) ?? start);
      children.forEach(register);
    };
    blocks.forEach(register);
  }

  public add(block: TextBlock): void {
    if (sizeOf(block) < MIN_LINES || this.firstStarts.get(block.name) !== block.start) {
      return;
    }
    const index = this.byLine.get(block.family) ?? new Map<string, TextBlock[]>();
    this.byLine.set(block.family, index);
    for (const line of this.termsOf(block)) {
      const models = index.get(line) ?? [];
      if (models.length < MODELS_PER_LINE) {
        index.set(line, [...models, block]);
      }
    }
  }

  /** The shortest description of a block by an earlier one, if it is short enough. */
  public referenceFor(block: TextBlock): string[] | undefined {
    if (sizeOf(block) < MIN_LINES || `${block.name} `.includes(IS_LIKE)) {
      return undefined;
    }
    const references = this.candidatesFor(block).flatMap((model) => {
      const lines = this.linesOf(model);
      const changes = lineChanges({ lines, renamed: lines.map(renaming(model.name, block.name)) }, this.linesOf(block));
      return changes === undefined ? [] : [[`${block.name}${IS_LIKE}${model.name}`, ...changes]];
    });
    const limit = sizeOf(block) / (block.family.startsWith("resource ") ? RESOURCE_SAVING : SAVING);
    const inFull = joinedLines(this.linesOf(block)).length;
    return references.filter(({ length }) => length <= limit && length < inFull).sort((a, b) => a.length - b.length)[0];
  }

  /** The models that have the most lines in common with a block, in the order of the text. */
  private candidatesFor(block: TextBlock): TextBlock[] {
    const index = this.byLine.get(block.family);
    const common = new Map<TextBlock, number>();
    for (const line of this.termsOf(block)) {
      index?.get(line)?.forEach((model) => common.set(model, (common.get(model) ?? 0) + 1));
    }
    return [...common]
      .filter(([model]) => sizeOf(model) <= MAX_SIZE_RATIO * sizeOf(block))
      .sort(([a, inA], [b, inB]) => inB - inA || a.start - b.start)
      .slice(0, COMPARED_MODELS)
      .map(([model]) => model)
      .sort((a, b) => a.start - b.start);
  }

  private termsOf(block: TextBlock): Set<string> {
    return new Set(this.linesOf(block).map(withoutName(block.name)));
  }

  private linesOf({ start, end }: TextBlock): string[] {
    return this.lines.slice(start, end);
  }
}
