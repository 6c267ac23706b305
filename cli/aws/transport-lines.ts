const OF_TRANSPORT =
  /^mesos-constructs: (the command \S+ on \S+ ended with Failed$|still waiting )|^failed to run commands: exit status \d+$/;

/** Whether Systems Manager's agent, or the script that calls it, has added this line to the output of a program. */
export function isOfTransport(line: string): boolean {
  return OF_TRANSPORT.test(line);
}
