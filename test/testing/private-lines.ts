const PRIVATE = [
  /\b(Told|SHOWS_PROGRESS|SECONDS_TO_RUN|STICKY|SCRIPT|ifLeft|first-docker|booted-with|error_message)\b/,
  /\((step|operations|null_resource)\)|provisioner:|[/_](asked|recorded|rollout|ready|Told)(\b|_)/,
  // The tags of a build are the user's.
  /\blocals?\.[\w-]+(?<!_tags)_[0-9A-F]{8}/,
  /Jenkins\.getInstance|^ *import (groovy|jenkins|hudson)\.|xargs -r|trust_in_system/,
];

/** The lines of a snapshot that have code or internal names of the library. */
export function privateLines(snapshot: string): string[] {
  return snapshot.split("\n").filter((line) => PRIVATE.some((pattern) => pattern.test(line)));
}
