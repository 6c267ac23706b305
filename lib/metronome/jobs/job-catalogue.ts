import { DefinitionCatalogue, DefinitionField, JsonObject } from "../../workloads/definition-catalogue";
import entries from "./catalogue.json";

export const CATALOGUE = new DefinitionCatalogue(entries as readonly DefinitionField[]);

/** Returns the rules that two jobs are compared by. */
export function jobComparison(version: string): JsonObject {
  return CATALOGUE.comparison(version);
}
