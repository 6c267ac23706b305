import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { restrictionOfOption } from "../../marathon/applications/routes/restrictions";
import { items } from "../configuration/option-schema";
import { TraefikModel } from "../traefik-model";
import { Definition, Definitions, definitionsOf, listed, nameOf } from "./label-definitions";

/** The logins and allow lists of an application that nothing in the app uses. Defining a middleware does not apply it. */
export function unusedProtections(model: TraefikModel, all: Definitions, application: Workload): WarningDetails[] {
  const ofEntryPoints = model.flags.flatMap(([flag, value]) => (/\.http\.middlewares$/i.test(flag) ? items(value) : []));
  const isUsed = ({ kind, name }: Definition) => {
    const reaches = (names: readonly string[]) => all.reachedFrom(kind, names).some((each) => each.name === name);
    return reaches(ofEntryPoints) || [application, ...all.applications].some((user) => reaches(middlewaresOf(user)));
  };

  return definitionsOf(application)
    .filter((definition) => isProtection(definition) && !isUsed(definition))
    .map((definition) => ({
      id: "unused-protection",
      what: `${nameOf(definition)} protects nothing, because no route or router of this app names it`,
      fix: `add "${definition.name}" to \`middlewares\` of each route or router that needs it, or remove its labels`,
    }));
}

function isProtection({ kind, options }: Definition): boolean {
  const restrictions = [...options].map(([option, value]) => restrictionOfOption(`middlewares.${option}`, value));
  return kind.endsWith(".middlewares") && restrictions.some((each) => each === "login" || each === "allow list");
}

function middlewaresOf(application: Workload): string[] {
  return [
    ...(application.routes ?? []).flatMap(({ middlewares }) => middlewares),
    ...definitionsOf(application).flatMap((definition) => listed(definition, "middlewares")),
  ];
}
