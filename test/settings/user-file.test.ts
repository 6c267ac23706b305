import { readJsonFile, readTextFile } from "../../lib/settings/user-file";
import { ENCODINGS, savedDirectory, savedFile } from "../support/inputs/user-files";

const json = (content: string | Buffer) => readJsonFile("Web", savedFile("web.json", content));

test.each(ENCODINGS)("reads %s", (_, encode) => {
  expect(readTextFile("Web", savedFile("a.txt", encode("a=größe\nb=😀\n")))).toBe("a=größe\nb=😀\n");
});

test("reads a line end that was converted for Windows twice as one", () => {
  expect(readTextFile("Web", savedFile("a.txt", "a\r\r\nb\r\rc"))).toBe("a\nb\n\nc");
});

test("says why it cannot read a file", () => {
  expect(() => readTextFile("Web", "nothing.json")).toThrow("[Web] cannot read the file nothing.json: it does not exist; use");
  expect(() => readTextFile("Web", savedDirectory({}))).toThrow("it is a directory");
  expect(() => readTextFile("Web", '{"a": "hunter2"}')).toThrow("[Web] file must be a path; pass");
});

test("refuses a path that is known only after apply", () => {
  expect(() => readTextFile("Web", "/etc/${TfToken[TOKEN.1]}.json")).toThrow(
    '[Web] file must be a path that synthesis can read, got "/etc/<token>.json"',
  );
});

test("reads JSON with comments, trailing commas, and equal duplicates", () => {
  expect(json('// web\n{"a": [1, null,], /* b */ "b": "//", "a": [1, null],}')).toEqual({ a: [1, null], b: "//" });
});

test.each([
  ["", "line 1: the file is empty"],
  ["// web", "line 1: invalid JSON (value expected)"],
  ['{"a": "hunter2"\r\n"b": 1}', "line 2: invalid JSON (comma expected)"],
  ['{\n\n"a": hunter2}', "line 3: invalid JSON (invalid symbol); put keys and text in straight double quotes"],
  ["{}\n{}", "line 2: invalid JSON (end of file expected)"],
  ['[{"a": 1,\n"a": "hunter2"}]', 'line 2: the key "a" is repeated with a different value'],
  [Buffer.from('\n"hunter2 ö"', "latin1"), "line 2: the text is neither UTF-8 nor UTF-16"],
])("names the line and the cause, but no value (%#)", (content, message) => {
  expect(() => json(content)).toThrow(`web.json, ${message}`);
  expect(() => json(content)).not.toThrow("hunter2");
});
