import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { FrameworkProgram, SynthesizedCluster } from "../../lib";
import { savedFile } from "../support/inputs/user-files";
import { DOWNLOAD, newCluster } from "./cluster";

const START = "/usr/local/sbin/start-framework-batch";

test.each([
  [undefined, "exec ./scheduler\n"],
  [["scheduler", "-v"], "exec ./scheduler -v\n"],
  [["python3", "scheduler"], "exec python3 scheduler\n"],
])("runs a download with the command %j", (command, line) => {
  const { add, synth, file } = newCluster();
  add({ program: FrameworkProgram.fromUrl(DOWNLOAD), command });
  expect(file(START)).toContain(line);
  const [download] = synth().machine("master-1").downloads;
  expect(download).toMatch(/^\/opt\/framework-batch\/scheduler\b.*0755/);
  expect(download).toContain(`${DOWNLOAD.url}, SHA-256 ${DOWNLOAD.sha256}`);
});

test("passes arguments and variables literally", () => {
  const words = ["two words", "", "it's", '"$HOME" ${HOME} `id` %h \\n;*'];
  const { add, file, variables } = newCluster();
  add({ command: ["printf", "%s|", ...words, "a\nb"], environment: { WORDS: words.join() } });
  expect(execFileSync("bash", ["-c", file(START)], { encoding: "utf8" }).split("|")).toEqual([...words, "a\nb", ""]);
  expect(variables().WORDS).toBe(words.join());
});

test.each(["log(`${a} $${b} %{c}`)", "\uFEFFone\r\ntwo\0", "\uE000private_ip\uE001"])(
  "installs the local file %j unchanged",
  (content) => {
    const { add, synth } = newCluster();
    add({ program: FrameworkProgram.fromFile(savedFile("main.js", content)), command: ["node", "main.js"] });
    expect(synth().machine("master-1").file("/opt/framework-batch/main.js")).toMatchObject({ content, mode: "0755" });
  },
);

test("rejects a script without an interpreter", () => {
  const program = FrameworkProgram.fromFile(savedFile("main.js", "log(1)"));
  expect(() => newCluster().add({ program, command: undefined })).toThrow(
    "command must name an interpreter, because main.js does not start with #!",
  );
});

test("installs a local file that exceeds the user data", () => {
  const { add, stack } = newCluster();
  const bytes = randomBytes(50_000);
  add({ program: FrameworkProgram.fromFile(savedFile("big", bytes)) });
  const [machine] = SynthesizedCluster.fromStack(stack).machines.filter(({ services }) => "framework-batch" in services);
  expect(machine.file("/opt/framework-batch/big").content).toBe(bytes.toString("base64"));
});

test.each([
  ["it does not exist", () => FrameworkProgram.fromFile("missing.js")],
  ["the name of file must be", () => FrameworkProgram.fromFile(savedFile("a b", "x"))],
  ["the file name at the end of url must be", () => FrameworkProgram.fromUrl({ ...DOWNLOAD, url: "https://example.com/a/.." })],
  ["the SHA-256 of the program must be", () => FrameworkProgram.fromArchive({ ...DOWNLOAD, sha256: "abc" })],
])("reports: %s", (message, create) => {
  expect(create).toThrow(message);
});
