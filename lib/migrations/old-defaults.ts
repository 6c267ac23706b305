import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { sharedSymbol } from "../core/copies";
import { TerraformStack } from "../core/terraform";
import type { ChangedDefault } from "../record/upgrade-guard";

export { isPartOfMesosCluster } from "./cluster-parts";

type Find = () => ReadonlyArray<ChangedDefault | false>;

const STATE = sharedSymbol("OldDefaults");

/**
 * Stops the first plan of a stack from 0.6.0 or earlier, if a new default would interrupt something.
 *
 * @param find called during synthesis. `false` stands for a default that changes nothing for this construct
 */
export function guardOldDefault(owner: IConstruct, find: Find): void {
  attach(TerraformStack.of(owner), STATE, (): Array<{ owner: IConstruct; find: Find }> => []).push({ owner, find });
}
