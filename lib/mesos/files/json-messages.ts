import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { checkUnique, checkValue } from "../../settings/check-value";
import { text } from "../../settings/value-types";
import { ACTIONS, propertyOf } from "../acls/acl-catalogue";
import { AclEntity } from "../acls/acl-entity";
import { MesosAcls } from "../acls/mesos-acls";
import { MesosModule } from "../modules/mesos-module";
import { MesosRange, MesosResource, MesosResources } from "../resources/mesos-resources";
import { fieldsOf, FileSource, listOf, unquoted, withKnownKeys } from "./file-source";

/** The JSON of the flag `acls`. Unknown actions stay, so the checks of ACLs reject them. */
export function aclsFromJson(source: FileSource, json: unknown): MesosAcls {
  const { permissive, ...actions } = withKnownKeys(source.path, "acls", json, ["permissive", ...ACTIONS.map(({ name }) => name)]);
  const properties = Object.entries(actions).map(([name, entries]) => {
    const object = ACTIONS.find((action) => action.name === name)?.object;
    return object === undefined
      ? [name, entries]
      : [propertyOf(name), listOf(entries).map((entry, i) => aclEntry(source, `${name}[${i}]`, entry, ["principals", object]))];
  });
  return { permissive: unquoted(permissive), ...Object.fromEntries(properties) };
}

function aclEntry(source: FileSource, name: string, json: unknown, keys: readonly string[]): object {
  const fields = fieldsOf(source, name, json, keys);
  return Object.fromEntries(keys.map((key) => [propertyOf(key), aclEntity(source, `${name}.${key}`, fields[key])]));
}

function aclEntity(source: FileSource, name: string, json: unknown): AclEntity {
  const { type = "SOME", values } = fieldsOf(source, name, json, ["values", "type"]);
  checkValue(source.path, { [`${name}.type`]: String(type) }, text(/^(SOME|ANY|NONE)$/, "SOME, ANY, or NONE", "ANY"));
  if (type !== "ANY" && type !== "NONE") {
    return AclEntity.some(...(listOf(values) as string[]));
  }
  if (listOf(values).length > 0) {
    source.warn(`${name}.values has no effect with the type ${type}; remove one of them`);
  }
  return AclEntity[type];
}

/** The JSON of the flag `modules`. */
export function modulesFromJson(source: FileSource, json: unknown): MesosModule[] {
  return listOf(fieldsOf(source, "modules", json, ["libraries"]).libraries).flatMap((library, i) => {
    const where = `libraries[${i}]`;
    const { file, name, modules } = fieldsOf(source, where, library, ["file", "name", "modules"]);
    if ((file ?? name) === undefined || listOf(modules).length === 0) {
      throw new ConfigurationError(source.path, {
        what: `${where} must have modules, and a file or a name`,
        fix: "add them, or remove the library",
      });
    }
    if (file !== undefined && name !== undefined) {
      source.warn(`${where}.name has no effect together with file; remove it`);
    }
    return listOf(modules).map((module, j) => {
      const fields = fieldsOf(source, `${where}.modules[${j}]`, module, ["name", "parameters"]);
      const parameters = parametersOf(source, `${where}.modules[${j}].parameters`, fields.parameters);
      return MesosModule[file === undefined ? "library" : "file"]((file ?? name) as string, fields.name as string, parameters);
    });
  });
}

function parametersOf(source: FileSource, name: string, json: unknown): Record<string, string> {
  const pairs = listOf(json).map((pair, i) => {
    const { key, value } = fieldsOf(source, `${name}[${i}]`, pair, ["key", "value"]);
    if (typeof key !== "string" || value === undefined || typeof value === "object") {
      throw new ConfigurationError(source.path, {
        what: `${name}[${i}] must have a key and a value`,
        fix: 'use a parameter such as { "key": "level", "value": "3" }',
      });
    }
    return [key, String(value)];
  });
  checkUnique(source.path, `the keys of ${name}`, pairs, ([key]) => key);
  return Object.fromEntries(pairs);
}

/** The JSON form of the flag `resources`. */
export function resourcesFromJson(source: FileSource, json: unknown): MesosResources {
  return MesosResources.of(listOf(json).map((resource, i) => resourceOf(source, `resources[${i}]`, resource)));
}

function resourceOf(source: FileSource, where: string, json: unknown): MesosResource {
  const fields = fieldsOf(source, where, json, ["name", "type", "scalar", "ranges", "set", "role", "reservations", "disk"]);
  const read = (key: string, value: unknown, ...known: string[]) => fieldsOf(source, `${where}.${key}`, value, known);
  const reservation = listOf(fields.reservations).at(-1) ?? {};
  const options = { role: (read("reservations", reservation, "role", "type").role ?? fields.role) as string | undefined };
  const name = (fields.name ?? "") as string;
  if (fields.set !== undefined) {
    return MesosResource.set(name, listOf(read("set", fields.set, "item").item) as string[], options);
  }
  if (fields.ranges !== undefined) {
    const ranges = listOf(read("ranges", fields.ranges, "range").range).map((range) =>
      read("ranges.range", range, "begin", "end"),
    );
    return MesosResource.ranges(
      name,
      ranges.map(({ begin, end }) => ({ begin: unquoted(begin), end: unquoted(end) }) as MesosRange),
      options,
    );
  }
  const amount = unquoted(read("scalar", fields.scalar, "value").value) as number;
  if (fields.disk === undefined) {
    return MesosResource.scalar(name, amount, options);
  }
  const disk = read("disk.source", read("disk", fields.disk, "source").source, "type", "path", "mount");
  const kind = disk.mount === undefined ? "path" : "mount";
  const { root = "" } = read(`disk.source.${kind}`, disk[kind], "root");
  return MesosResource[`${kind}Disk`](root as string, Size.mebibytes(amount), options);
}
