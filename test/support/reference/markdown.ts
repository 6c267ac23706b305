/** Markdown hides text such as <domain> outside of code. */
export const escaped = (text: string) => text.replace(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));

export const blocks = (...all: string[]) => all.filter(Boolean).join("\n\n");
export const code = (language: string, text: string) => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
export const section = (title: string, content: string) => content && `## ${title}\n\n${content}`;

type Row = readonly string[];

const LONGEST_ROW = 400;

const onOneLine = (text: string) => text.replace(/\s*\n\s*/g, " ");
const line = (cells: Row) => `| ${cells.map((cell) => onOneLine(cell).replaceAll("|", "\\|")).join(" | ")} |`;
const fits = (row: Row) => line(row).length <= LONGEST_ROW;

/** If the description in the last column makes a row too long, it follows the table. */
export function table(head: Row, rows: readonly Row[]): string {
  const lines = [head, head.map(() => "---"), ...rows.map((row) => (fits(row) ? row : shortened(row)))].map(line);
  const descriptions = rows.filter((row) => !fits(row)).map((row) => `- ${row[0]}: ${onOneLine(row[row.length - 1])}`);
  return rows.length === 0 ? "" : blocks(lines.join("\n"), descriptions.join("\n"));
}

function shortened(row: Row): Row {
  const [firstSentence] = row[row.length - 1].split(/(?<=\.)(?:\s+[A-Z`]|<br>)/);
  const withSentence = [...row.slice(0, -1), `${firstSentence} See below.`];
  return fits(withSentence) ? withSentence : [...row.slice(0, -1), "See below."];
}
