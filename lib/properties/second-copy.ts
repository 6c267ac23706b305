// A company's construct can bring its own copy of this library. Each copy would see only a part of a stack, and erase the other's texts.
import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { checkLater } from "../core/check-later";
import { ConfigurationError, ErrorDetails } from "../core/errors";
import { hasPathsOfSecondCopy } from "../core/lasting-path";
import { exported } from "./property-types";

const STATE = Symbol("CopyCheck");

const FIX =
  "find it with `npm ls mesos-constructs`, and make this library a peer dependency of the package that brings it; " +
  "if that package is a linked folder, install the result of its `npm pack` instead";

const IN_APP = { what: "the app has constructs from a second copy of mesos-constructs", fix: FIX };

/** Refuses a second copy in an app. */
export class CopyCheck {
  /** @param scope a stack, or the app for constructs outside of stacks */
  public static of(scope: IConstruct): CopyCheck {
    return attach(scope, STATE, () => new CopyCheck(scope));
  }

  private constructor(private readonly scope: IConstruct) {
    // The other copy can add its constructs after our last one.
    checkLater(scope, () => ({ errors: hasPathsOfSecondCopy(scope) ? [IN_APP] : [] }));
  }

  public checkNow(construct: IConstruct): void {
    if (hasPathsOfSecondCopy(this.scope)) {
      throw new ConfigurationError(construct.node.path, IN_APP);
    }
  }
}

/** The error for a value, such as a `Duration`, whose class is that of a second copy. */
export function valueFromSecondCopy(name: string, value: unknown): ErrorDetails | undefined {
  const { fqn = "" }: { fqn?: string } = Object(value).constructor?.[Symbol.for("jsii.rtti")] ?? {};
  const [library, type] = fqn.split(".");
  const ownClass = exported[type];
  const isOwn = ownClass !== undefined && value instanceof ownClass;
  return library === "mesos-constructs" && !isOwn
    ? { what: `${name} is from a second copy of mesos-constructs`, fix: FIX }
    : undefined;
}
