import { isYamlSafe, shellQuote } from "../machine/files/formats";
import { MachineFile } from "../machine/machine-fragment";
import { KeyDownload } from "../machine/software/repository-files";

/** The commands that stage a file. */
export function putFile({ path, content, mode = "0644", encoding, encoded, owner }: MachineFile): string {
  const ownedBy = owner === undefined ? "" : `owned_by ${owner} ${shellQuote(path)}\n`;
  const put = (command: string, text: string) => heredoc(`${command} ${mode} ${shellQuote(path)}`, text) + ownedBy;
  if (encoded !== undefined) {
    return put("put_base64", encoded);
  }
  if (encoding === "b64" || !isYamlSafe(content)) {
    return put("put_base64", encoding === "b64" ? content : Buffer.from(content).toString("base64"));
  }
  return put(content === "" || content.endsWith("\n") ? "put" : "put_end", content);
}

/** Passes text to a command unchanged. */
export function heredoc(command: string, text: string): string {
  const lines = new Set(text.match(/(?<![^\n])END(_\d+)?(?![^\n])/g));
  let end = "END";
  for (let count = 2; lines.has(end); count++) {
    end = `END_${count}`;
  }
  return `${command} <<'${end}'\n${text}${text === "" || text.endsWith("\n") ? "" : "\n"}${end}\n`;
}

/** The command that writes lines to a file. The path can contain variables. */
export function table(path: string, lines: readonly string[]): string {
  return heredoc(`cat > "${path}"`, lines.map((line) => `${line}\n`).join(""));
}

/** Joins commands, of which here-documents already end with a line break. */
export function joinCommands(commands: readonly string[]): string {
  return commands.map((command) => (command.endsWith("\n") ? command : `${command}\n`)).join("");
}

/** Defines a function. Its commands are not indented, because that would change here-documents. */
export function shellFunction(name: string, commands: readonly string[]): string {
  return `${name}() {\n${joinCommands(commands)}}\n`;
}

/** The commands that download a signing key. */
export function keyCommands({ path, url, command, dearmor, pin }: KeyDownload): string[] {
  if (pin?.by === "gpg") {
    return [pin.advice, `pinned_key ${pin.fingerprints} ${pin.format} ${path} ${command}`];
  }
  const download = `signing_key ${path} ${shellQuote(url)} ${dearmor ? "gpg --dearmor" : "cat"}`;
  return pin === undefined ? [download] : [download, pin.advice, `pinned_source ${pin.list} ${pin.fingerprints}`];
}

/** The downloads of signing keys for snapshots, without quotes. */
export function keyCommandLines(keys: readonly KeyDownload[]): string[] {
  const pinnedLast = [...keys].sort((a, b) => Number(a.pin?.by === "gpg") - Number(b.pin?.by === "gpg"));
  return pinnedLast.map((key) => keyCommands(key)[key.pin?.by === "gpg" ? 1 : 0].replace(shellQuote(key.url), () => key.url));
}
