import { IConstruct } from "constructs";
import { isUnresolved } from "../../machine/unresolved";
import type { DefinitionKind } from "./definition-input";

/** An application, a group, or a pod in the code. */
export interface Declared {
  readonly kind: DefinitionKind;
  readonly id: string;
  /** IDs of a group's applications. */
  readonly members: readonly string[];
  /** The construct that removes it. */
  readonly cleanup: IConstruct;
}

/**
 * The arguments of `programs/api/remove_application.py`, which tell a move from a removal. `review` reads them too.
 * A destroy provisioner cannot read an ID that is known after apply.
 */
export function declaredIds(all: readonly Declared[], cleanup: IConstruct): string[] {
  return all
    .flatMap(({ kind, id, members, cleanup: owner }) => [
      `${owner === cleanup ? "own" : "elsewhere"}=${kind}:${id}`,
      ...members.map((member) => `${owner === cleanup ? "member" : "elsewhere"}=apps:${member}`),
    ])
    .filter((argument) => !isUnresolved(argument));
}
