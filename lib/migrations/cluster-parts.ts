import { IConstruct } from "constructs";
import { attach } from "../core/attach";
import { sharedSymbol } from "../core/copies";

const STATE = sharedSymbol("ClusterParts");

const partsOf = (construct: IConstruct) => attach(construct.node.root, STATE, () => new Set<IConstruct>());

/** Until 0.6.0, only the parts that a `MesosCluster` created had safe defaults. A user's construct in its scope had none. */
export function markPartOfMesosCluster<Part extends IConstruct>(part: Part): Part {
  partsOf(part).add(part);
  return part;
}

/** The mark follows the part's constructor, so call this during synthesis. */
export function isPartOfMesosCluster(construct: IConstruct): boolean {
  return partsOf(construct).has(construct);
}
