import { directoryLine, MachineContents, SynthesizedFile, userLine } from "../machine-contents";
import { naturalCompare } from "../names";
import type { SynthesizedResource } from "../stacks";
import { readDcosDownloads, readFile, splitShellWords, withOwners } from "./cloud-config";

/** A shell command with its here-document. */
interface Command {
  readonly words: readonly string[];
  readonly input: string;
}

/** Commands that write files: as text, as text without the last line break, or from base64. */
const PUT: Readonly<Record<string, (input: string) => { readonly content: string; readonly encoding?: "b64" }>> = {
  put: (content) => ({ content }),
  put_end: (input) => ({ content: input.replace(/\n$/, "") }),
  put_base64: (input) => ({ content: input.trimEnd(), encoding: "b64" }),
};

/** Reads the script that sets up an existing host in a stack without descriptions. Newer scripts have a different form. */
export function contentsInScript({ args }: SynthesizedResource): MachineContents {
  const [{ "remote-exec": step }] = args.provisioner as ReadonlyArray<Record<string, { readonly inline: readonly string[] }>>;
  return readMachineScript(step.inline[0], (args.triggers as { readonly fqdn: string }).fqdn);
}

export function readMachineScript(script: string, fqdn: string): MachineContents {
  // The first part of the script defines functions, the second part calls them.
  const start = script.indexOf("\nfirst_boot\n");
  const variables = readVariables(script.slice(0, start));
  const commands = readCommands(script.slice(start));

  const named = (name: string) => commands.filter(({ words: [first] }) => first === name);
  const list = (name: string) => (variables.get(name) ?? "").split(" ").filter((word) => word !== "");
  const table = (name: string) =>
    commands
      .filter(({ words: [program, , file] }) => program === "cat" && file === `"$NEW/${name}"`)
      .flatMap(({ input }) => input.split("\n").filter((line) => line !== ""));

  const exclusive = list("EXCLUSIVE");
  const services = [
    ...list("SERVICES").map((service) => [service, "started"] as const),
    ...list("MASKED").map((service) => [service, "masked"] as const),
  ];

  return {
    hostname: variables.get("HOST") ?? "",
    fqdn,
    files: filesOf(commands),
    packages: table("packages")
      .map((line) => line.split(" "))
      .map(([name, version]) => (version === "*" ? name : `${name}=${version}`))
      .sort(naturalCompare),
    services: Object.fromEntries(services.sort(([a], [b]) => naturalCompare(a, b))),
    users: named("user")
      .map(({ words: [, name, home, shell] }) => userLine({ name, home, shell }))
      .sort(naturalCompare),
    directories: named("directory")
      .map(({ words: [, mode, owner, path] }) => directoryLine({ path, mode, owner, purge: exclusive.includes(path) }))
      .sort(naturalCompare),
    volumes: [],
    downloads: [
      ...readDcosDownloads(
        commands.map(({ words }) => words),
        "fetch_dcos_packages",
        "unpack_dcos_packages",
      ),
      ...["download_archive", "download_zip"]
        .flatMap(named)
        .map(({ words: [, sha256, path, url] }) => `${path}: unpacked from ${url}, SHA-256 ${sha256}`),
      ...named("download_program").map(
        ({ words: [, sha256, path, url, , list] }) =>
          `${path}: unpacked from ${url}, SHA-256 ${list === undefined ? sha256 : `from ${list}`}`,
      ),
      ...named("download_file").map(
        ({ words: [, sha256, path, url, mode, owner] }) => `${path}: ${mode} ${owner}:${owner}, ${url}, SHA-256 ${sha256}`,
      ),
    ].sort(naturalCompare),
    commands: ["signing_key", "pinned_key"].flatMap(named).map((command) => command.words.join(" ")),
  };
}

/** Reads the object with the files that are too large for user data. */
export function readStoredFiles(text: string): SynthesizedFile[] {
  return filesOf(readCommands(text));
}

function filesOf(commands: readonly Command[]): SynthesizedFile[] {
  const files = commands
    .flatMap(({ words: [command, mode, path], input }) =>
      command in PUT ? readFile({ path, mode, ...PUT[command](input) }) : [],
    )
    .sort((a, b) => naturalCompare(a.path, b.path));
  return withOwners(
    files,
    commands.map(({ words }) => words),
  );
}

/** Reads variables, such as `HOST=zk-1`. */
function readVariables(script: string): Map<string, string> {
  const lines = script.match(/^[A-Z_]+=.*$/gm) ?? [];
  return new Map(
    lines.map((line): [string, string] => {
      const at = line.indexOf("=");
      return [line.slice(0, at), splitShellWords(line.slice(at + 1)).join("")];
    }),
  );
}

function readCommands(script: string): Command[] {
  const lines = script.split("\n");
  const commands: Command[] = [];
  for (let at = 0; at < lines.length; at++) {
    const document = /^(.*) <<'(END(?:_\d+)?)'$/.exec(lines[at]);
    const end = document === null ? at : lines.indexOf(document[2], at);
    const input = lines.slice(at + 1, end).map((line) => `${line}\n`);
    commands.push({ words: splitShellWords(document?.[1] ?? lines[at]), input: input.join("") });
    at = end;
  }
  return commands;
}
