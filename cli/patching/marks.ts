import { shellQuote } from "../../lib/machine/files/formats";

const UNFINISHED = "/var/lib/mesos-constructs/unfinished";

/**
 * Two files that show whether an operation has rebooted a machine, or restarted its service. `programs/cli/status/restarts.py`
 * reads them.
 *
 * A machine gets both just before its reboot or restart. The mark has the operation's ID, so other operations ignore it. It also
 * has the path of the pending file, which disappears when the reboot or restart has happened.
 */
export class RunMarks {
  public constructor(
    public readonly name: string,
    private readonly pendingFile: string,
    private readonly operationId: string,
  ) {}

  /** The commands that write both files. */
  public get writeCommands(): string[] {
    const pending = shellQuote(this.pendingFile);
    return [`mkdir -p ${UNFINISHED}`, `: >> ${pending}`, `echo ${this.operationId} ${pending} > ${this.path}`];
  }

  public get removeCommand(): string {
    return `rm -f ${this.path}`;
  }

  private get path(): string {
    return shellQuote(`${UNFINISHED}/${this.name}`);
  }
}
