const BELOW = " → ";
const NEXT = " · ";

/** Longer lists keep one item in each line, so that a difference shows the changed item. */
const MAX_JOINED_LENGTH = 200;

/** The options that confine a systemd service. Most of the library's units have the same ones. */
const SANDBOX = /^ {4}(CapabilityBoundingSet|NoNewPrivileges|(Protect|Private|Restrict|SystemCall)\w+)=/;

const SECTION = /^ {4}\[[A-Z]\w+\]$/;
const UNIT_OPTION = /^ {4}[A-Z]+[a-z]\w*=/;

/** A nested table of TOML, and an option with one line. */
const TABLE = /^ +\[\[?\w+\.[\w.-]+\]\]?$/;
const TABLE_OPTION = /^ +\w+ = .*[^[]$/;

/** An item of a list in YAML or TOML that is one short word. */
const SHORT_ITEM = /^ +(- \S{0,39}[^\s:]|"\S{1,40}",?)$/;

const indentOf = (line = "") => line.search(/[^ ]/);
const unindented = (line: string) => line.replace(/^ +/, "");
const isEscaped = (line: string) => line.startsWith("\\");

/** Puts a backslash before a line that would read like the notation. The bundle must be ASCII, so the marks are escaped. */
export function escaped(line: string): string {
  return /^[~\\]|[\u2192\u00b7]/.test(line) ? `\\${line}` : line;
}

/** Joins short lines that belong together, such as `tags: → Name: web`, or `[Unit] · After=docker.service`. */
export function joinedLines(lines: readonly string[]): string[] {
  return joinHeadings(joinBrackets(joinNeighbors(lines.map(escaped))));
}

function joinNeighbors(lines: readonly string[]): string[] {
  const runs: string[][] = [];
  for (const line of lines) {
    const run = runs[runs.length - 1];
    if (run !== undefined && belongTogether(run[0], line)) {
      run.push(line);
    } else {
      runs.push([line]);
    }
  }
  return runs.flatMap(([first, ...others]) => {
    const joined = [first, ...others.map(unindented)].join(NEXT);
    return joined.length <= MAX_JOINED_LENGTH || SANDBOX.test(first) ? joined : [first, ...others];
  });
}

function belongTogether(first: string, line: string): boolean {
  if (SANDBOX.test(line)) {
    return SANDBOX.test(first);
  }
  const areItems = SHORT_ITEM.test(first) && SHORT_ITEM.test(line);
  const isTable = TABLE.test(first) && TABLE_OPTION.test(line);
  return ((areItems || isTable) && indentOf(first) === indentOf(line)) || (SECTION.test(first) && UNIT_OPTION.test(line));
}

/** Writes a list in brackets as one line if it has only one, such as an ACL with one rule. */
function joinBrackets(lines: readonly string[]): string[] {
  const result: string[] = [];
  for (let index = 0; index < lines.length; index++) {
    const [line, item, end = ""] = lines.slice(index, index + 3);
    const isList = line.endsWith(" [") && /^ *\],?$/.test(end) && !isEscaped(line);
    if (isList && indentOf(item) === indentOf(line) + 2 && indentOf(end) === indentOf(line)) {
      result.push(`${line}${BELOW}${unindented(item)} ${unindented(end)}`);
      index += 2;
    } else {
      result.push(line);
    }
  }
  return result;
}

function joinHeadings(lines: readonly string[]): string[] {
  const result: string[] = [];
  // Going backwards, `after` is the first line that is not part of the last result.
  for (let index = lines.length - 1, after = lines.length; index >= 0; index--) {
    const line = lines[index];
    const indent = indentOf(line);
    const isLast = indentOf(lines[after]?.replace(/^\\/, "")) <= indent && lines[after] !== "";
    if (line.endsWith(":") && indentOf(lines[index + 1]) === indent + 2 && isLast && !isEscaped(line)) {
      result.push(`${line}${BELOW}${unindented(result.pop() as string)}`);
    } else {
      result.push(line);
      after = index + 1;
    }
  }
  return result.reverse();
}
