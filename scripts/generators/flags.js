"use strict";
// Writes the typed structs of flags, options and ACLs from the catalogue.json beside them: npm run generate
const { writeFileSync } = require("node:fs");
const { join } = require("node:path");
const jenkins = require("../../lib/jenkins/catalogue.json");
const marathon = require("../../lib/marathon/options/catalogue.json");
const mesos = require("../../lib/mesos/flags/catalogue.json");
const isolators = require("../../lib/mesos/flags/isolators.json");
const metronome = require("../../lib/metronome/options/catalogue.json");
const traefik = require("../../lib/traefik/catalogue.json");
const zooKeeper = require("../../lib/zookeeper/catalogue.json");
const { aclFiles } = require("./acls");
const { definitionFiles } = require("./definitions");
const { teamFiles } = require("./team-rules");
const { code, comment, importOf, rangeWords, sentence, withHeader } = require("./generated-text");

const LIB = join(__dirname, "../..", "lib");
const TYPES = {
  bool: "boolean",
  int: "number",
  double: "number",
  duration: "Duration",
  bytes: "Size",
  list: "string[]",
  path: "string",
  string: "string",
  json: "Record<string, any>",
};

const MESOS = { name: "Mesos", noun: "flag", catalogue: mesos, enums: "mesos/flags/flag-enums.ts", origin: mesosOrigin };
const MARATHON = {
  name: "Marathon",
  noun: "option",
  catalogue: marathon,
  enums: "marathon/options/option-enums.ts",
  origin: marathonOrigin,
};
const METRONOME = {
  name: "Metronome",
  noun: "option",
  catalogue: metronome,
  enums: "metronome/options/option-enums.ts",
  origin: metronomeOrigin,
};

const ZOOKEEPER = {
  name: "ZooKeeper",
  noun: "setting",
  catalogue: zooKeeper,
  writesDefaults: true,
  origin: ({ name }) => `Written as ${code(name)} to \`zoo.cfg\`.`,
};

const TRAEFIK = {
  name: "Traefik",
  noun: "option",
  catalogue: traefik,
  writesDefaults: true,
  origin: ({ name, since }) =>
    `Written as ${code(name)} to \`traefik.toml\`.${since === undefined ? "" : ` Requires Traefik ${since} or later.`}`,
};

const JENKINS = {
  name: "Jenkins",
  noun: "option",
  catalogue: jenkins,
  writesDefaults: true,
  origin: ({ versions: range }) => (range === undefined ? "" : sentence(rangeWords("plugin", range))),
};

const STRUCTS = [
  {
    program: MESOS,
    file: "mesos/flags/master-flags.ts",
    name: "MesosMasterFlags",
    has: ({ scope }) => scope === "master" || scope === "both",
    doc: "Flags of the Mesos masters, with Mesos' own names. The library sets `zk`, `quorum`, `ip`, `work_dir`, and other flags itself, so they are not in the list. All versions since 1.0.0 have a flag unless its description names a version.",
  },
  {
    program: MESOS,
    file: "mesos/flags/agent-flags.ts",
    name: "MesosAgentFlags",
    has: ({ scope }) => scope === "agent" || scope === "both",
    doc: "Flags of the Mesos agents, with Mesos' own names. The library sets `master`, `ip`, `work_dir`, and other flags itself, so they are not in the list. All versions since 1.0.0 have a flag unless its description names a version.",
  },
  {
    program: MESOS,
    file: "mesos/flags/libprocess-flags.ts",
    name: "LibprocessFlags",
    has: ({ scope }) => scope === "libprocess",
    doc: "Environment variables of Mesos daemons, for their network library libprocess and for their logs. They include the settings for TLS. All versions since 1.0.0 have a variable unless its description names a version.",
  },
  {
    program: MARATHON,
    file: "marathon/options/marathon-options.ts",
    name: "MarathonOptions",
    has: () => true,
    doc: "Options of Marathon, with Marathon's own names. The library sets `zk`, `master`, `hostname`, `http_port`, and other options itself, so they are not in the list. All versions since 1.3.0 have an option unless its description names a version.",
  },
  {
    program: METRONOME,
    file: "metronome/options/metronome-options.ts",
    name: "MetronomeOptions",
    has: () => true,
    doc: "Options of Metronome, with the names of its variables without `METRONOME_`. The library sets the URLs of ZooKeeper and the masters and other options itself, so they are not in the list. All versions since 0.1.9 have an option unless its description names a version.",
  },
  {
    program: ZOOKEEPER,
    file: "zookeeper/server-settings.ts",
    name: "ServerSettings",
    has: () => true,
    doc: "ZooKeeper server settings, which `ZooKeeperEnsembleProps` inherits.",
    isInternal: true,
  },
  {
    program: TRAEFIK,
    file: "traefik/configuration/plain-options.ts",
    name: "PlainOptions",
    has: () => true,
    doc: "Options that Traefik reads in its section `[marathon]`, which `TraefikMarathonOptions` inherits.",
    isInternal: true,
  },
  {
    program: JENKINS,
    file: "jenkins/agents/template-options.ts",
    name: "TemplateOptions",
    has: () => true,
    doc: "Options of Jenkins agents, which `JenkinsAgentTemplate` inherits.",
    isInternal: true,
  },
];

/** @returns {Record<string, string>} the text of every generated file, by its path below lib */
function generate() {
  const enums = [MESOS, MARATHON, METRONOME].map((program) => [program.enums, enumFile(program)]);
  const structs = STRUCTS.map((struct) => [struct.file, structFile(struct)]);
  return { ...Object.fromEntries([...structs, ...enums]), ...aclFiles(), ...definitionFiles(), ...teamFiles() };
}

function structFile({ program, file, name, has, doc, isInternal = false }) {
  const flags = program.catalogue.filter((flag) => flag.property !== undefined && has(flag));
  flags.sort((a, b) => (a.property < b.property ? -1 : 1));
  const core = ["Duration", "Size"].filter((type) => flags.some((flag) => TYPES[flag.type] === type));
  const enums = [...new Set(flags.flatMap((flag) => flag.enum ?? []))].sort();
  const json = flags.some((flag) => flag.type === "json") ? "/* eslint-disable @typescript-eslint/no-explicit-any */\n" : "";
  const imports = [
    ...(core.length === 0 ? [] : [`import { ${core.join(", ")} } from "${"../".repeat(file.split("/").length - 1)}core";`]),
    ...(enums.length === 0 ? [] : [importOf(enums, `./${program.enums.replace(/^.*\/|\.ts$/g, "")}`)]),
  ];
  const members = flags.map(
    (flag) => `${comment("  ", docOf(program, flag))}  readonly ${flag.property}?: ${flag.enum ?? TYPES[flag.type]};\n`,
  );
  const body = `${imports.join("\n")}\n\n${comment("", isInternal ? [doc, "@internal"] : [doc])}export interface ${name} {\n${members.join("\n")}}\n`;
  return withHeader(json, body);
}

function enumFile({ name: program, noun, catalogue }) {
  const flags = new Map(catalogue.filter((flag) => flag.enum !== undefined).map((flag) => [flag.enum, flag]));
  const enums = [...flags.keys()].sort().map((name) => {
    const users = catalogue.filter((flag) => flag.enum === name).map((flag) => `\`${flag.property}\``);
    const members = Object.entries(flags.get(name).values).map(([value, meaning]) => {
      const limits = limitsOf(program, flags.get(name), value);
      return `${comment("  ", [meaning, ...limits])}  ${value.toUpperCase()} = ${JSON.stringify(value)},\n`;
    });
    return `${comment("", [`Values of the ${program} ${noun} ${users.join(" and ")}.`])}export enum ${name} {\n${members.join("")}}\n`;
  });
  return withHeader("", enums.join("\n"));
}

/** Says which versions support a value. */
function limitsOf(program, { valuesSince = {}, valuesIn = {} }, value) {
  if (valuesIn[value] !== undefined) {
    return [sentence(rangeWords(program, valuesIn[value]))];
  }
  return valuesSince[value] === undefined ? [] : [`${program} ${valuesSince[value]} and later.`];
}

function docOf(program, flag) {
  return [
    flag.meaning,
    [...allowed(program, flag), ...needs(flag)].join(" "),
    program.origin(flag),
    `@default - ${flag.chosen ?? `${program.writesDefaults ? "" : `${program.name} decides: `}${defaultOf(program, flag)}`}`,
    ...(flag.deprecated === undefined ? [] : [`@deprecated ${flag.deprecated}`]),
  ].filter((paragraph) => paragraph !== "");
}

function allowed(program, flag) {
  const { constraint = {}, items, builtIns, type, valuesSince = {} } = flag;
  const sentences = [];
  if (["ms", "secs", "hrs"].includes(flag.unit)) {
    sentences.push(`In whole ${UNITS[flag.unit]}s.`);
  }
  if (["int", "double", "duration", "bytes"].includes(type)) {
    const kind = { int: "A whole number", double: "A number", duration: "A duration", bytes: "A size" }[type];
    sentences.push(range(flag) === "" ? "" : `${kind}${range(flag)}.`);
  }
  if (type === "path") {
    sentences.push(constraint.relative ? "" : "An absolute path.");
  }
  if (constraint.form !== undefined && builtIns === undefined) {
    sentences.push(`${type === "list" ? "Items: " : "Allowed: "}${constraint.form}.`);
  }
  if (constraint.maxLength !== undefined) {
    sentences.push(`At most ${constraint.maxLength} characters.`);
  }
  if (items !== undefined) {
    const known = items.map(
      (item) => code(item) + (flag.valuesIn?.[item] === undefined ? "" : ` (${rangeWords(program.name, flag.valuesIn[item])})`),
    );
    sentences.push(`Items: ${known.join(", ")}${flag.ignoreCase ? ", in any case" : ""}.`);
  }
  if (flag.name === "isolation") {
    sentences.push(`Built in: ${isolators.map(isolatorDoc).join(", ")}.`);
  }
  if (builtIns?.length === 0) {
    sentences.push("Load the modules with the property `modules` or the flag `modulesDir`.");
  } else if (builtIns !== undefined) {
    const known = builtIns.map(
      (name) => code(name) + (valuesSince[name] === undefined ? "" : ` (Mesos ${valuesSince[name]} and later)`),
    );
    sentences.push(`Allowed: ${known.join(", ")}, or a module from the property \`modules\` or the flag \`modulesDir\`.`);
  }
  return sentences.filter((sentence) => sentence !== "");
}

function range({ type, constraint = {} }) {
  const { min, max, above } = constraint;
  if (above !== undefined) {
    return " of more than 0";
  }
  if (min !== undefined && max !== undefined) {
    return ` from ${words(min)} to ${words(max)}`;
  }
  const lower = min ?? (type === "int" || type === "double" ? 0 : undefined);
  return [lower === undefined ? "" : ` of at least ${words(lower)}`, max === undefined ? "" : ` of at most ${words(max)}`].join(
    "",
  );
}

function isolatorDoc({ name, since, buildOption }) {
  const limits = [since && `Mesos ${since} and later`, buildOption && `requires ${buildOption}`].filter(Boolean);
  return code(name) + (limits.length === 0 ? "" : ` (${limits.join(", ")})`);
}

function needs({ needs: others = [], excludes, lessThan, atMost, isolators: names, containerizer, buildOption }) {
  const required = [
    ...others.map(code),
    ...(names === undefined ? [] : [`the isolator ${names.map(code).join(" or ")}`]),
    ...(containerizer === undefined ? [] : [`the containerizer ${code(containerizer)}`]),
  ];
  return [
    required.length > 0 && `Requires ${required.join(" and ")}.`,
    excludes && `Cannot be combined with ${code(excludes)}.`,
    lessThan && `Must be less than ${code(lessThan)}.`,
    atMost && `Must be at most ${code(atMost)}.`,
    buildOption &&
      buildOption !== "USE_SSL_SOCKET" &&
      `Requires a build with ${buildOption}, which ${buildOption === "ENABLE_PERFTOOLS" ? "the library does not support" : "only `MesosPackages.archive()` can install"}.`,
  ].filter(Boolean);
}

/** The name and versions of a Mesos flag. */
function mesosOrigin(flag) {
  return `${names(flag)} ${versions(flag)}`.trim();
}

/** The name and versions of a Marathon option. */
function marathonOrigin({ name, bare, versions: range, successor, hidden }) {
  const off = bare === "toggle" ? ` or \`--disable_${name}\`` : "";
  const sentences = [`Option \`--${name}\`${off}.`];
  if (range !== undefined) {
    sentences.push(sentence(rangeWords("Marathon", range)));
  }
  if (successor !== undefined) {
    const others = marathon.find(({ property }) => property === successor).versions;
    sentences.push(
      `${code(successor)} has the same effect${others === undefined ? "" : ` (${rangeWords("Marathon", others)})`}.`,
    );
  }
  return [...sentences, ...(hidden ? ["Marathon's documentation omits it."] : [])].join(" ");
}

/** The name and versions of a Metronome variable. */
function metronomeOrigin({ name, versions: range }) {
  return `Variable ${code(name)}.${range === undefined ? "" : ` ${sentence(rangeWords("Metronome", range))}`}`;
}

function names({ name, scope, formerly }) {
  const [kind, prefix] = scope === "libprocess" ? ["Variable", ""] : ["Flag", "--"];
  const before =
    formerly === undefined || formerly.until === "1.0.0"
      ? ""
      : ` (${code(prefix + formerly.name)} before Mesos ${formerly.until})`;
  return `${kind} ${code(prefix + name)}${before}.`;
}

function versions({ since, removed, distribution, afterRelease }) {
  if (distribution !== undefined) {
    return `Requires clusterd${afterRelease === undefined ? "" : ` after its release ${afterRelease}`}.`;
  }
  if (since === "1.12.0") {
    return "Requires clusterd. Apache never released a version with it.";
  }
  const first = since === undefined || since.startsWith("0.") ? [] : [`since Mesos ${since}`];
  const last = removed === undefined ? [] : [`removed in Mesos ${removed}`];
  const text = [...first, ...last].join(", ");
  return text === "" ? "" : sentence(text);
}

function defaultOf(program, { default: value, unset, defaultBefore, defaultOtherwise }) {
  const before = defaultBefore && `${defaultBefore.default} before ${program.name} ${defaultBefore.version}`;
  return [value === undefined ? unset : words(value), before ?? defaultOtherwise].filter(Boolean).join("; ");
}

const UNITS = { ms: "millisecond", secs: "second", mins: "minute", hrs: "hour", days: "day", weeks: "week", B: "byte" };
const SIZES = { KB: "KiB", MB: "MiB", GB: "GiB" };

/** Spells out a value: `15secs` becomes "15 seconds". */
function words(value) {
  const [, number, unit] = /^([0-9.]+)([A-Za-z]+)$/.exec(String(value)) ?? [];
  if (UNITS[unit] !== undefined) {
    return `${number} ${UNITS[unit]}${number === "1" ? "" : "s"}`;
  }
  return SIZES[unit] === undefined ? [value].flat().join(", ") : `${number} ${SIZES[unit]}`;
}

if (require.main === module) {
  for (const [file, text] of Object.entries(generate())) {
    writeFileSync(join(LIB, file), text);
  }
}

module.exports = { generate };
