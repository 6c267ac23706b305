import { suggest } from "../../core/suggest";
import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "../../marathon/applications/placement/workload";
import { restrictionOfOption } from "../../marathon/applications/routes/restrictions";
import { isUnknown } from "../configuration/option-schema";
import { NEXT_TASK_NAME } from "../daemon/task-filter";
import { TraefikModel } from "../traefik-model";
import { Definition, Definitions, definitionsOf, listed, middlewaresInFlag, nameOf } from "./label-definitions";

/** The logins and allow lists of an application that nothing in the app uses. Defining a middleware does not apply it. */
export function unusedProtections(model: TraefikModel, all: Definitions, application: Workload): WarningDetails[] {
  const onStray = (["http", "tcp"] as const).flatMap((protocol) => onStrayRouters(all, application, protocol));
  return [...withoutUser(model, all, application), ...onStray];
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
  if ([...routers, ...middlewaresOf(application)].some(isUnknown)) {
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

/** A typo in the name of a router creates a second router without a rule, and leaves the intended one open. */
function onStrayRouters(all: Definitions, application: Workload, protocol: "http" | "tcp"): WarningDetails[] {
  const routers = definitionsOf(application).filter(({ kind }) => kind === `${protocol}.routers`);
  const protects = (router: Definition) =>
    all.reachedFrom(`${protocol}.middlewares`, listed(router, "middlewares"), application).some(isProtection);
  // The middleware of a different provider can be a login, or anything else.
  const mayProtect = (router: Definition) =>
    protects(router) || listed(router, "middlewares").some((name) => name !== NEXT_TASK_NAME && /@(?!marathon$)/.test(name));
  const namesWithout = (has: (router: Definition) => boolean) => routers.filter((each) => !has(each)).map(({ name }) => name);

  function intendedInsteadOf(router: Definition): string | undefined {
    const open = namesWithout(mayProtect);
    const similar = suggest(router.name, protects(router) ? namesWithout(protects) : open);
    return similar ?? (router.options.size === 1 && open.length > 0 ? open.join(" or ") : undefined);
  }

  const protectedPart = protocol === "http" ? "the default host, but not" : "nothing, not even";
  return routers
    .filter((router) => !router.options.has("rule") && mayProtect(router))
    .map((router) => ({ router, intended: intendedInsteadOf(router) }))
    .filter(({ intended }) => intended !== undefined)
    .map(({ router, intended }) => ({
      id: "unused-protection",
      what: `${nameOf(router)} has no rule, so its middlewares protect ${protectedPart} the router ${intended}`,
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
