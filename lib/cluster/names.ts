import { IConstruct } from "constructs";
import { nameFromId } from "../core/names";
import { FormerPaths } from "../record";

/** The name of an added part, which stays if the part gets a new ID and a former path. */
export function nameIn(scope: IConstruct, constructId: string): string {
  return nameFromId(FormerPaths.lastingId(scope, constructId));
}
