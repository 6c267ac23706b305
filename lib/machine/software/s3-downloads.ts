import { ConfigurationError } from "../../core/errors";
import { pythonFile } from "../files/python-file";
import { Download, MachineFile } from "../machine-fragment";
import { MachineConfig } from "../merge";
import { OperatingSystem } from "../operating-system";
import { dcosFiles, isPlainDownload } from "./dcos-packages";
import { isRelease } from "./releases";

/** The program that copies files from and to S3 with the machine's role. */
export const S3_COPY = "/usr/local/sbin/s3-copy";

export function isInS3({ url }: Pick<Download, "url">): boolean {
  return url.startsWith("s3://");
}

/** The objects that a machine downloads from S3. */
export function s3Downloads({ downloads }: MachineConfig): Array<Pick<Download, "url" | "path" | "kind">> {
  const packages = dcosFiles(downloads).map(({ url, paths }) => ({ url, path: paths[0], kind: "archive" as const }));
  const releases = downloads.filter(isRelease).map(({ url, path }) => ({ url, path, kind: "archive" as const }));
  return [...downloads.filter(isPlainDownload), ...releases, ...packages].filter(isInS3);
}

/** Uses only Python, because images contain no AWS CLI, and curl cannot sign requests on old systems. */
export function s3CopyFile(os: OperatingSystem): MachineFile {
  return pythonFile(os, S3_COPY, "installed.software.s3_copy");
}

/** Adds the program to a machine that has downloads from S3 or stored files. */
export function withS3Downloads(machine: MachineConfig, hasIamRole: boolean, hasStoredFiles = false): MachineConfig {
  const downloads = s3Downloads(machine);
  if (downloads.length === 0 && !hasStoredFiles) {
    return machine;
  }
  if (!hasIamRole) {
    throw new ConfigurationError(machine.path, {
      what: `the url for ${downloads[0].path} must be http or https on existing hosts, which get no IAM role to read ${downloads[0].url}`,
      fix: "copy the file to a web server, and use its URL",
    });
  }
  const packed = downloads.find(({ kind, url }) => kind === "file" && url.endsWith(".tar.gz"));
  if (packed !== undefined) {
    throw new ConfigurationError(machine.path, {
      what: `the url for ${packed.path} must be a single file, not the archive ${packed.url}`,
      fix: "upload the file itself, and use its URL",
    });
  }
  return { ...machine, files: [...machine.files, s3CopyFile(machine.operatingSystem)] };
}
