import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { ConfigurationError } from "../../core/errors";
import { checkDecoded, readSettingsFile, readTextFile } from "../../settings/user-file";

/** A flag or variable in a user's file. */
export interface SavedFlag {
  /** The file, with the line of a variable. */
  readonly where: string;
  readonly name: string;
  /** `undefined` if only a shell or a template engine can compute it. */
  readonly text?: string;
  readonly isVariable?: boolean;
}

/** Reads a directory such as /etc/mesos-master, or a file such as /etc/default/mesos-master, as the start script of Mesos does. */
export function readFlagFiles(path: string, location: string): SavedFlag[] {
  if (!isDirectory(location)) {
    return readVariables(path, location);
  }
  return namesIn(location).map((name) => {
    const where = join(location, name);
    if (!isDirectory(where)) {
      return name.startsWith("?")
        ? { where, name: name.slice(1), text: "" }
        : { where, name, text: readTextFile(path, where).trim() };
    }
    if (!/^(attributes|resources)$/i.test(name)) {
      return { where, name: `${name}/` };
    }
    const items = namesIn(where).map((item) => [item, readTextFile(path, join(where, item)).trim()]);
    return { where, name, text: items.flatMap(([item, value]) => (value === "" ? [] : `${item}:${value}`)).join(";") };
  });
}

function isDirectory(location: string): boolean {
  return existsSync(location) && statSync(location).isDirectory();
}

function namesIn(directory: string): string[] {
  return readdirSync(directory)
    .filter((name) => !name.startsWith("."))
    .sort();
}

/** An assignment, whose value can span lines in quotes, or any other line except a comment. `export NAME` can stand alone, or follow a `;`. */
const STATEMENT =
  /^[ \t]*(?:(?:export[ \t]+)?(\w+)[ \t]*=(?:[ \t]*'([^']*)'|[ \t]*"((?:\\[^]|[^"\\])*)"|(.*?))(?:;|[ \t]*;[ \t]*export(?:[ \t]+\w+)+;?)?(?:[ \t]+(?:#.*)?)?|(?!export[ \t][\w \t]*$)[^# \t\n].*)$/gm;

/** Unquoted text that a shell changes: an escape, a further assignment or command, an operator, a list, a home folder, or quotes outside of JSON. */
const SHELL_SYNTAX = /\\|[\s;]\w+=|;\s*[\w./-]+(\s|$)|\s[&|<>]|&&|\|\||^\(|(^|:)~|^(?!\s*[{[]).*["']/;

/**
 * A shell or systemd's `EnvironmentFile` reads these files. Only systemd accepts `cpus:2;mem:512` without quotes, as DC/OS writes it, so
 * a parser of shell scripts would refuse real files.
 */
function readVariables(path: string, file: string): SavedFlag[] {
  const content = readSettingsFile(path, file);
  let [line, start] = [1, 0];
  return Array.from(content.matchAll(STATEMENT), ({ 1: name, 2: single, 3: double, 4: bare = "", index }) => {
    line += content.slice(start, index).split("\n").length - 1;
    start = index;
    const where = `${file}, line ${line}`;
    if (name === undefined) {
      throw new ConfigurationError(`${path}: ${where}`, {
        what: "the line must have the form NAME=value",
        fix: "remove shell commands, and render templates first",
      });
    }
    const text = single ?? double?.replace(/\\(?:(["\\$`])|\n)/g, "$1") ?? bare;
    checkDecoded(path, file, text, line);
    const needsShell = /[$`]/.test(double?.replace(/\\./g, "") ?? bare) || SHELL_SYNTAX.test(bare);
    return { where, name, text: needsShell || text.includes("{{") ? undefined : text.trim(), isVariable: true };
  });
}
