/** Docker's template for the name of a log stream. Marathon and Metronome set this label. */
export const STREAM_OF_TASK = "{{or .ContainerLabels.MESOS_TASK_ID .Name}}";

/** The end of the name of a log group, by which commands find it. Only the IDs of applications start with a slash. */
export function logGroupSuffix(id: string): string {
  return id.startsWith("/") ? `/applications${id}` : `/jobs/${id}`;
}

/** Whether the target of an `import` block is a log group that is imported only if it exists. */
export function isKeptLogGroup(address: string): boolean {
  return /^aws_cloudwatch_log_group\..*_kept-group_[0-9A-F]{8}$/.test(address);
}
