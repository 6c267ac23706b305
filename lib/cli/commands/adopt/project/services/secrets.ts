import { posix } from "node:path";
import { NamedFile, Setting } from "../../inventory";
import { parseZkUrl } from "../../zk-url";
import { call, Code, OptionalSetting } from "../code/code";
import { Settings } from "./settings";

/** Returns text as a part of a pattern for Python. */
function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
}

/** Returns a `Secret` that reads the password in a setting from the file that sets it. Reports a password that no file has. */
export function secretIn(settings: Settings, name: string, { value, file, variable, valueFile }: Setting): Code {
  const path = valueFile ?? file;
  if (path === undefined) {
    settings.note(
      "first",
      `No known file has the password in ${name}, so the project omits it. Set it in the service's files, and adopt again.`,
    );
    return undefined;
  }
  const [before, after = ""] = value.split(/\(secret \d+\)/);
  const isWholeFile = valueFile !== undefined || (variable === undefined && [name, "zk"].includes(posix.basename(path)));
  if (isWholeFile && before === "" && after === "") {
    return call("Secret.fromFile", path);
  }
  const start = isWholeFile ? "^" : variable === undefined ? `^[^#\\n]*--${name}[= ]+["']?` : `^[^#\\n]*${variable}=["']?`;
  const quoted = ['"', "'"].map((quote) => `(?<=${quote}${escaped(before)})[^${quote}\\n]*`).join("|");
  const end = after !== "" ? `(\\S*)${escaped(after[0])}` : isWholeFile ? "(.*)" : `(${quoted}|[^\\s"']+)`;
  // Of several assignments, the last one counts.
  const isLast = variable === undefined || isWholeFile ? "" : `(?![\\s\\S]*\\n[^#\\n]*${variable}=)`;
  return call("Secret.fromFile", path, { pattern: `${start}${escaped(before)}${end}${isLast}` });
}

/** Returns the `Secret` of one principal in a file of Mesos credentials. */
export function secretOfPrincipal({ path, credentials }: NamedFile, principal: string): Code {
  const pattern =
    credentials?.format === "text"
      ? `^${escaped(principal)}\\s+(\\S+)`
      : String.raw`\{(?=[^{}]*"principal"\s*:\s*"${escaped(principal)}")[^{}]*"secret"\s*:\s*"([^"]*)"`;
  return call("Secret.fromFile", path, { pattern });
}

/** Returns `zkAuthentication` for the login in a `zk://` URL. */
export function zkAuthentication(settings: Settings, name: string, setting: Setting | undefined): Code {
  const username = parseZkUrl(setting?.value)?.username;
  const password = setting && username !== undefined ? secretIn(settings, name, setting) : undefined;
  return password && new OptionalSetting({ username, password }, `the login ${username} in ${name}`, true);
}
