/** The fixes for missing and mistyped properties. */
import { Construct } from "constructs";
import { isPlainObject } from "../core/plain-object";
import { classNoun, exported, INTERFACES, PropertyTypes } from "./property-types";

/** Strings by the ending of `Interface.property`. The first match counts. A property without a match gets no example. */
const STRINGS: ReadonlyArray<readonly [RegExp, string]> = [
  [/cidr(Block)?s?$/i, "10.20.0.0/16"],
  [/\.(address|addresses|privateIp)$/, "10.20.0.10"],
  [/\.availabilityZones?$/, "eu-west-1a"],
  [/Alias\.domainName$/, "www.example.com"],
  [/Https\.domainName$/, "apps.example.com"],
  [/\.domainName$/, "mesos.example.internal"],
  [/\.hostname$/, "master-1"],
  [/\.vpcId$/, "vpc-0123456789abcdef0"],
  [/subnetIds?$/i, "subnet-0123456789abcdef0"],
  [/\.securityGroupIds?$/, "sg-0123456789abcdef0"],
  [/zoneId$/i, "Z0123456789ABCDEFGHIJ"],
  [/\.instanceTypes?$/, "m6i.large"],
  [/\.(alarm|ok)Actions$/, "arn:aws:sns:eu-west-1:123456789012:on-call"],
  [/^MesosClusterProps\.name$/, "prod"],
  [/^ClosedClusterOptions\.parameters$/, "/production/mesos"],
  [/(Application|Group)(Props|Options)?\.id$/, "/shop"],
  [/Job(Props|Options)\.id$/, "report"],
  [/\.(image|dockerImage)$/, "debian:12"],
  [/\.cmd$/, "./start --verbose"],
  [/\.healthCheckPath$/, "/health"],
  [/\.cron$/, "0 3 * * *"],
  [/\.timeZone$/i, "Europe/Berlin"],
  [/\.label$/, "java"],
];

const BY_TYPE: Readonly<Record<string, string>> = {
  boolean: "true or false",
  Duration: "Duration.seconds(30), for example",
  any: "any value",
  IConnectable: "a construct with `connections`, such as a MesosAgentPool, or Connections.fromSecurityGroupId()",
  IMetronomeJob:
    'a job. To reach an application, open the port of its route, as in traefik.connections.allowFrom(agents, Port.tcp(5432), "jobs to the database")',
  INodes: "a NodeGroup, a NodePool, ExistingHosts, or the `nodes` of a component",
  MachineAccess: "MachineAccess.ssh(), for example",
  MesosResources: 'MesosResources.parse("cpus:2;mem:2048"), for example',
  OperatingSystem: "OperatingSystem.UBUNTU_24_04, for example",
  Secret: 'Secret.fromParameter("/mesos/secret"), for example',
  TerraformProvider: "an AwsProvider",
  Size: "Size.mebibytes(512), for example",
};

const MAX_LISTED = 8;

/**
 * Returns the fix for a property.
 *
 * @param property such as `ClusterNetworkProps.cidrBlock`
 * @param given the value of the wrong type, if there is one
 */
export function howToSet(property: string, type: string, given?: unknown): string {
  const members = INTERFACES[type];
  if (isPlainObject(members)) {
    return howToSetObject(type, members as PropertyTypes, given);
  }
  if (type.endsWith("[]")) {
    const items = samples(property, type.slice(0, -"[]".length));
    return `use a list, such as [${items.join("] or [") || "value"}]`;
  }
  if (type.startsWith("{")) {
    const entry = type.slice(1, -1);
    return `use an object, such as { name: ${samples(property, entry)[0] ?? (entry === "string" ? '"value"' : "value")} }`;
  }
  if (type === "string") {
    const [sample] = samples(property, type);
    const advice = sample === undefined ? "use text in quotes" : `use text in quotes, such as ${sample}`;
    return property.endsWith(".mode") ? 'use octal digits in quotes, such as "0640"' : advice;
  }
  if (type === "number") {
    const isQuotedNumber = typeof given === "string" && /^\d+(\.\d+)?$/.test(given);
    return `use a number without quotes, such as ${isQuotedNumber ? Number(given) : samples(property, type)[0]}`;
  }
  if (type === "Size" && /Volume|MountDisk/.test(property)) {
    return "use Size.gibibytes(50), for example";
  }
  return `use ${BY_TYPE[type] ?? (factories(type).join(" or ") || classNoun(type))}`;
}

function howToSetObject(type: string, members: PropertyTypes, given: unknown): string {
  if (type === "BackupProps" && given === false) {
    return "remove it, and turn off an inherited backup with ignoreDefaults: [DefaultSetting.BACKUP]";
  }
  const sample = sampleObject(type, members);
  if (sample !== "{}") {
    return `use an object, such as ${sample}`;
  }
  // The first properties in the alphabet are rarely the ones that a user wants.
  const names = Object.keys(members).map((name) => name.replace("?", ""));
  return `use {} for the defaults, or an object with ${names.length <= MAX_LISTED ? `any of ${names.join(", ")}` : `properties of ${type}`}`;
}

/** An object with the required properties of an interface. */
function sampleObject(type: string, members: PropertyTypes): string {
  const required = Object.entries(members)
    .filter(([name]) => !name.endsWith("?"))
    .map(([name, memberType]) => `${name}: ${samples(`${type}.${name}`, memberType)[0] ?? "..."}`);
  return required.length === 0 ? "{}" : `{ ${required.join(", ")} }`;
}

/** Values of a type, as code. */
function samples(property: string, type: string): string[] {
  const members = INTERFACES[type];
  if (isPlainObject(members)) {
    return [sampleObject(type, members as PropertyTypes).replace(/^\{\}$/, "{ ... }")];
  }
  if (type === "string") {
    const sample = STRINGS.find(([pattern]) => pattern.test(property))?.[1];
    return sample === undefined ? [] : [JSON.stringify(sample)];
  }
  if (type === "number") {
    return [/ports?$/i.test(property) ? "8080" : "3"];
  }
  return factories(type);
}

/** The first static methods that result in values of a type. */
function factories(type: string): string[] {
  // Users create constructs with `new`.
  const owner = (exported[type]?.prototype instanceof Construct ? {} : (exported[type] ?? {})) as Record<string, unknown>;
  const names = Object.getOwnPropertyNames(owner).filter((name) => !/^(_|(length|name|prototype)$)/.test(name));
  return names.slice(0, 3).map((name) => `${type}.${name}${typeof owner[name] === "function" ? "()" : ""}`);
}
