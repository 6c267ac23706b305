import { suggest } from "../../core/suggest";
import { DefinitionCatalogue } from "./definition-catalogue";
import { JsonFormat } from "./json-words";

/** Properties of the library that no framework reads from a definition. */
const OPTIONS = ["secretEnv", "dependsOn", "removalPolicy"];
const MARATHON_OPTIONS = [...OPTIONS, "rollback", "autoscaled"];

/**
 * What to do about a field that the catalogue lacks.
 *
 * @param place the object with the field, such as `container.docker`
 */
export function unknownFieldAdvice(catalogue: DefinitionCatalogue, format: JsonFormat, place: string, key: string): string {
  if (key === "routes" && format === "application") {
    return "move it from the file to the option routesById";
  }
  if ((format === "job" ? OPTIONS : MARATHON_OPTIONS).includes(key)) {
    return `move it from the JSON to the option ${key}`;
  }

  const names = catalogue.namesIn(place);
  const outer = place.split(".").map((_, index, parts) => parts.slice(0, -index - 1).join("."));
  const inner = names.map((name) => (place === "" ? name : `${place}.${name}`));
  // The item of a list, such as a health check, shares names with unrelated objects.
  const home = place.includes("[]") ? undefined : [...outer, ...inner].find((each) => catalogue.namesIn(each).includes(key));
  if (home !== undefined) {
    const loss =
      key === "volumes" && format === "application"
        ? ". Tasks keep no data until then, and a deployed application needs a new ID for a persistent volume"
        : "";
    return `move it to ${home || "the top level"}, because it has no effect here${loss}`;
  }

  const similar = suggest(key, names);
  return similar === undefined ? "check that the service reads it" : `did you mean ${similar}?`;
}
