"use strict";
// Generates the typed structs of lib/mesos/acls from its catalogue.json.
const { actions, objects } = require("../../lib/mesos/acls/catalogue.json");
const { code, comment, importOf, withHeader } = require("./generated-text");

const FOLDER = "mesos/acls";

const DOC = [
  "Access control lists of Mesos. Each property is an action with a list of entries. The first entry that matches the principal and the object decides. If none matches, `permissive` decides.",
  "An entry with `AclEntity.NONE` denies the action, and every other entry allows it. To reserve an action for some principals, name them first, and add a last entry with `principals: AclEntity.NONE`.",
  "Without authentication, clients can claim any principal.",
  "@see https://mesos.apache.org/documentation/latest/authorization/",
];

const PERMISSIVE = [
  "Whether to allow requests that no entry matches (`permissive`). If false, add entries for every action that the cluster needs: registering agents and frameworks, running tasks, and reading by operators and monitoring.",
  "@default true",
];

/** @returns {Record<string, string>} the text of each generated file, by its path in lib */
function aclFiles() {
  return { [`${FOLDER}/mesos-acls.ts`]: aclsFile(), [`${FOLDER}/acl-entries.ts`]: entriesFile() };
}

function aclsFile() {
  const imports = importOf(objects.map(({ struct }) => struct).sort(), "./acl-entries");
  const members = [...actions].sort(byName).map((action) => {
    const { struct } = objects.find(({ name }) => name === action.object);
    return `${comment("  ", docOf(action))}  readonly ${propertyOf(action.name)}?: ${struct}[];\n`;
  });
  const permissive = `${comment("  ", PERMISSIVE)}  readonly permissive?: boolean;\n`;
  const body = `${comment("", DOC)}export interface MesosAcls {\n${[permissive, ...members].join("\n")}}\n`;
  return withHeader("", `${imports}\n\n${body}`);
}

function entriesFile() {
  const structs = [...objects].sort(byName).map(({ name, struct, meaning, anyOrNone }) => {
    const member = anyOrNone === true ? `${meaning.slice(0, -1)}: \`AclEntity.ANY\` or \`AclEntity.NONE\`.` : meaning;
    const principals = "Principals of the clients. Only ANY and NONE match clients without a principal.";
    return [
      comment("", [`An ACL entry for ${code(name)}.`]),
      `export interface ${struct} {\n`,
      `${comment("  ", [principals])}  readonly principals: AclEntity;\n\n`,
      `${comment("  ", [`${member} (${code(name)})`.replace(/\. \((.*)\)$/, " ($1).")])}  readonly ${propertyOf(name)}: AclEntity;\n}\n`,
    ].join("");
  });
  return withHeader("", `import { AclEntity } from "./acl-entity";\n\n${structs.join("\n")}`);
}

function docOf(action) {
  const { name, meaning, object, anyOrNone, removed, instead } = action;
  const sentences = [`Action ${code(name)}, checked by ${daemonsOf(action)}.`];
  if (anyOrNone === true) {
    sentences.push(`${code(propertyOf(object))} must be \`AclEntity.ANY\` or \`AclEntity.NONE\`.`);
  }
  if (removed !== undefined) {
    sentences.push(`Removed in Mesos ${removed}; use ${code(propertyOf(instead))}.`);
  }
  return [meaning, sentences.join(" "), "@default - `permissive` decides"];
}

/** The daemons that check an action, each with its first version. */
function daemonsOf(action) {
  const daemons = ["master", "agent"].filter((daemon) => action[daemon] !== undefined);
  return daemons.map((daemon) => `${daemon}s${sinceWords(action[daemon])}`).join(" and ");
}

function sinceWords(version) {
  return version.startsWith("0.") || version === "1.0.0" ? "" : ` since Mesos ${version}`;
}

/** Must match the conversion in acl-catalogue.ts. */
function propertyOf(name) {
  return name.replace(/^get_/, "to_get_").replace(/_(.)/g, (_, letter) => letter.toUpperCase());
}

function byName(one, other) {
  return propertyOf(one.name) < propertyOf(other.name) ? -1 : 1;
}

module.exports = { aclFiles };
