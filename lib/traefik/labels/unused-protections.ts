import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { restrictionOfOption } from "../../marathon/applications/routes/restrictions";
import { TraefikModel } from "../traefik-model";
import { Definition, Definitions, definitionsOf, listed, middlewaresInFlag, nameOf } from "./label-definitions";

/** The logins and allow lists of an application that nothing in the app uses. Defining a middleware does not apply it. */
export function unusedProtections(model: TraefikModel, all: Definitions, application: Workload): WarningDetails[] {
  return [...withoutUser(model, all, application), ...onStrayRouters(all, application)];
}

function withoutUser(model: TraefikModel, all: Definitions, application: Workload): WarningDetails[] {
  const ofEntryPoints = model.flags.flatMap(([flag, value]) => middlewaresInFlag(flag, value));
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

/** A typo in the name of a router creates a second router for the default host, and leaves the intended one open. */
function onStrayRouters(all: Definitions, application: Workload): WarningDetails[] {
  const routers = definitionsOf(application).filter(({ kind }) => kind === "http.routers");
  const protects = (router: Definition) =>
    all.reachedFrom("http.middlewares", listed(router, "middlewares"), application).some(isProtection);
  const open = routers.filter((router) => !protects(router)).map(({ name }) => name);

  return routers
    .filter((router) => open.length > 0 && router.options.size === 1 && protects(router))
    .map((router) => ({
      id: "unused-protection",
      what: `${nameOf(router)} has only middlewares, so they protect its default host, but not the router ${open.join(" or ")}`,
      fix: "correct the router's name in that label, or give the router a rule",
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
