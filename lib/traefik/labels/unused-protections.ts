import { suggest } from "../../core/suggest";
import { WarningDetails } from "../../core/warning-ids";
import { isUnresolved } from "../../machine/unresolved";
import { Workload } from "../../marathon/applications/placement/workload";
import { restrictionOfOption } from "../../marathon/applications/routes/restrictions";
import { NEXT_TASK_NAME } from "../daemon/task-filter";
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
    // An application with a copy of the labels does not need this definition.
    const needs = (other: Workload) =>
      reaches(middlewaresOf(other)) && !definitionsOf(other).some((each) => each.kind === kind && each.name === name);
    return reaches([...ofEntryPoints, ...middlewaresOf(application)]) || all.applications.some(needs);
  };
  const routers = definitionsOf(application).map(({ options }) => options.get("middlewares"));
  if ([...routers, ...middlewaresOf(application)].some(isUnresolved)) {
    return [];
  }

  return definitionsOf(application)
    .filter((definition) => isProtection(definition) && !isUsed(definition))
    .map((definition) => ({
      id: "unused-protection",
      what: `${nameOf(definition)} protects nothing, because none of that application's routes or routers names it`,
      fix: `add "${definition.name}" to \`middlewares\` of each route or router that needs it, or remove its labels`,
    }));
}

/** A typo in the name of a router creates a second router for the default host, and leaves the intended one open. */
function onStrayRouters(all: Definitions, application: Workload): WarningDetails[] {
  const routers = definitionsOf(application).filter(({ kind }) => kind === "http.routers");
  const protects = (router: Definition) =>
    listed(router, "middlewares").some((name) => name !== NEXT_TASK_NAME && /@(?!marathon$)/.test(name)) ||
    all.reachedFrom("http.middlewares", listed(router, "middlewares"), application).some(isProtection);
  const open = routers.filter((router) => !protects(router)).map(({ name }) => name);

  const isStray = ({ name, options }: Definition) =>
    !options.has("rule") && (options.size === 1 ? open.length > 0 : suggest(name, open) !== undefined);

  return routers
    .filter((router) => protects(router) && isStray(router))
    .map((router) => ({
      id: "unused-protection",
      what: `${nameOf(router)} has no rule, so its middlewares protect the default host, but not the router ${open.join(" or ")}`,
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
