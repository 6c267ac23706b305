import { parseJson } from "../../../../lib/core/parse-json";
import { isPlainObject } from "../../../../lib/core/plain-object";
import { ACTIONS, isEnforced } from "../../../../lib/mesos/acls/acl-catalogue";
import { daemonsOf, Instance, isOn, valueOf } from "../instance";
import { Inventory, Json, JsonObject } from "../inventory";
import { Danger } from "./danger";
import { buildOf, dangerOn } from "./running";

/** What a stranger can do with an action that is open. */
const HARMFUL_ACTIONS: Readonly<Record<string, string>> = {
  register_frameworks: "register a framework in any role",
  run_tasks: "run tasks as any user, including root",
  teardown_frameworks: "end any framework with all its tasks",
  destroy_volumes: "destroy persistent volumes",
};

/** Mesos accepts a single object in place of a list. */
const entriesOf = (value: Json | undefined): JsonObject[] => [value].flat().filter(isPlainObject) as JsonObject[];

const typesOf = (entry: JsonObject) => Object.values(entry).map((entity) => (isPlainObject(entity) ? entity.type : undefined));

function aclsOf(instance: Instance): JsonObject | undefined {
  const value = parseJson(valueOf(instance, "acls") ?? "");
  return isPlainObject(value) ? (value as JsonObject) : undefined;
}

export function aclDangers(inventory: Inventory): Danger[] {
  return [
    ...daemonsOf(inventory, "master").flatMap(openActions),
    ...daemonsOf(inventory, "master", "agent").flatMap(droppedParts),
  ];
}

/** Whether a principal that no entry names may act on an object that no entry names. The first entry that matches decides. */
function isOpen(acls: JsonObject, action: string): boolean {
  const entry = entriesOf(acls[action]).find((each) => typesOf(each).every((type) => type === "ANY" || type === "NONE"));
  return entry === undefined ? String(acls.permissive) !== "false" : !typesOf(entry).includes("NONE");
}

function openActions(master: Instance): Danger[] {
  if ((valueOf(master, "authorizers") ?? "local") !== "local") {
    return [];
  }
  const acls = aclsOf(master);
  const open = Object.keys(HARMFUL_ACTIONS).filter((action) => isOpen(acls ?? {}, action));
  const isAnonymous = !isOn(master, "authenticate_frameworks");
  return [
    ...dangerOn(open.length > 0 ? [master] : [], acls === undefined ? "medium" : "high", {
      title: acls === undefined ? "The masters have no ACLs." : `The ACLs leave ${open.join(", ")} open to everybody.`,
      why: `Any principal can ${open.map((action) => HARMFUL_ACTIONS[action]).join("; ")}.`,
      fix:
        String(acls?.permissive) === "false"
          ? "Replace each entry that allows ANY principal with entries for the principals that need the action."
          : "Set acls with permissive: false, and allow what each principal needs.",
    }),
    ...dangerOn(acls !== undefined && isAnonymous ? [master] : [], "high", {
      title: "The masters have ACLs, but do not authenticate frameworks.",
      why: "A framework can claim any principal, so the ACLs protect nothing.",
      fix: "Give each framework a credential, and then require authentication.",
    }),
  ];
}

function droppedParts(running: Instance): Danger[] {
  const acls = aclsOf(running) ?? {};
  const [kind, build] = [running.daemon.kind === "master" ? ("master" as const) : ("agent" as const), buildOf(running)];
  return Object.keys(acls)
    .filter((name) => name !== "permissive")
    .flatMap((name) => {
      const action = ACTIONS.find((each) => each.name === name);
      const types = entriesOf(acls[name]).flatMap(typesOf);
      const wrong = types.find((type) => type !== undefined && !["ANY", "NONE", "SOME"].includes(String(type)));
      const similar = action?.instead ?? ACTIONS.find((each) => each.name === `${name}s`)?.name;
      const isDropped = action === undefined || (build !== undefined && !isEnforced(action, kind, build));
      return [
        ...dangerOn(isDropped ? [running] : [], "high", {
          title: `The ${kind} ignores the ACL action ${name}.`,
          why: `${action ? "This daemon or version does not check it" : "Mesos has no such action"}, and reports no error. Its entries forbid nothing.`,
          fix:
            similar === undefined
              ? "Correct its name, or remove it."
              : `Use ${similar}, after you have checked whom it would lock out.`,
        }),
        ...dangerOn(wrong === undefined ? [] : [running], "high", {
          title: `An entry of the ACL action ${name} has the unknown type ${JSON.stringify(wrong)}.`,
          why: "Mesos reads it as an empty list, so the entry matches nobody.",
          fix: "Write ANY or NONE in capitals, after you have checked whom the entry would lock out.",
        }),
      ];
    });
}
