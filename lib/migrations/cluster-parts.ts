import { IConstruct } from "constructs";
import { attach } from "../core/attach";

const STATE = Symbol("ClusterParts");

/** The constructs of an app that a `MesosCluster` has created. */
class ClusterParts {
  public static of(scope: IConstruct): ClusterParts {
    return attach(scope.node.root, STATE, () => new ClusterParts());
  }

  public readonly all = new Set<IConstruct>();
}

/** Until 0.6.0, only the parts that a `MesosCluster` created had safe defaults. A user's construct in its scope had none. */
export function markPartOfMesosCluster<Part extends IConstruct>(part: Part): Part {
  ClusterParts.of(part).all.add(part);
  return part;
}

/** The mark follows the part's constructor, so call this during synthesis. */
export function isPartOfMesosCluster(construct: IConstruct): boolean {
  return ClusterParts.of(construct).all.has(construct);
}
