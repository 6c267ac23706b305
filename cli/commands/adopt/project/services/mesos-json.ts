import { parseJson } from "../../../../../lib/core/parse-json";
import { isPlainObject } from "../../../../../lib/core/plain-object";
import { ACTIONS, propertyOf } from "../../../../../lib/mesos/acls/acl-catalogue";
import { call, Code, Name, Properties, unlessEmpty } from "../code/code";
import { Settings } from "./settings";

/** Mesos has accepted this JSON, so it has the fields of its message. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any
type Message = Record<string, any>;

/** Mesos accepts a single value for a list. */
function listOf(value: Message | Message[] | null | undefined): Message[] {
  return [value ?? []].flat().filter((item) => item !== null);
}

function fromJson(settings: Settings, name: string, convert: (json: Message) => Code): Code {
  const json = parseJson<Message>(settings.text(name) ?? "");
  return isPlainObject(json) ? settings.optional(name, convert(json)) : undefined;
}

export function acls(settings: Settings): Code {
  return fromJson(settings, "acls", ({ permissive, ...actions }) => {
    const properties = ACTIONS.filter(({ name }) => name in actions).map(({ name, object = "" }) => [
      propertyOf(name),
      listOf(actions[name]).map((entry) => ({
        principals: entity(entry.principals),
        [propertyOf(object)]: entity(entry[object]),
      })),
    ]);
    return { permissive: String(permissive) !== "false", ...Object.fromEntries(properties) };
  });
}

function entity(json: Message | undefined): Code {
  const type = json?.type;
  return type === "ANY" || type === "NONE"
    ? new Name(`AclEntity.${type}`)
    : call("AclEntity.some", ...listOf(json?.values).map(String));
}

export function modules(settings: Settings): Code {
  return fromJson(settings, "modules", ({ libraries }) =>
    listOf(libraries).flatMap(({ file, name: library, modules: list }) =>
      listOf(list).map(({ name, parameters }) => {
        const values = Object.fromEntries(listOf(parameters).map(({ key, value }) => [key, String(value ?? "")])) as Properties;
        return call(
          file ? "MesosModule.file" : "MesosModule.library",
          String(file || library),
          String(name),
          unlessEmpty(values),
        );
      }),
    ),
  );
}
