/**
 * Writes lib/properties/properties.json: the properties of exported interfaces and the parameters of methods, from .jsii. It is a step of `npm run build`.
 * The library uses them to find misspelled properties and wrong types in programs that nobody type-checks.
 * flag-names.json beside it lets errors say where a misplaced flag belongs.
 */
const { existsSync, readFileSync, writeFileSync } = require("node:fs");
const { join } = require("node:path");

const ROOT = join(__dirname, "../..");

/** Skipped, because their catalogues give better errors for unknown names and wrong types. */
const CATALOGUED = ["LibprocessFlags", "MarathonOptions", "MesosAcls", "MesosAgentFlags", "MesosMasterFlags", "MetronomeOptions"];

/** @typedef {{ primitive?: string, fqn?: string, collection?: { kind: string, elementtype: Type } }} Type */

/** @param {Type} type */
function typeName({ primitive, fqn, collection }) {
  if (collection !== undefined) {
    const item = typeName(collection.elementtype);
    return collection.kind === "array" ? `${item}[]` : `{${item}}`;
  }
  return primitive ?? (fqn === undefined ? "any" : fqn.slice(fqn.lastIndexOf(".") + 1));
}

/** @typedef {{ name: string, optional?: boolean, variadic?: boolean, type: Type }} Member */

/** @param {Member} member a property or a parameter */
function entry({ name, optional, variadic, type }) {
  return variadic ? [`...${name}`, `${typeName(type)}[]`] : [`${name}${optional ? "?" : ""}`, typeName(type)];
}

/** @param {string} manifest text of .jsii */
function propertiesJson(manifest) {
  /** @type {Record<string, { name: string, kind: string, datatype?: boolean, interfaces?: string[], properties?: Member[], methods?: { name: string, parameters?: Member[] }[] }>} */
  const types = JSON.parse(manifest).types;
  const inherited = (fqn) =>
    (types[fqn]?.interfaces ?? []).flatMap((base) => [...inherited(base), ...(types[base]?.properties ?? [])]);
  const lines = Object.entries(types)
    .filter(([, { name, datatype }]) => datatype && !CATALOGUED.includes(name))
    .map(([fqn, { name, properties = [] }]) => {
      const all = [...inherited(fqn), ...properties].map(entry);
      return `${JSON.stringify(name)}:${JSON.stringify(Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1))))}`;
    });
  const enums = Object.values(types).flatMap(({ name, kind }) => (kind === "enum" ? [`${JSON.stringify(name)}:"enum"`] : []));
  // For the interfaces of constructs, list only the names of the required members.
  const constructs = Object.entries(types)
    .filter(([, { kind, datatype }]) => kind === "interface" && !datatype)
    .map(([fqn, { name, properties = [] }]) => {
      const required = [...inherited(fqn), ...properties].filter(({ optional }) => !optional);
      return `${JSON.stringify(name)}:${JSON.stringify(required.map((each) => each.name))}`;
    });
  const methods = Object.values(types)
    .filter(({ kind }) => kind === "class")
    .flatMap((type) =>
      (type.methods ?? [])
        .filter(({ parameters }) => parameters !== undefined)
        .map(({ name, parameters }) => `"${type.name}.${name}":${JSON.stringify(Object.fromEntries(parameters.map(entry)))}`),
    );
  return `{\n${[...lines, ...enums, ...constructs, ...methods].sort().join(",\n")}\n}\n`;
}

/** @param {string} manifest text of .jsii */
function flagNamesJson(manifest) {
  /** @type {Record<string, { name: string, interfaces?: string[], properties?: Member[] }>} */
  const types = JSON.parse(manifest).types;
  /** @type {(fqn: string) => string[]} */
  const namesOf = (fqn) => [
    ...(types[fqn].interfaces ?? []).flatMap(namesOf),
    ...(types[fqn].properties ?? []).map(({ name }) => name),
  ];
  const lines = Object.entries(types)
    .filter(([, { name }]) => CATALOGUED.includes(name))
    .map(([fqn, { name }]) => `${JSON.stringify(name)}:${JSON.stringify(namesOf(fqn).sort())}`);
  return `{\n${lines.sort().join(",\n")}\n}\n`;
}

/**
 * @param {string} name
 * @param {string} text
 */
function write(name, text) {
  const file = join(ROOT, "lib/properties", name);
  // A new modification time would make the next install rebuild the package.
  if (!existsSync(file) || readFileSync(file, "utf8") !== text) {
    writeFileSync(file, text);
  }
}

const jsii = readFileSync(join(ROOT, ".jsii"), "utf8");
write("properties.json", propertiesJson(jsii));
write("flag-names.json", flagNamesJson(jsii));
