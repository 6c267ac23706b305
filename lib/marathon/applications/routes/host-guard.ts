import { Construct } from "constructs";
import { attach } from "../../../core/attach";
import { Asset } from "../../../record/asset";
import { local } from "../../../record/comparison";
import { lossName } from "../../../record/consent";
import { digest } from "../../../record/entries";
import { refuseInterruption } from "../../../record/interruption";
import { Condition, StackRecord } from "../../../record/stack-record";
import { Workload } from "../placement/workload";

const STATE = Symbol("HostGuard");
const KIND = "hosts of an application";

interface Application {
  readonly scope: Construct;
  readonly workload: Workload;
  /** Whether it keeps running after its ID has left the stack. */
  readonly isRetained: boolean;
}

/** Refuses a plan that gives a host to a new ID. Terraform removes the old application before it deploys the new one. */
export class HostGuard {
  /** It guards only the applications in the stack of Marathon. */
  public static of(marathon: Construct): HostGuard {
    return attach(marathon, STATE, () => new HostGuard(marathon));
  }

  private readonly applications: Application[] = [];

  private constructor(private readonly marathon: Construct) {
    const record = StackRecord.of(marathon);
    record.protect(() => this.applications.flatMap((each) => (each.isRetained ? [] : this.assetOf(each))));
    record.require(() => this.conditions());
  }

  public add(application: Application): void {
    this.applications.push(application);
  }

  private keysOf({ routes = [] }: Workload): string[] {
    const own = lossName(this.marathon);
    return routes.flatMap(({ host, path, internetFacing }) =>
      host === undefined ? [] : `${own} ${internetFacing} ${host}${path}`,
    );
  }

  private assetOf({ scope, workload }: Application): Asset[] {
    const parts = this.keysOf(workload);
    const { id } = workload;
    return parts.length === 0
      ? []
      : [{ rule: "informs", kind: KIND, owner: scope, hint: digest(id), loss: "", parts, value: id }];
  }

  private conditions(): Condition[] {
    const hosts = this.applications.flatMap(({ workload }) => this.keysOf(workload)).map(digest);
    if (hosts.length === 0) {
      return [];
    }
    const staying = JSON.stringify(this.applications.map(({ workload }) => digest(workload.id)));
    const leaves = `!contains(${staying}, old.hint) && length(setintersection(keys(old.parts), ${JSON.stringify(hosts)})) > 0`;
    const removed = `[for old in ${local("entries")} : old.value if old.kind == "${KIND}" && ${leaves}]`;
    return refuseInterruption({
      owner: this.marathon,
      consent: "hosts",
      when: `length(${removed}) > 0`,
      harm: `remove \${join(", ", ${removed})} before the application that takes over its host is healthy`,
      advice:
        "Set `id` to the old ID. An application without a taskRole can also get a new ID in two steps:\n\n" +
        "  1. Undo the edit, and deploy the old application with removalPolicy: RemovalPolicy.RETAIN.\n" +
        "  2. Repeat the edit without that policy, deploy, and then delete the old application in Marathon's UI.",
    });
  }
}
