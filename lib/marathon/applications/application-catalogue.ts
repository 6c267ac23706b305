import { DefinitionCatalogue, DefinitionField, JsonObject } from "../../workloads/definitions/definition-catalogue";
import entries from "./catalogue.json";

export const CATALOGUE = new DefinitionCatalogue(entries as readonly DefinitionField[]);

/**
 * Returns the rules that two applications are compared by.
 *
 * @param servicePorts first and last port that Marathon assigns to services
 */
export function comparison(version: string, servicePorts: readonly [number, number]): JsonObject {
  const isServicePort = /\.servicePort$|^portDefinitions\[\]\.port$/;
  return CATALOGUE.comparison(version, (field) => (isServicePort.test(field) ? servicePorts : undefined));
}
