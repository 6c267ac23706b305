import { readFileSync } from "fs";
import { join } from "path";
import { withAdvisedCommands } from "../core/command";
import { bundle } from "./python-bundle";
import { parseModule } from "./python-module";

/** In the package, one file at the top of `build` holds the whole library, and one in `build/cli` the command. */
export const PROGRAMS = join(__dirname.replace(/[\\/](lib|build)([\\/](bundler|cli))?$/, ""), "programs");

/** The comment at the top of a program describes it for readers. Machines do not need it. */
const DESCRIPTION = /^(#.*\n)+\n/;

/** The reverse of reading the programs. It depends only on their files, and never on a user's app. */
const nameCache = new Map<string, string>();

/**
 * Reads a shell program from the folder `programs/`.
 *
 * @param files its parts. Each part can use the definitions of the previous ones
 */
export function program(...files: string[]): string {
  return named(files[files.length - 1], files.map((file) => sourceOf(file).replace(DESCRIPTION, "")).join("\n"));
}

/** Like `program`, for a Groovy script. Machines get it without comments. */
export function groovyProgram(...files: string[]): string {
  return program(...files).replace(/^ *\/\/.*\n+/gm, "");
}

const loadModule = cached((name) => parseModule(name, sourceOf(`${join(...name.split("."))}.py`)));

/** The script of an entry point of the Python package `programs/`, such as `api.deploy`. Call it on first use, to keep the library's import fast. */
export const pythonProgram = cached((entry) => named(entry, bundle(entry, loadModule)));

/** The entry point or the last file of a text from `pythonProgram()` or `program()`. Undefined for any other text. */
export function programName(text: string): string | undefined {
  return nameCache.get(text.trimEnd());
}

function named(name: string, text: string): string {
  nameCache.set(text.trimEnd(), name);
  return text;
}

function sourceOf(file: string): string {
  return withAdvisedCommands(readFileSync(join(PROGRAMS, file), "utf8"));
}

function cached<T>(create: (name: string) => T): (name: string) => T {
  const values = new Map<string, T>();
  return (name) => {
    const value = values.get(name) ?? create(name);
    values.set(name, value);
    return value;
  };
}
