import { program } from "../bundler/program";
import { shellQuote } from "../machine/files/formats";
import { KeyDownload } from "../machine/software/repository-files";

const CHECK_SIGNER = program("installed/software/check-signer.sh").trimEnd();
const EXPORT_KEY = program("installed/software/export-key.sh");

/** cloud-init continues if `bootcmd` fails. This file passes the reason to `runcmd`. */
const REJECTED = "/run/rejected-keys";

/** The entry of `bootcmd` for a key. Its script stays in /run if it fails. Updates read the key's path from the last word. */
export function downloadKey(key: KeyDownload): string[] {
  const name = `key-of-${key.name}`;
  return [
    "cloud-init-per",
    "instance",
    name,
    "sh",
    "-c",
    'sh -c "$1" || printf %s "$1" > $0',
    `/run/${name}`,
    downloadScript(key),
  ];
}

/** Commands for a shell function that repeat the failed downloads of keys. */
export function retryKeys(keys: readonly KeyDownload[]): string[] {
  return keys.length === 0 ? [] : ['for key in /run/key-of-*; do [ ! -e "$key" ] || { sh "$key" && rm "$key"; } || return; done'];
}

function downloadScript({ name, command, path, dearmor, pin }: KeyDownload): string {
  const download = `mkdir -p ${path.replace(/\/[^/]*$/, "")} && ${command}`;
  if (pin?.by === "gpg") {
    const draft = `/run/${name}.asc`;
    return `${EXPORT_KEY}${pin.advice}\n${download} ${draft} && >> ${REJECTED} export_key ${draft} ${pin.fingerprints} ${pin.format} ${path}`;
  }
  return dearmor ? `${download} ${path}.asc && gpg --dearmor < ${path}.asc > ${path}` : `${download} ${path}`;
}

/** Commands for `runcmd` that stop the boot on a fingerprint mismatch. The package manager has already refused the packages. */
export function keyChecks(keys: readonly KeyDownload[]): string[] {
  const signers = keys.flatMap(({ pin }) =>
    pin?.by === "apt" ? [pin.advice, `check_signer ${shellQuote(pin.list)} ${pin.fingerprints}`] : [],
  );
  return [
    ...(signers.length === 0 ? [] : [CHECK_SIGNER, ...signers]),
    ...(keys.some(({ pin }) => pin?.by === "gpg")
      ? [`if [ -s ${REJECTED} ]; then step=$(head -n 1 ${REJECTED}); exit 1; fi`]
      : []),
  ];
}
