"use strict";
// Writes the interfaces of Marathon applications and Metronome jobs from their catalogue.json.
const applications = require("../../lib/marathon/applications/catalogue.json");
const jobs = require("../../lib/metronome/jobs/catalogue.json");
const { comment, importOf, rangeWords, sentence, withHeader } = require("./generated-text");

const TYPES = {
  bool: "boolean",
  int: "number",
  double: "number",
  duration: "Duration",
  bytes: "Size",
  list: "string[]",
  map: "Record<string, string>",
  string: "string",
};

/** The interfaces of each generated file, keyed by the path of the JSON object that they describe. */
const FILES = [
  {
    program: "Marathon",
    path: "marathon/applications/application-fields.ts",
    catalogue: applications,
    interfaces: {
      "": [
        "ApplicationFields",
        "Fields of an application that need no code. `MarathonApplicationOptions` has them as properties.",
        "@internal",
      ],
      check: ["CheckFields", "Fields of `MarathonCheck` that need no code.", "@internal"],
      "container.docker": ["MarathonDocker", "The Docker image of a container."],
      "container.linuxInfo": ["MarathonLinuxInfo", "Linux settings of a container that Mesos runs."],
      "container.portMappings[]": [
        "MarathonPortMapping",
        "A port of an application in a bridge or a named network, and the port of the machine that leads to it.",
      ],
      "container.volumes[]": ["VolumeFields", "Fields of `MarathonVolume` that need no code.", "@internal"],
      "container.volumes[].external": [
        "MarathonExternalVolume",
        "A volume of an external provider, attached through the Docker volume driver interface. Marathon needs the feature `external_volumes`.",
      ],
      "container.volumes[].persistent": [
        "MarathonPersistentVolume",
        "A volume that Mesos reserves on one agent. The instance always restarts on this agent.",
      ],
      executorResources: ["MarathonExecutorResources", "Resources that the executor of an instance gets in addition."],
      "fetch[]": ["MarathonFetch", "A file that Mesos downloads into the sandbox before an instance starts."],
      "healthChecks[]": [
        "MarathonHealthCheck",
        "A health check. Marathon kills and replaces instances that fail it too often.",
        "@see https://mesosphere.github.io/marathon/docs/health-checks.html",
      ],
      "portDefinitions[]": ["MarathonPortDefinition", "A port of an application in the network of the machine."],
      "readinessChecks[]": [
        "MarathonReadinessCheck",
        "A check whether a new instance is ready. A deployment does not replace the next instance before that.",
      ],
    },
  },
  {
    program: "Metronome",
    path: "metronome/jobs/job-fields.ts",
    catalogue: jobs,
    interfaces: {
      "": ["JobFields", "Fields of a job that need no code. `MetronomeJobOptions` has them as properties.", "@internal"],
      "run.artifacts[]": ["MetronomeArtifact", "A file that Mesos downloads into the sandbox before a run starts."],
      "run.docker": ["MetronomeDocker", "An image that the Docker engine runs."],
      "run.ucr": ["MetronomeUcr", "An image that Mesos runs (universal container runtime)."],
      "run.volumes[]": ["MetronomeVolume", "A volume of a job: either `hostPath` or `secret`."],
    },
  },
];

/** @returns {Record<string, string>} the text of every generated file, by its path below lib */
function definitionFiles() {
  return Object.fromEntries(FILES.map((file) => [file.path, textOf(file)]));
}

function textOf({ program, catalogue, interfaces }) {
  const rows = catalogue.filter(({ property }) => property !== undefined);
  const types = new Set(rows.map(({ type }) => TYPES[type] ?? type.replace("[]", "")));
  const core = ["Duration", "Size"].filter((type) => types.has(type));
  const own = [...types].filter((type) => type.startsWith(program)).sort();
  const blocks = Object.entries(interfaces).map(([place, [name, ...doc]]) => {
    const members = rows.filter(({ field }) => placeOf(field, interfaces) === place).map((row) => memberOf(program, row));
    return `${comment("", doc)}export interface ${name} {\n${members
      .sort()
      .map(([, text]) => text)
      .join("\n")}}\n`;
  });
  return withHeader("", [`${importOf(core, "../../core")}\n${importOf(own, "./field-types")}\n`, ...blocks].join("\n"));
}

/** The path of the innermost object that contains the field and has an interface. */
function placeOf(field, interfaces) {
  return Object.keys(interfaces)
    .filter((place) => place === "" || field.startsWith(`${place}.`))
    .sort((a, b) => b.length - a.length)[0];
}

function memberOf(program, row) {
  const { property, type, required, meaning, versions } = row;
  const since = versions === undefined ? [] : [sentence(rangeWords(program, versions))];
  const paragraphs = [meaning, [...limits(row), ...since].join(" "), required ? "" : `@default - ${defaultOf(row)}`];
  const doc = comment(
    "  ",
    paragraphs.filter((paragraph) => paragraph !== ""),
  );
  return [property, `${doc}  readonly ${property}${required ? "" : "?"}: ${TYPES[type] ?? type};\n`];
}

/** The unit and the range of a value. */
function limits({ type, unit = "MiB", constraint: { min = 0, max } = {} }) {
  const range = max === undefined ? (min === 0 ? "" : `at least ${min}`) : `from ${min} to ${max}`;
  const units = { duration: "whole seconds", bytes: `whole ${unit}` }[type];
  const words = [units, range].filter(Boolean).join(", ");
  return words === "" ? [] : [sentence(words)];
}

function defaultOf({ type, unset, written, default: value = written }) {
  if (unset !== undefined) {
    return unset;
  }
  if (value === undefined || (typeof value === "object" && Object.keys(value).length === 0)) {
    return "none";
  }
  const unit = { duration: value === 1 ? " second" : " seconds", bytes: " MiB" }[type] ?? "";
  return `${[value].flat().join(", ")}${unit}`;
}

module.exports = { definitionFiles };
