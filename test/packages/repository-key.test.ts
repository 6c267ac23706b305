import { writeFileSync } from "fs";
import { join } from "path";
import { RepositoryKey } from "../../lib/packages";
import { ENCODINGS, savedFile } from "../support/inputs/user-files";
import { armored, KEY } from "../support/keys/signing-key";
import { inFolder } from "../support/tools";

test("ends the text of a key with a line break", () => {
  expect(RepositoryKey.fromText(KEY)._key).toEqual({ kind: "text", armored: KEY });
  expect(RepositoryKey.fromText(KEY.trimEnd())._key).toEqual({ kind: "text", armored: KEY });
});

test("converts Windows line breaks, which apt cannot read", () => {
  expect(RepositoryKey.fromText(KEY.replace(/\n/g, "\r\n"))._key).toEqual({ kind: "text", armored: KEY });
});

test("keeps text around the armor", () => {
  const armored = `Our key:\n\n${KEY}It expires.\n`;
  expect(RepositoryKey.fromText(armored)._key).toEqual({ kind: "text", armored });
});

test("reads a key from a file at synthesis", () => {
  inFolder((folder) => {
    writeFileSync(join(folder, "key.asc"), KEY);
    expect(RepositoryKey.fromFile(join(folder, "key.asc"))._key).toEqual({ kind: "text", armored: KEY });
  });
});

test.each([
  ["empty", ""],
  ["binary", "\u0099\u0001\u000d"],
  ["a private key", KEY.replace(/PUBLIC/g, "PRIVATE")],
  ["cut off", KEY.slice(0, -30)],
  ["without its beginning", KEY.slice(10)],
  ["indented", KEY.replace(/^/gm, "  ")],
  ["a name of a file", "key.asc"],
])("rejects text that is %s", (_, text) => {
  expect(() => RepositoryKey.fromText(text)).toThrow(
    /^\[RepositoryKey\] key must be an ASCII-armored public key, got ".*; use a value such as the output of `gpg --armor --export`/,
  );
});

test("rejects a file without an armored key", () => {
  inFolder((folder) => {
    writeFileSync(join(folder, "key.gpg"), Buffer.from([0x99, 1, 2, 3]));
    expect(() => RepositoryKey.fromFile(join(folder, "key.gpg"))).toThrow("[RepositoryKey] key must be");
  });
});

test("accepts an https URL with a query", () => {
  const url = "https://keyserver.example.com/pks/lookup?op=get&search=0xDF7D54CBE56151BF";
  expect(RepositoryKey.fromUrl(url)._key).toEqual({ kind: "url", url });
});

test.each([
  "http://example.com/key.asc",
  "ftp://example.com/key.asc",
  "https://",
  "https:///key",
  "/etc/key.asc",
  "https://example.com/a b",
  "",
])("rejects the URL %j", (url) => {
  expect(() => RepositoryKey.fromUrl(url)).toThrow(`[RepositoryKey] url must be an https URL, got ${JSON.stringify(url)}`);
});

const BINARY = Buffer.from(KEY.split("\n").slice(2, -3).join(""), "base64");
const fromFile = (content: string | Buffer) => RepositoryKey.fromFile(savedFile("key", content))._key;

test.each([...ENCODINGS, ["binary form", () => BINARY] as (typeof ENCODINGS)[0]])("reads a key in %s", (_, encode) => {
  expect(fromFile(encode(KEY))).toEqual({ kind: "text", armored: KEY });
});

test("reads binary packets with all lengths of the new format", () => {
  const bytes = Buffer.from([0xc6, 192, 8, ...Buffer.alloc(200), 0xcd, 1, 0, 0xc2, 255, 0, 0, 0, 1, 0]);
  expect(fromFile(bytes)).toEqual({ kind: "text", armored: armored(bytes) });
});

test("reads a key after text in Latin-1", () => {
  expect(fromFile(Buffer.from(`Müller\n${KEY}`, "latin1"))).toMatchObject({ armored: expect.stringContaining(KEY) });
});

test.each([
  ["a truncated key", BINARY.subarray(0, -1)],
  ["a binary secret key", Buffer.from([...BINARY, 0x94, 1, 0])],
  ["an armored secret key", KEY.replace(/PUBLIC/g, "PRIVATE")],
])("rejects a file with %s without showing it", (_, content) => {
  expect(() => fromFile(content)).toThrow("is something else; use the output of `gpg --export`");
});
