import { ConfigurationError } from "../../core/errors";
import { ref, Token } from "../../core/terraform";
import { hasToken } from "../../core/tokens";
import { fromBytes } from "../../machine/files/file-content";
import { MachineFile, SecretFile } from "../../machine/machine-fragment";
import { checkSecret } from "../../machine/secrets/secret";
import { checkValue } from "../../settings/check-value";
import { readBinaryFile } from "../../settings/user-file";
import { quotedTemplate } from "../../terraform/template";
import { ContentFile } from "./content-props";
import { FILE_MODE, fourDigits, PATH, PERSISTENT, SECRET_PATH, USER } from "./content-values";

export interface ResolvedFiles {
  readonly files: MachineFile[];
  readonly secretFiles: Array<Omit<SecretFile, "before">>;
}

/** Checks the files of a user, and reads the local ones. */
export function resolveFiles(construct: string, given: readonly ContentFile[]): ResolvedFiles {
  const resolved: ResolvedFiles = { files: [], secretFiles: [] };
  given.forEach((file, index) => {
    const name = `files[${index}]`;
    const { path, content, localFile, secret, mode, owner = "root" } = file;
    checkValue(construct, { [`${name}.path`]: path }, PATH);
    checkValue(construct, { [`${name}.path`]: path }, PERSISTENT);
    checkValue(construct, { [`${name}.mode`]: mode }, FILE_MODE);
    checkValue(construct, { [`${name}.owner`]: owner }, USER);
    const sources = Object.entries({ content, localFile, secret }).filter(([, value]) => value !== undefined);
    if (sources.length !== 1) {
      throw new ConfigurationError(construct, {
        what: `${name} for ${path} must have exactly one of content, localFile, and secret`,
        got: sources.length === 0 ? undefined : sources.map(([source]) => source),
        fix: sources.length === 0 ? "set one of them" : "keep one of them",
      });
    }
    if (secret !== undefined) {
      checkValue(construct, { [`${name}.path`]: path }, SECRET_PATH);
      const { _reference } = checkSecret(construct, `${name}.secret`, secret);
      resolved.secretFiles.push({ path, mode: fourDigits(mode ?? "0400"), owner, content: [{ secret: _reference }] });
      return;
    }
    resolved.files.push({
      path,
      ...(content === undefined ? fromBytes(readBinaryFile(construct, localFile as string)) : fromText(content)),
      ...(mode === undefined || fourDigits(mode) === "0644" ? {} : { mode: fourDigits(mode) }),
      ...(owner === "root" ? {} : { owner }),
    });
  });
  return resolved;
}

type Content = Pick<MachineFile, "content" | "encoding" | "encoded">;

function fromText(content: string): Content {
  return hasToken(content)
    ? { content, encoded: Token.asString(ref(`base64encode(${quotedTemplate(content)})`)) }
    : fromBytes(Buffer.from(content));
}
