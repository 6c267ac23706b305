import { isPlainObject } from "../../../../../core/plain-object";
import { ACTIONS, propertyOf } from "../../../../../mesos/acls/acl-catalogue";
import { parseJson } from "../../../../parse-json";
import { call, Code, Name, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { Settings } from "./settings";
import { size } from "./values";

/** Mesos has accepted this JSON, so it has the fields of its message. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any
type Message = Record<string, any>;

/** Mesos accepts a single value for a list. */
function listOf(value: Message | Message[] | null | undefined): Message[] {
  return [value ?? []].flat().filter((item) => item !== null);
}

/** Returns a flag's JSON. Reports other text. */
function messageOf(settings: Settings, name: string): Message | undefined {
  const text = settings.text(name);
  const json = parseJson<Message>(text ?? "");
  if (text !== undefined && !isPlainObject(json)) {
    settings.omit(name, "it is not a JSON object");
    return undefined;
  }
  return json;
}

export function acls(settings: Settings): Code {
  const json = messageOf(settings, "acls");
  if (json === undefined) {
    return undefined;
  }
  const { permissive, ...actions } = json;
  const properties = Object.entries(actions).map(([name, entries]) => {
    const object = ACTIONS.find((action) => action.name === name)?.object;
    if (object === undefined) {
      settings.note("change", `The project omits the action ${name} of acls, which Mesos does not know, and ignores.`);
      return [name, undefined];
    }
    const list = listOf(entries).map((entry) => {
      for (const field of Object.keys(entry).filter((each) => each !== "principals" && each !== object)) {
        settings.note("change", `The project omits the field ${field} of ${name} in acls, which Mesos ignores.`);
      }
      const value = { principals: entity(entry.principals), [propertyOf(object)]: entity(entry[object]) };
      return new OptionalSetting(value, `the entry ${JSON.stringify(entry)} of ${name} in acls`, true);
    });
    return [propertyOf(name), list.length === 0 ? undefined : new OptionalSetting(list, `${name} in acls`, true)];
  });
  const all = { permissive: String(permissive) !== "false", ...Object.fromEntries(properties) };
  return new OptionalSetting(all, "acls", true);
}

function entity(json: Message | undefined): Code {
  const type = json?.type;
  return type === "ANY" || type === "NONE"
    ? new Name(`AclEntity.${type}`)
    : call("AclEntity.some", ...listOf(json?.values).map(String));
}

/** The modules of the flag `modules`, by name. */
export function modules(settings: Settings): Map<string, OptionalSetting> {
  const loaded = listOf(messageOf(settings, "modules")?.libraries).flatMap(({ file, name: library, modules: list }) =>
    listOf(list).map(({ name, parameters }) => {
      const values = Object.fromEntries(listOf(parameters).map(({ key, value }) => [key, String(value ?? "")])) as Properties;
      const module = call(
        file ? "MesosModule.file" : "MesosModule.library",
        String(file || library),
        String(name),
        unlessEmpty(values),
      );
      return [String(name), new OptionalSetting(module, `the module ${name}`, true)] as const;
    }),
  );
  return new Map(loaded);
}

export function resources(text: string): Code {
  const json = parseJson(text);
  return Array.isArray(json) ? call("MesosResources.of", listOf(json).map(resource)) : call("MesosResources.parse", text);
}

function resource({ name: given, scalar, ranges, set, role, reservations, disk }: Message): Code {
  const name = String(given);
  const reserved = String(listOf(reservations).at(-1)?.role ?? role ?? "*");
  const options = reserved === "*" ? undefined : { role: reserved };
  if (set) {
    return call("MesosResource.set", name, listOf(set.item).map(String), options);
  }
  if (ranges) {
    const list = listOf(ranges.range).map(({ begin, end }) => ({ begin: Number(begin), end: Number(end) }));
    return name === "ports" ? call("MesosResource.ports", list, options) : call("MesosResource.ranges", name, list, options);
  }
  const amount = Number(scalar?.value);
  const kind = ["mount", "path"].find((each) => disk?.source?.[each]);
  if (kind !== undefined) {
    return call(`MesosResource.${kind}Disk`, String(disk.source[kind].root), size(amount * 2 ** 20), options);
  }
  if (name === "mem" || name === "disk") {
    return call(`MesosResource.${name}`, size(amount * 2 ** 20), options);
  }
  return name === "cpus" || name === "gpus"
    ? call(`MesosResource.${name}`, amount, options)
    : call("MesosResource.scalar", name, amount, options);
}

export function attributes(settings: Settings): Code {
  const items = (settings.text("attributes") ?? "").split(/[;\n]/).filter((item) => item.trim() !== "");
  const pairs = items.map((item) => [item.split(":")[0], item.slice(item.indexOf(":") + 1)]);
  const values = Object.fromEntries(
    pairs.map(([name, value]) => [name, new OptionalSetting(value, `the attribute ${name}:${value}`, true)]),
  );
  if (Object.keys(values).length < pairs.length) {
    settings.note(
      "first",
      "An attribute is repeated, and the project has only its last value. The agents would lose their IDs and tasks, so drain them, keep one value, and adopt again.",
    );
  }
  return unlessEmpty(values);
}
