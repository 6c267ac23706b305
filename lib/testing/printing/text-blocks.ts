/** A named range of lines in `SynthesizedCluster.text`, such as a machine, a file, a resource, or all resources below a construct. */
export interface TextBlock {
  /** A word for its kind, followed by its subject, such as `machine master-1` or `resources Nodes/master-1/*`. */
  readonly name: string;
  /** Only blocks of the same family are compared, such as two resources of one type. */
  readonly family: string;
  readonly start: number;
  /** The index after its last line. */
  readonly end: number;
  readonly children: readonly TextBlock[];
}

interface Range {
  readonly start: number;
  readonly end: number;
}

/** A block at the top of a section, with the constructs around it. */
interface Entry {
  readonly block: TextBlock;
  readonly kind: string;
  readonly scopes: readonly string[];
}

/** Each level of groups is compared once more, so the limit keeps the work linear. */
const MAX_SCOPES = 6;

/** The first sections have the user's applications, jobs, and open ports, which a reader must see in full. */
const UNABRIDGED = ["# settings", "# resources of applications and jobs", "# deployment options", "# connections"];

/** The index of the first line that `compactText` may shorten. */
export function endOfUnabridged(lines: readonly string[]): number {
  const end = lines.findIndex((line, index) => (index === 0 || line.startsWith("# ")) && !UNABRIDGED.includes(line));
  return end < 0 ? lines.length : end;
}

/** Finds the blocks of a string. Any text is valid: lines that fit no pattern belong to no block. */
export function blocksOf(lines: readonly string[]): TextBlock[] {
  return rangesIn(lines, { start: endOfUnabridged(lines), end: lines.length }, /^# /).flatMap((section) => {
    const title = lines[section.start].slice("# ".length);
    if (title.startsWith("machine ")) {
      return { ...section, name: title, family: "machine", children: filesOf(lines, section, title.slice("machine ".length)) };
    }
    const ranges = rangesIn(lines, { ...section, start: section.start + 1 }, /^[^ ]/);
    const entries = ranges.map((range) => entryOf(lines, range));
    return grouped(entries, 0);
  });
}

/** The ranges that begin at the lines with a pattern, without their empty last lines. */
function rangesIn(lines: readonly string[], { start, end }: Range, pattern: RegExp): Range[] {
  const starts = lines.slice(start, end).flatMap((line, index) => (pattern.test(line) ? start + index : []));
  return starts.map((first, index) => {
    let after = starts[index + 1] ?? end;
    while (lines[after - 1] === "") {
      after--;
    }
    return { start: first, end: after };
  });
}

function filesOf(lines: readonly string[], machine: Range, machineName: string): TextBlock[] {
  return rangesIn(lines, machine, /^[^ ]/)
    .filter(({ start }) => lines[start] === "files")
    .flatMap((files) => rangesIn(lines, files, /^ {2}[^ ]/))
    .map((range) => {
      const [path] = lines[range.start].trimStart().split(/ \(|:/);
      return { ...range, name: `file ${path} in ${machineName}`, family: "file", children: [] };
    });
}

function entryOf(lines: readonly string[], range: Range): Entry {
  const title = lines[range.start].replace(/:$/, "");
  const [path, type] = title.split(" (");
  // Providers, locals, and outputs follow the resources of all stacks.
  const kind = type === undefined ? "block" : "resource";
  // The resource of a pool differs from that of one machine in most of its references.
  const isRepeated = lines.slice(range.start, range.end).some((line) => line.startsWith("  for_each: "));
  const block = { ...range, name: `${kind} ${title}`, family: `${kind} ${type} ${isRepeated}`, children: [] };
  return { block, kind, scopes: path.split("/").slice(0, -1).slice(0, MAX_SCOPES) };
}

/** Joins neighboring entries below the same construct into a block. */
function grouped(entries: readonly Entry[], depth: number): TextBlock[] {
  const runs: Entry[][] = [];
  for (const entry of entries) {
    const run = runs[runs.length - 1];
    if (run?.[0].kind === entry.kind && depth < entry.scopes.length && run[0].scopes[depth] === entry.scopes[depth]) {
      run.push(entry);
    } else {
      runs.push([entry]);
    }
  }
  return runs.map((run) => {
    const [{ block, kind, scopes }] = run;
    const children = run.length === 1 ? [block] : grouped(run, depth + 1);
    const name = `${kind}s ${scopes.slice(0, depth + 1).join("/")}/*`;
    const end = children[children.length - 1].end;
    return children.length === 1 ? children[0] : { name, family: `${kind}s`, start: block.start, end, children };
  });
}
