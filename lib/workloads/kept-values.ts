/** A text in a definition that stands for the value that the framework has at the same place. programs/api/host_secrets.py replaces it. */
export const KEEP_VALUE = "{{mesos-constructs:keep}}";

export function keepsValues(definition: object): boolean {
  return JSON.stringify(definition).includes(KEEP_VALUE);
}
