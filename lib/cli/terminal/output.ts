/** Prints a command's result. */
export function print(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Prints errors and progress, which must not mix with the result. */
export function printError(text: string): void {
  process.stderr.write(`${text}\n`);
}

/** Aligns the cells of a table. Returns its lines. */
export function columns(rows: ReadonlyArray<readonly string[]>): string[] {
  const widths = rows[0].map((_, column) => Math.max(...rows.map((row) => row[column].length)));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column]))
      .join("  ")
      .trimEnd(),
  );
}
