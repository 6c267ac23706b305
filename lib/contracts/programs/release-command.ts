/** The label of an application that has its `releaseCommand`. programs/api/releases/release_command.py reads it. */
export const RELEASE_COMMAND_LABEL = "mesos-constructs.releaseCommand";

/** The command gets as much time as its release, so a step with one needs that time once more. */
export function hasReleaseCommand(definition: unknown): boolean {
  return Object.hasOwn((definition as { readonly labels?: object } | undefined)?.labels ?? {}, RELEASE_COMMAND_LABEL);
}
