import { existsSync, readFileSync, writeFileSync } from "fs";
import { userInfo } from "os";
import { join } from "path";
import * as fc from "fast-check";
import { SecretFile, SecretText } from "../../lib/machine/machine-fragment";
import { Secret } from "../../lib/machine/secrets/secret";
import { writeSecretFiles } from "../fakes/secrets/write-secret-files";
import { describeUnless } from "../support/describe-unless";
import { missingSystemdReader, readBySystemd, sourcedByBash } from "../support/formats/environment-file";
import { missingJaasReader, readByJava } from "../support/formats/jaas";
import { anyText } from "../support/inputs/text";
import { pythonNamed, pythonPath, PYTHONS } from "../support/programs/pythons";
import { sample } from "../support/sample";
import { inFolder, output } from "../support/tools";

const READ_XML =
  "import json,sys,xml.etree.ElementTree as t; json.dump([e.text for e in t.fromstring(sys.stdin.buffer.read())], sys.stdout)";

/** systemd drops variables with unassigned or control characters. */
const inEnvironment = /^(?:\t|(?!\p{Cc}|\p{Cn})[^])+$/u;
/** XML 1.0 has no other control characters. */
const inXml = /^(?:[\t\n\r]|(?![\ufffe\uffff])[^\p{Cc}]|[\u007f-\u009f])+$/u;
/** Java replaces `${name}`, which has no escape. A line break ends the text. */
const inJaas = /^(?![^]*\$\{)\P{Cc}+$/u;
/** The password between the first colon and the last @, before the first slash. */
const inZkUrl = /^[ -.0-~]+$/;
/** The pattern of Marathon and Metronome. */
const MARATHON_ZK_URL = /^zk:\/\/(?:([^/:]+):([^@]+)@)?([A-z0-9-.]+(?::\d+)?(?:,[A-z0-9-.]+(?::\d+)?)*)(\/[^/]+(?:\/[^/]+)*)$/;
const inMarathonZkUrl = /^[ -?A-~]+$/;

/** Samples for each property. One run of Python writes all of them, because its start takes longer than the work. */
const SAMPLES = 10;
const texts = (allowed: RegExp): string[] =>
  sample(
    fc.array(
      anyText.filter((text) => allowed.test(text)),
      { minLength: 1, maxLength: 30 },
    ),
    SAMPLES,
  ).flat();
const passwords = (allowed: RegExp): string[] =>
  sample(
    fc.string({ minLength: 1, maxLength: 40 }).filter((text) => allowed.test(text)),
    SAMPLES,
  );
const plain = (text: string, escape: SecretText["escape"]): SecretText => ({
  secret: Secret.unsafePlainText(text)._reference,
  escape,
});

describe.each(PYTHONS)("write-secrets, run by %s, escapes", (command) => {
  const python = pythonNamed(command);
  const missing = python === undefined ? [command] : [];

  /** Writes a file for each content in one run, and returns the text of the files. */
  const written = (...contents: Array<SecretFile["content"]>): string[] =>
    inFolder((folder) => {
      const files = contents.map((content, index) => {
        const path = join(folder, String(index));
        return { path, mode: "0600", owner: userInfo().username, content, before: [] };
      });
      expect(writeSecretFiles(python as string, folder, files).output).toBe("");
      return files.map(({ path }) => readFileSync(path, "utf8"));
    });

  describeUnless([...missing, ...missingSystemdReader], "any text", () => {
    test("for systemd's environment files and bash", () => {
      const values = texts(inEnvironment);
      const [file] = written(values.flatMap((value, index) => [`V${index}="`, plain(value, "environment"), '"\n']));
      const expected = Object.fromEntries(values.map((value, index) => [`V${index}`, value]));
      expect(sourcedByBash(file)).toEqual(expected);
      expect(readBySystemd(file)).toEqual(expected);
    });

    test("for Marathon's ZooKeeper URLs, in a separate file and in an environment file", () => {
      const [before, after] = ["zk://m@sos:", "@zk-1:2181,zk-2:2181/a/b"];
      const values = passwords(inMarathonZkUrl);
      const [variables, ...urls] = written(
        values.flatMap((text, index) => [`V${index}="${before}`, plain(text, "marathonZkVariable"), `${after}"\n`]),
        ...values.map((text) => [before, plain(text, "marathonZkUrl"), `${after}\n`]),
      );
      // Start scripts remove the last line break.
      const read = urls.map((url) => url.trimEnd());
      expect(read.map((url) => MARATHON_ZK_URL.exec(url)?.slice(1))).toEqual(
        values.map((text) => ["m@sos", text, "zk-1:2181,zk-2:2181", "/a/b"]),
      );
      const expected = Object.fromEntries(read.map((url, index) => [`V${index}`, url]));
      expect(sourcedByBash(variables)).toEqual(expected);
      expect(readBySystemd(variables)).toEqual(expected);
    });

    test("for JSON", () => {
      const values = texts(/[^]/);
      const pieces = values.flatMap((value, index) => [index === 0 ? '["' : '", "', plain(value, "json")]);
      const [json] = written([...pieces, '"]']);
      expect(JSON.parse(json)).toEqual(values);
    });

    test("as base64 of several parts together", () => {
      const values = texts(/[^]/);
      const [encoded] = written(["<", { base64: values.flatMap((value) => [plain(value, undefined), ":"]) }, ">"]);
      expect(encoded).toBe(`<${Buffer.from(values.map((value) => `${value}:`).join("")).toString("base64")}>`);
    });

    test("for URLs", () => {
      const values = texts(/[^]/);
      const [file] = written(values.flatMap((value) => ["http://user:", plain(value, "url"), "@host:5050\n"]));
      const urls = file.trimEnd().split("\n");
      expect(urls.map((url) => decodeURIComponent(new URL(url).password))).toEqual(values);
      // The URL must not contain characters that surrounding formats interpret.
      expect(urls.join("").replace(/http:\/\/user:|@host:5050/g, "")).toMatch(/^[\w.~%-]*$/);
    });

    test("for XML", () => {
      const values = texts(inXml);
      const [xml] = written(["<a>", ...values.flatMap((value) => ["<t>", plain(value, "xml"), "</t>"]), "</a>"]);
      expect(JSON.parse(output(pythonPath(), ["-c", READ_XML], { input: xml }))).toEqual(values);
    });

    test("for ZooKeeper URLs, unchanged", () => {
      const values = passwords(inZkUrl);
      const urls = written(...values.map((text) => ["zk://mesos:", plain(text, "zkUrl"), "@zk-1:2181,zk-2:2181/mesos\n"]));
      expect(urls.map(readZkUrl)).toEqual(
        values.map((text) => ({ credentials: `mesos:${text}`, servers: "zk-1:2181,zk-2:2181", path: "/mesos" })),
      );
    });
  });

  describeUnless([...missing, ...missingJaasReader], "any text", () => {
    test("for Java's login configurations", () => {
      const values = texts(inJaas);
      const options = values.flatMap((value, index) => [`\n  user_${index}="`, plain(value, "jaas"), '"']);
      const [file] = written(["Quorum {\n  some.Module required", ...options, ";\n};\n"]);
      inFolder((folder) => {
        const path = join(folder, "jaas.conf");
        writeFileSync(path, file);
        expect(readByJava(path, "Quorum")).toEqual(Object.fromEntries(values.map((value, index) => [`user_${index}`, value])));
      });
    });
  });

  describeUnless(missing, "invalid characters", () => {
    test.each([
      ["jaas", "two\nlines"],
      ["jaas", "${java.home}"],
      ["zkUrl", "a/b"],
      ["zkUrl", "two\nlines"],
      ["zkUrl", "line\n"],
      ["zkUrl", "ä"],
      ["marathonZkUrl", "a@b"],
      ["marathonZkUrl", "line\n"],
      ["marathonZkVariable", "a@b"],
      ["marathonZkVariable", "ä"],
    ] as const)("are rejected for %s: %j", (escape, text) => {
      inFolder((folder) => {
        const path = join(folder, "a");
        const content = [plain(text, escape)];
        const result = writeSecretFiles(python as string, folder, [
          { path, mode: "0600", owner: userInfo().username, content, before: [] },
        ]);
        expect(result.status).toBe(1);
        expect(result.output).toMatch(
          /^write-secrets: \/[^\n]*\/a: .*contains a character that this file cannot store; change the secret\n$/,
        );
        expect(result.output).not.toContain(text);
        expect(existsSync(path)).toBe(false);
      });
    });
  });
});

/** Like Mesos' parser: the path starts at the first slash, and the servers after the last @. */
function readZkUrl(text: string): { credentials: string; servers: string; path: string } {
  const url = text.trim().slice("zk://".length);
  const authority = url.slice(0, url.indexOf("/"));
  const at = authority.lastIndexOf("@");
  return { credentials: authority.slice(0, at), servers: authority.slice(at + 1), path: url.slice(authority.length) };
}
