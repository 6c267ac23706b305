import { IConstruct } from "constructs";
import { attach } from "./attach";
import { ErrorDetails } from "./errors";
import { WarningId } from "./warning-ids";

const STATE = Symbol("AppMessages");

/** Decides which warnings an app shows, and how its late checks word their messages. */
export class AppMessages {
  public static of(scope: IConstruct): AppMessages {
    return attach(scope.node.root, STATE, () => new AppMessages());
  }

  /** Changes the messages of a construct's late checks. */
  public readonly wordings = new Map<IConstruct, (details: ErrorDetails) => ErrorDetails>();

  /** The IDs of the hidden warnings, by the scope that hides them. */
  private readonly acknowledged = new Map<IConstruct, readonly string[]>();

  /** The warnings that appear only once, by their subject. */
  private readonly shown = new Map<object, readonly WarningId[]>();

  public acknowledge(scope: IConstruct, id: string): void {
    this.acknowledged.set(scope, [...(this.acknowledged.get(scope) ?? []), id]);
  }

  public isAcknowledged({ node }: IConstruct, id: WarningId): boolean {
    return node.scopes.some((scope) => this.acknowledged.get(scope)?.includes(id));
  }

  /** Records a warning about a subject. Returns false if the subject already has it. */
  public claimWarning(subject: object, id: WarningId): boolean {
    const earlier = this.shown.get(subject) ?? [];
    if (earlier.includes(id)) {
      return false;
    }
    this.shown.set(subject, [...earlier, id]);
    return true;
  }
}
