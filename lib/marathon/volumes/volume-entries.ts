/** The two entries of `container.volumes` that put a folder of an image on a volume. They are valid in JSON and in code. */
export function volumeEntries(name: string, folder: string, kind = "persistent"): string {
  return `{ "containerPath": "${name}", "${kind}": ... } and { "containerPath": "${folder}", "hostPath": "${name}", "mode": "RW" }`;
}
