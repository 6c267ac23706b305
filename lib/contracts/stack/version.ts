import manifest from "../../../package.json";

/** The version of the library and its command. */
export const VERSION: string = manifest.version;

/** What the stacks of `Testing.app()` record instead of the version. */
export const STUBBED_VERSION = "stubbed";

/** Increases if the commands of the previous format would misread a state or the files on its machines, or ignore the cluster's lock. */
export const FORMAT = 2;

/** The name of the Terraform output with a `VersionRecord`. */
export const VERSION_OUTPUT = "mesos_constructs";

/** What has deployed a stack. Later versions must keep both fields, because earlier commands read them. */
export interface VersionRecord {
  readonly version: string;
  readonly format: number;
}
