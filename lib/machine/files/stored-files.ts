import { MachineFile } from "../machine-fragment";
import { shellQuote } from "./formats";

/** An object of S3 that Terraform uploads for machines. */
export interface StoredObject {
  readonly url: string;
  readonly sha256: string;
}

/** The user's files, if they are too large for user data. They are in one object, as the commands of an update script that write them. */
export interface StoredFiles extends StoredObject {
  readonly paths: ReadonlySet<string>;
}

/** The files that are not in the object. */
export function inlineFiles(files: readonly MachineFile[], stored?: StoredFiles): MachineFile[] {
  const paths = stored?.paths;
  return files.filter(({ path }) => paths?.has(path) !== true);
}

/**
 * Downloads and verifies an object.
 *
 * @param copy the command of s3-copy
 * @param file path for the download, as a word of the shell
 */
export function downloadObject({ url, sha256 }: StoredObject, copy: string, file: string): string[] {
  return [
    `retry ${copy} ${shellQuote(url)} ${file}`,
    `[ "$(sha256sum < ${file})" = '${sha256}  -' ] || { fix='The object differs from the configuration; apply again'; exit 1; }`,
  ];
}

/** Also runs the object's commands. */
export function runObject(object: StoredObject, copy: string, file: string): string[] {
  return [...downloadObject(object, copy, file), `. ${file}`];
}
