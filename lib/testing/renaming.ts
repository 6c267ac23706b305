type Pair = readonly [string, string];

/**
 * Returns a function that rewrites a line of one block for a similar block. It replaces the parts in which their names differ, as whole
 * words: `master-1` with `master-2`, or `production` with `staging`.
 */
export function renaming(modelName: string, copyName: string): (line: string) => string {
  const copySubjects = subjectsOf(copyName);
  const pairs = subjectsOf(modelName).flatMap((subject, index) => pairsOf(subject, copySubjects[index] ?? subject));
  return replacing(pairs);
}

/** Returns a function that removes the parts of a block's name from a line, so that similar blocks have equal lines. */
export function withoutName(name: string): (line: string) => string {
  return replacing(subjectsOf(name).flatMap((subject) => pairsOf(subject, subject).map(([level]): Pair => [level, ""])));
}

function replacing(pairs: readonly Pair[]): (line: string) => string {
  const replacements = new Map(pairs.filter(([from, to]) => from !== to && from !== ""));
  if (replacements.size === 0) {
    return (line) => line;
  }
  const words = [...replacements.keys()].sort((a, b) => b.length - a.length).map((word) => word.replace(/[^\w\s]/g, "\\$&"));
  const pattern = new RegExp(`(?<![A-Za-z0-9])(?:${words.join("|")})(?![A-Za-z0-9])`, "g");
  return (line) => line.replace(pattern, (word) => replacements.get(word) ?? word);
}

/** The name of a machine, the path of a construct, or both subjects of a name such as `file /etc/hosts in master-1`. */
function subjectsOf(name: string): string[] {
  const subject = name.slice(name.indexOf(" ") + 1).replace(/\/\*$| \([\w.]+\)$/, "");
  return name.startsWith("file ") ? subject.split(/ in (.*)/, 2) : [subject];
}

/** Pairs the levels of two construct paths or host names, from the end. The directories of files are common words, so they are not renamed. */
function pairsOf(from: string, to: string): Pair[] {
  const separator = from.includes("/") ? "/" : ".";
  const [old, current] = [from.split(separator), to.split(separator)];
  const shorter = Math.min(old.length, current.length);
  if (from.startsWith("/") || shorter === 1) {
    return [[from, to]];
  }
  // If one path is deeper, its start replaces the start of the other as a whole: `main/Nodes` becomes `main/Traefik/Nodes`.
  const paired = old.length === current.length ? shorter - 1 : Math.max(1, shorter - 2);
  const ends = current.slice(-paired);
  return [
    [old.slice(0, -paired).join(separator), current.slice(0, -paired).join(separator)],
    ...old.slice(-paired).map((level, index): Pair => [lastName(level), lastName(ends[index])]),
  ];
}

/** The host name in a construct ID such as `interfaces of master-1`. Any other ID is returned as it is. */
function lastName(id: string): string {
  return id.replace(/^\w+ of /, "");
}
