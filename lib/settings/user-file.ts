import { closeSync, openSync, readSync } from "node:fs";
import { resolve } from "node:path";
import { isDeepStrictEqual } from "node:util";
// Bundlers cannot follow the package's main file, so `imports` in package.json gives them its ES modules.
import { JSONVisitor, Node, parseTree, printParseErrorCode, visit } from "#jsonc-parser";
import { decodeText } from "../core/decode-text";
import { ConfigurationError } from "../core/errors";
import { hasToken } from "../core/tokens";

const READ_ERRORS: Readonly<Record<string, string>> = { ENOENT: "it does not exist", EISDIR: "it is a directory" };

const MIB = 2 ** 20;

/** Limits far above real files. An export of 1,000 applications has about 2 MiB, and a group of applications nests about 10 deep. */
const MAX_MEBIBYTES = 16;
const MAX_MEBIBYTES_OF_LINES = 1;
const MAX_DEPTH = 100;

/**
 * Reads a user's file.
 *
 * @param path construct path or class name, for errors
 */
export function readBinaryFile(path: string, file: string, mebibytes = MAX_MEBIBYTES): Buffer {
  // Text with line breaks or JSON is the content of a file, which can be secret.
  if (typeof file !== "string" || /\n|^\s*[{[]\s*["{]/.test(file)) {
    throw new ConfigurationError(path, { what: "file must be a path", fix: "pass the name of the file, not its content" });
  }
  if (hasToken(file)) {
    throw new ConfigurationError(path, {
      what: "file must be a path that synthesis can read",
      got: file,
      fix: "pass the path of the file itself",
    });
  }
  const bytes = readStart(path, file, mebibytes * MIB);
  if (bytes.length > mebibytes * MIB) {
    throw new ConfigurationError(path, {
      what: `the file ${file} must have at most ${mebibytes} MiB`,
      fix: "check that it is the right file, or split it",
    });
  }
  return bytes;
}

/** Stops soon after the limit, because pipes and devices have no size to check before. */
function readStart(path: string, file: string, limit: number): Buffer {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, "r");
    const chunks: Buffer[] = [];
    for (let total = 0, count = 1; count > 0 && total <= limit; total += count) {
      const chunk = Buffer.allocUnsafe(MIB / 16);
      count = readSync(descriptor, chunk);
      chunks.push(chunk.subarray(0, count));
    }
    return Buffer.concat(chunks);
  } catch (error) {
    const { code = "" } = error as NodeJS.ErrnoException;
    throw new ConfigurationError(path, {
      what: `cannot read the file ${file}: ${READ_ERRORS[code] ?? code}`,
      fix: `use the path of a readable file, absolute or relative to ${resolve()}`,
    });
  } finally {
    if (descriptor !== undefined) {
      closeSync(descriptor);
    }
  }
}

/** Characters that show a wrong encoding or joined files. UTF-16 without a byte order mark decodes to text with NUL. */
const FAULTS = [
  { pattern: /\0/, cause: "the file is binary, UTF-32, or UTF-16 without a byte order mark", fix: "save it as UTF-8" },
  { pattern: /^\uFEFF/m, cause: "the line starts with a stray byte order mark (U+FEFF)", fix: "remove this invisible character" },
];

function readText(path: string, file: string, mebibytes: number): string {
  const text = decodeText(readBinaryFile(path, file, mebibytes));
  for (const { pattern, cause, fix } of FAULTS) {
    const offset = text.search(pattern);
    if (offset >= 0) {
      throw new ConfigurationError(path, { what: `${file}, line ${lineAt(text, offset)}: ${cause}`, fix });
    }
  }
  return text;
}

/** Reads text in UTF-8, or in UTF-16 with a byte order mark. The result has Unix line ends. */
export function readTextFile(path: string, file: string): string {
  const text = readText(path, file, MAX_MEBIBYTES);
  checkDecoded(path, file, text);
  return text;
}

/** Reads a file with one setting on each line. Its comments can have any encoding, so pass the settings to `checkDecoded()`. */
export function readSettingsFile(path: string, file: string): string {
  return readText(path, file, MAX_MEBIBYTES_OF_LINES);
}

/**
 * Refuses text that comes from invalid bytes.
 *
 * @param firstLine the line of the file on which the text starts
 */
export function checkDecoded(path: string, file: string, text: string, firstLine = 1): void {
  const offset = text.indexOf("\uFFFD");
  if (offset >= 0) {
    throw new ConfigurationError(path, {
      what: `${file}, line ${firstLine - 1 + lineAt(text, offset)}: the text is neither UTF-8 nor UTF-16`,
      fix: "save the file as UTF-8",
    });
  }
}

function lineAt(text: string, offset: number): number {
  return text.slice(0, offset).split("\n").length;
}

/** Adds the file to the errors of values such as `MesosResources`, which know no construct. */
export function inFile<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof ConfigurationError && error.path !== path ? new ConfigurationError(path, error.details) : error;
  }
}

/** Reads JSON, which can have comments and trailing commas. Errors show no values, because files can contain secrets. */
export function readJsonFile(path: string, file: string): unknown {
  return parseJson(path, file, readTextFile(path, file));
}

const JSON_OPTIONS = { allowTrailingComma: true };

const FIXES: Readonly<Record<string, string>> = {
  InvalidSymbol: "put keys and text in straight double quotes, and replace the placeholders of templates",
  InvalidEscapeCharacter: "write a backslash as \\\\",
  InvalidCharacter: "escape control characters, such as \\t for a tab",
  EndOfFileExpected: "keep one JSON value in the file",
};

/** Fields with only text below them. A number there keeps its digits: 1.10 is not 1.1. */
const TEXT_FIELDS = /^(env|environment|labels|argv|parameters|constraints)$/i;

/**
 * Like `readJsonFile()`, for text that is already read.
 *
 * @param generatedFix replaces the advice on editing, for a file that a command writes
 */
export function parseJson(path: string, file: string, text: string, generatedFix?: string): unknown {
  const errorAt = (offset: number, cause: string, fix: string) =>
    new ConfigurationError(path, { what: `${file}, line ${lineAt(text, offset)}: ${cause}`, fix: generatedFix ?? fix });
  if (text.trim() === "") {
    throw errorAt(0, "the file is empty", "check that it is the right file, and that it was saved");
  }
  const checkDepth: JSONVisitor["onArrayBegin"] = (offset, _length, _line, _column, parents) => {
    if (parents().length >= MAX_DEPTH) {
      throw errorAt(offset, `JSON must nest at most ${MAX_DEPTH} lists and objects`, "check that it is the right file");
    }
  };
  const onError: JSONVisitor["onError"] = (error, offset) => {
    const code = printParseErrorCode(error);
    const cause = code.replace(/\B[A-Z]/g, " $&").toLowerCase();
    throw errorAt(offset, `invalid JSON (${cause})`, FIXES[code] ?? "correct this line or the previous one");
  };
  // This pass stops at the first fault, before a tree could overflow the stack or fill the memory.
  visit(text, { onArrayBegin: checkDepth, onObjectBegin: checkDepth, onError }, JSON_OPTIONS);
  // The package's `getNodeValue()` would drop the digits of numbers, and silently use the last of two equal keys.
  const valueOf = ({ type, value, offset, length, children = [] }: Node, isText = false): unknown => {
    if (type === "number" && isText) {
      return text.slice(offset, offset + length);
    }
    if (type !== "object") {
      return type === "array" ? children.map((child) => valueOf(child, isText)) : value;
    }
    const entries = new Map<string, unknown>();
    for (const [key, node] of children.map((property) => property.children as Node[])) {
      const entry = valueOf(node, isText || TEXT_FIELDS.test(key.value));
      if (entries.has(key.value) && !isDeepStrictEqual(entries.get(key.value), entry)) {
        throw errorAt(
          key.offset,
          `the key ${JSON.stringify(key.value)} is repeated with a different value`,
          "remove one of them",
        );
      }
      entries.set(key.value, entry);
    }
    return Object.fromEntries(entries);
  };
  return valueOf(parseTree(text, [], JSON_OPTIONS) as Node);
}
