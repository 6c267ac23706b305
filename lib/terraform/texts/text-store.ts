import { constantsOf, inOnePart, quoteLiteral } from "../../contracts/stack/template-syntax";
import { INDENTED, indentedPassages, PASSAGES, textExpression, TEXTS } from "../../contracts/stack/text-locals";
import { indented, Run, Source, splitIntoRuns } from "./common-lines";
import { inShortParts, nameFrom, TextTable } from "./text-table";

/** A reference to a shorter text takes as long to parse as the text. */
export const MIN_TEXT_LENGTH = 100;

/** Shorter passages would cut programs into pieces that nobody can read. */
const MIN_PASSAGE_LENGTH = 200;

/** Terraform reads a carriage return differently outside of quotes, and drops a byte order mark at the start of a template. */
const MUST_STAY = /[\r\ufeff]/;

/** What a stack knows about a template. */
export interface Origin {
  /** The name of all similar templates, such as `Cluster_Nodes_script` for the scripts of all masters. */
  readonly family: string;
  /** The path of the file that it is. */
  readonly path?: string;
  /** Whether Terraform parses it again for each instance of its block. */
  readonly hasInstances?: boolean;
}

/** A constant part of one or more templates of a family. References replace its common lines. */
interface Text {
  lines: readonly string[];
  /** Whether several templates or instances have it. */
  isRepeated?: boolean;
  readonly path?: string;
  readonly canIndent?: boolean;
}

/** Stores what the templates of one stack have in common. Their values stay the same. Add all templates, and then call `finish()`. */
export class TextStore {
  /** The texts of each family, by their content. */
  private readonly families = new Map<string, Map<string, Text>>();
  private readonly passages = new TextTable(PASSAGES, MIN_PASSAGE_LENGTH);
  private readonly texts = new TextTable(TEXTS, MIN_TEXT_LENGTH);
  private readonly indentedNames = new Set<string>();

  /** @param programs the templates that steps already refer to, by name */
  public constructor(private readonly programs: ReadonlyMap<string, string>) {}

  /** Returns a function that has the shorter template after `finish()`. */
  public add(original: string, origin: Origin): () => string {
    const template = inOnePart(original);
    const canIndent = template.slice(0, 100).includes("#cloud-config");

    const parts = constantsOf(template).flatMap(({ start, end, isQuoted }) => {
      const content = end - start < MIN_TEXT_LENGTH ? undefined : movable(template.slice(start, end), isQuoted);
      const text = content === undefined ? undefined : this.textFor(content, origin, canIndent);
      return { start, end, isQuoted, text };
    });

    return () => {
      let result = "";
      let copied = 0;
      for (const { start, end, isQuoted, text } of parts) {
        const shorter = text?.lines.join("\n");
        const constant = shorter === undefined ? template.slice(start, end) : isQuoted ? quoteLiteral(shorter) : shorter;
        result += template.slice(copied, start) + (isQuoted ? constant : inShortParts(constant));
        copied = end;
      }
      return parts.length === 0 ? original : result;
    };
  }

  /** Returns the locals. */
  public finish(): Record<string, unknown> {
    const programs = [...this.programs]
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, template]) => ({ name, isMovable: !MUST_STAY.test(template), lines: template.split("\n") }));
    const constants = [...this.families.values()].flatMap((texts) => [...texts.values()]);

    this.storePassages([...programs.filter(({ isMovable }) => isMovable), ...constants]);
    programs.forEach(({ name, lines }) => this.texts.set(name, lines.join("\n")));
    // Similar templates still have the same short lines and references.
    for (const [family, byContent] of this.families) {
      const texts = [...byContent.values()];
      const sources = texts.map(({ lines, isRepeated }) => ({ lines, isRepeated }));
      this.moveCommonLines(texts, sources, this.texts, () => family);
    }

    return {
      ...this.texts.asLocal(),
      ...this.passages.asLocal(),
      ...(this.indentedNames.size > 0 && { [INDENTED]: indentedPassages([...this.indentedNames].sort()) }),
    };
  }

  private textFor(content: string, { family, path, hasInstances }: Origin, canIndent: boolean): Text {
    const texts = this.families.get(family) ?? new Map<string, Text>();
    const text = texts.get(content) ?? { path, canIndent, lines: content.split("\n") };
    text.isRepeated = hasInstances === true || texts.has(content);
    this.families.set(family, texts.set(content, text));
    return text;
  }

  private storePassages(texts: Text[]): void {
    // Files come first, so that they give their names. Cloud-configs come last, because they indent the others.
    const rank = ({ path, canIndent }: Text) => (path !== undefined ? 0 : canIndent === true ? 2 : 1);
    texts.sort((a, b) => rank(a) - rank(b));
    const sources = texts.map(({ lines, canIndent }) => ({ lines, canIndent }));
    this.moveCommonLines(texts, sources, this.passages, nameFrom);
  }

  /** @param nameFor names the lines that are not from a file */
  private moveCommonLines(
    texts: readonly Text[],
    sources: readonly Source[],
    table: TextTable,
    nameFor: (content: string) => string,
  ): void {
    const names = new Map<Run, string | undefined>();
    const nameOf = (run: Run, { path }: Text) => {
      if (run.isCommon && !names.has(run)) {
        const content = run.lines.join("\n");
        const isLong = content.length >= table.minLength;
        names.set(run, isLong ? table.add(path === undefined ? nameFor(content) : nameFrom(path), content) : undefined);
      }
      return names.get(run);
    };

    splitIntoRuns(sources, table.minLength).forEach((uses, index) => {
      texts[index].lines = uses.flatMap(({ run, isIndented }) => {
        const name = nameOf(run, texts[index]);
        if (name === undefined) {
          return isIndented ? run.lines.map(indented) : run.lines;
        }
        if (isIndented) {
          this.indentedNames.add(name);
        }
        return `\${${textExpression(isIndented ? INDENTED : table.local, name)}}`;
      });
    });
  }
}

/** The constant as a template of its own, or `undefined` if that could have a different value. */
function movable(constant: string, isQuoted: boolean): string | undefined {
  const text = isQuoted ? unquoted(constant) : constant;
  return text === undefined || MUST_STAY.test(text) ? undefined : text;
}

/** A user's override can have escapes that the library never writes, such as `\u0024` for a dollar sign that starts no expression. */
function unquoted(constant: string): string | undefined {
  try {
    const text = JSON.parse(`"${constant}"`) as string;
    return !constant.includes("\\u") || quoteLiteral(text) === constant ? text : undefined;
  } catch {
    return undefined;
  }
}
