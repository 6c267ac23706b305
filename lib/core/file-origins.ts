import { attach } from "./attach";
import { escapeRegExp } from "./regular-expressions";

/** A value that a construct read from a user's file. */
export interface FileOrigin {
  /** The file, with its line if it has one setting on each. */
  readonly where: string;
  /** Matches the value's property, or the message of an error that lists no properties. */
  readonly mentions: RegExp;
  /** The value's name in the file, which replaces the match. @default - messages keep their words */
  readonly name?: string;
}

/** The part of a construct that origins need, because pure code imports this file. */
interface Owner {
  readonly node: { readonly path: string; readonly root: object };
}

const STATE = Symbol("FileOrigins");

/** The origins of an app's values. Several apps of a process can have the same paths. */
class FileOrigins {
  public static of({ node }: Owner): FileOrigins {
    return attach(node.root, STATE, () => new FileOrigins());
  }

  /** By construct path, which is all that the pure checks know of their construct. */
  public readonly byPath = new Map<string, FileOrigin[]>();
}

// eslint-disable-next-line no-restricted-syntax -- Pure checks have no construct through which they could find their app.
let current: FileOrigins | undefined;

/** Makes the following errors use the files of this construct's app. Constructors, public methods, and late checks call this first. */
export function useOriginsOf(owner: Owner): void {
  current = FileOrigins.of(owner);
}

/** Makes all later errors about a value of the construct name its file. */
export function addOrigin(owner: Owner, origin: FileOrigin): void {
  useOriginsOf(owner);
  const { byPath } = FileOrigins.of(owner);
  byPath.set(owner.node.path, [...(byPath.get(owner.node.path) ?? []), origin]);
}

/** Matches the names of a property, with or without an index. */
export function mentionOf(...names: string[]): RegExp {
  const escaped = names.map(escapeRegExp);
  return new RegExp(`(?<![\\w/-])(${escaped.join("|")})(\\[\\d+\\])?(?![\\w/-])`);
}

/** Adds the files to a message about the construct at `path`, about one of its children, or about a construct that the message names. */
export function withOrigins(path: string, what: string, properties?: readonly string[]): string {
  const subjects = properties ?? [what];
  const words = what.split(" ").map((word) => word.replace(/[,;]$/, ""));
  const parents = path.split("/").map((_, index, parts) => parts.slice(0, index + 1).join("/"));
  const origins = [...new Set([...parents, ...words])]
    .flatMap((each) => current?.byPath.get(each) ?? [])
    .filter(({ where, mentions }) => subjects.some((subject) => mentions.test(subject)) && !`${path} ${what}`.includes(where));

  const renamed = origins.reduce((text, { mentions, name }) => (name === undefined ? text : text.replace(mentions, name)), what);
  return origins.length === 0 ? what : `${[...new Set(origins.map(({ where }) => where))].join(" and ")}: ${renamed}`;
}
