import { dataVolumeUnit } from "../data-volume";
import { asciiJson, systemdUnit } from "../files/formats";
import { pythonFile } from "../files/python-file";
import { escapeReferences } from "../files/reference-escapes";
import { Base64Text, MachineFragment, SecretFile, SecretText } from "../machine-fragment";
import { MachineConfig } from "../merge";
import type { SecretPiece } from "../program-inputs";
import { sandbox } from "../services/sandbox";
import { requiresDropIn } from "../services/setup-unit";
import { Secret, SecretReference } from "./secret";

export const SECRETS_UNIT = "secrets.service";

/** The script that writes the files. */
export const SECRETS_SCRIPT = "/usr/local/sbin/write-secrets";

/** Describes the secret files, one on each line. */
export const SECRETS_FILE = "/etc/mesos-constructs/secrets.json";

/** Matches the script's error messages. */
export const SECRETS_ERROR_PATTERN = "^write-secrets: ";

type MachineWithSecrets = Pick<MachineConfig, "operatingSystem" | "secretFiles" | "volumes">;
type RenderedSecrets = Required<Pick<MachineFragment, "files" | "units" | "dropIns">>;

/** Returns a file that only its owner can read, and that exists before the services start. */
export function secretFile(
  services: string | readonly string[],
  owner: string,
  path: string,
  content: SecretFile["content"] | Secret,
): SecretFile {
  const parts = "_reference" in content ? [{ secret: content._reference }] : content;
  return { path, mode: "0400", owner, content: parts, before: [services].flat() };
}

/**
 * A unit that writes all secret files at every boot, and drop-ins that make services require it. The description is in a file, because all
 * users can read the environment and arguments of a unit.
 */
export function renderSecrets({ operatingSystem, secretFiles, volumes }: MachineWithSecrets): RenderedSecrets {
  if (secretFiles.length === 0) {
    return { files: [], units: [], dropIns: [] };
  }
  const disks = volumes.filter(({ mountPoint }) => secretFiles.some(({ path }) => path.startsWith(`${mountPoint}/`)));
  const mounts = disks.map(dataVolumeUnit);
  const services = [...new Set(secretFiles.flatMap(({ before }) => before))].sort();
  return {
    files: [
      { path: SECRETS_FILE, mode: "0600", content: description(secretFiles) },
      pythonFile(operatingSystem, SECRETS_SCRIPT, "installed.security.write_secrets"),
    ],
    units: [
      {
        name: SECRETS_UNIT,
        content: systemdUnit({
          Unit: {
            Description: "Files with secrets",
            Wants: "network-online.target",
            ...(mounts.length > 0 ? { Requires: mounts } : {}),
            After: ["network-online.target", ...mounts],
          },
          Service: {
            Type: "oneshot",
            RemainAfterExit: true,
            ExecStart: `${SECRETS_SCRIPT} ${SECRETS_FILE}`,
            ...sandbox(operatingSystem, { capabilities: ["CAP_CHOWN", "CAP_DAC_OVERRIDE", "CAP_FOWNER"], writesEtc: true }),
          },
        }),
      },
    ],
    dropIns: services.map((service) => requiresDropIn(service, SECRETS_UNIT, "secrets")),
  };
}

/** The secrets that these files contain. */
export function secretsIn(files: readonly SecretFile[]): SecretReference[] {
  return files
    .flatMap(({ content }) => content)
    .flatMap((part) => (typeof part !== "string" && "base64" in part ? part.base64 : [part]))
    .flatMap((part) => (typeof part === "string" ? [] : part.secret));
}

/** The script's input: JSON with one file on each line. */
function description(files: readonly SecretFile[]): string {
  const lines = files.map(({ path, mode, owner, content }) => asciiJson({ path, mode, owner, content: content.map(piece) }));
  return escapeReferences(`[\n${lines.join(",\n")}\n]\n`, "json");
}

function piece(part: string | SecretText | Base64Text): SecretPiece {
  if (typeof part === "string") {
    return { text: part };
  }
  if ("base64" in part) {
    return { base64: part.base64.map(piece) };
  }
  const escape = part.escape === undefined ? {} : { escape: part.escape };
  switch (part.secret.kind) {
    case "plainText":
      return { text: part.secret.text, ...escape };
    case "file": {
      const { path, pattern } = part.secret;
      return { secret: `file://${path}`, ...(pattern === undefined ? {} : { pattern }), ...escape };
    }
    case "parameter":
      return { secret: part.secret.name, ...escape };
    case "secretsManager": {
      const { secretArn, jsonField } = part.secret;
      return { secret: secretArn, ...(jsonField === undefined ? {} : { field: jsonField }), ...escape };
    }
  }
}
