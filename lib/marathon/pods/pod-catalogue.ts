import { DefinitionCatalogue, DefinitionField } from "../../workloads/definitions/definition-catalogue";
import entries from "./catalogue.json";

export const POD_CATALOGUE = new DefinitionCatalogue(entries as readonly DefinitionField[]);
