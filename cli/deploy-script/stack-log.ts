import { printable } from "../terminal/escape";

/** A resource's address, with the construct's path that cdktn inserts before the key. */
const RESOURCE = String.raw`(?<address>(?:data|module|[a-z\d]+_\w+)\.[\w.-]+)(?: \((?!\w+-exec\)|deposed )(?<path>.*?)\))?(?<key>\[.*?\])?`;
const PROGRESS = new RegExp(String.raw`^${RESOURCE}(?<provisioner> \(\w+-exec\))?:(?: |$)(?<message>.*)`);
const PLANNED = new RegExp(`^ *# ${RESOURCE} (will|must|is) `);
const FAILED_RESOURCE = new RegExp(`^ *with ${RESOURCE},$`);

const REFRESH = /^(Refreshing state\.\.\.|Reading\.\.\.|Read complete after)/;
/** Terraform reports each slow resource every ten seconds. The first report of each minute remains. */
const ROUTINE = /^Provisioning with |^Still .*[1-5]\ds elapsed\]$/;
const PROVISIONER_ROUTINE =
  /^(local-exec: )?Executing: |^Connected!$|^ {2}(User|Password|Private key|Certificate|SSH Agent|Checking Host Key|Target Platform): \S*$|^\s*$/;
/** The place in cdk.tf.json, which users have not written. */
const SOURCE = /^ *(on \S+ line \d+|\d+: |[├│]|$)/;

/** What `programs/api/remove_application.py` and `remove_job.py` print. Terraform also destroys the removals of retained ones. */
const REMOVED = /^removed (\S+)$/;

const MAX_KEPT_LINES = 100;

export interface TerraformError {
  readonly title: string;
  readonly details: string[];
  resource?: string;
  /** The last lines of the failed provisioner. */
  output?: readonly string[];
}

/** Follows Terraform's output for one stack. */
export class StackLog {
  public readonly errors: TerraformError[] = [];
  /** The IDs of the applications and jobs that the deployment has removed. */
  public readonly removed = new Set<string>();
  /** The numbers of changed resources. It is set only after a complete apply. */
  public summary?: string;
  /** Whether Terraform has asked for the approval, and has done nothing since. */
  public awaitsApproval = false;

  private readonly provisioners = new Map<string, string[]>();
  /** The paths of constructs, by address. cdktn inserts them into the plan, but not into colored progress. */
  private readonly paths = new Map<string, string>();
  private error?: TerraformError;
  private hasRefreshed = false;

  public constructor(public readonly name: string) {}

  /** Returns the text to show for a line, if any. */
  public read(line: string): string | undefined {
    const text = printable(line);
    // Only the outputs follow the summary.
    if (this.summary !== undefined) {
      return undefined;
    }
    this.summary = /^Apply complete! Resources: (\d.*)\.$/.exec(text)?.[1];
    this.awaitsApproval ||= text.startsWith("Do you want to perform these actions");

    const planned = PLANNED.exec(text)?.groups;
    if (planned?.path !== undefined) {
      this.paths.set(planned.address, planned.path.replace(/(\/Deployment)?(\/values)?\/Resource$/, ""));
    }

    const progress = PROGRESS.exec(text)?.groups;
    if (progress !== undefined) {
      this.awaitsApproval = false;
      return this.readProgress(progress);
    }

    this.readDiagnostic(text.replace(/^│ ?/, ""));
    // A provisioner's error repeats all of its output. The result has the cause.
    return /^([╷╵]|No outputs found\.)$/.test(text) || isOfProvisioner(this.error) ? undefined : line;
  }

  private readProgress(groups: Record<string, string>): string | undefined {
    const { provisioner, message } = groups;
    const resource = this.nameOf(groups);
    if (provisioner !== undefined) {
      if (PROVISIONER_ROUTINE.test(message)) {
        return undefined;
      }
      const [, id] = REMOVED.exec(message) ?? [];
      if (id !== undefined) {
        this.removed.add(id);
      }
      this.provisioners.set(resource, [...(this.provisioners.get(resource) ?? []), message].slice(-MAX_KEPT_LINES));
    } else if (REFRESH.test(message)) {
      const isFirst = !this.hasRefreshed;
      this.hasRefreshed = true;
      return isFirst ? "Reading the current state..." : undefined;
    } else if (ROUTINE.test(message)) {
      return undefined;
    }
    return `${resource}: ${message}`;
  }

  private readDiagnostic(text: string): void {
    const title = /^Error: (.*)/.exec(text)?.[1];
    const resource = FAILED_RESOURCE.exec(text)?.groups;
    if (title !== undefined) {
      this.error = { title, details: [] };
      this.errors.push(this.error);
    } else if (this.error === undefined || /^(╵|Warning: |Releasing state lock)/.test(text)) {
      this.error = undefined;
    } else if (resource !== undefined) {
      this.error.resource = this.nameOf(resource);
      this.error.output = isOfProvisioner(this.error) ? this.provisioners.get(this.error.resource) : undefined;
    } else if (this.error.details.length > 0 ? text !== "" : !SOURCE.test(text)) {
      this.error.details.push(text);
    }
  }

  private nameOf({ address, path = address, key = "" }: Record<string, string>): string {
    return (this.paths.get(address) ?? path) + key;
  }
}

function isOfProvisioner(error?: TerraformError): boolean {
  return error?.title.endsWith("-exec provisioner error") === true;
}
