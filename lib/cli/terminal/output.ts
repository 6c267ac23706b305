import { printable } from "./escape";

/**
 * Prints a command's result, and escapes its control characters.
 *
 * Line breaks stay, so pass text from a cluster through `printable()` or `columns()`. Format JSON with `visibleJson()`, which keeps it valid.
 */
export function print(text: string): void {
  process.stdout.write(printableLines(text));
}

/** Prints errors and progress, which must not mix with the result. */
export function printError(text: string): void {
  process.stderr.write(printableLines(text));
}

function printableLines(text: string): string {
  return `${text.split(/\r?\n/).map(printable).join("\n")}\n`;
}

/** Escapes and aligns the cells of a table. Returns its lines. */
export function columns(table: ReadonlyArray<readonly string[]>): string[] {
  const rows = table.map((row) => row.map(printable));
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]))
      .join("  ")
      .trimEnd(),
  );
}
