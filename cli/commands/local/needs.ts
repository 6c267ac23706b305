import type { NodesManifest } from "../../../lib/contracts/manifests/nodes";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import type { Architecture } from "../../../lib/machine/placeholders";
import { groupsOf } from "../../collections";
import { Failure } from "../../failure";
import { parameterNames, secretsOf } from "../../secrets/generated";
import { buildsOf, manifestsOf } from "../../stacks/manifests";
import { resourcesOf } from "../../stacks/resources";
import { literal, Stack } from "../../stacks/stacks";
import { checkArchitecture } from "./architecture";
import { DEBIAN } from "./images";
import { patternOf } from "./machine-pattern";
import { Block, Configuration } from "./redirect";
import { Route, routesOf, Site, sitesOf, softwareHostsOf, teamSitesOf } from "./sites";
import { Software } from "./software";
import { StandIns, standInsOf } from "./stand-ins";

const BASE_IMAGES = new Map([
  [OperatingSystem.UBUNTU_24_04, "ubuntu:24.04"],
  [OperatingSystem.UBUNTU_22_04, "ubuntu:22.04"],
  [OperatingSystem.DEBIAN_12, DEBIAN],
]);

/** Java and libraries start no service, so an image can have them before the first boot. */
export const PREINSTALLED = /^(lib|default-jre|openjdk-|python3-)[\w.+-]*$/;

export interface System {
  readonly image: string;
  readonly packages: readonly string[];
}

/** What the emulator must know about the stacks, beyond what Terraform creates in it. */
export interface Needs extends Software {
  readonly systems: readonly System[];
  /** The instances to boot. `pattern` matches the tag `Name`, or the name of their Auto Scaling group. */
  readonly machines: ReadonlyArray<Record<"pattern" | "image" | "login", string>>;
  readonly routes: readonly Route[];
  /** The names of the cluster that belong to no application. */
  readonly sites: readonly Site[];
  /** The servers of downloads and images. No wildcard in `sites` covers them. */
  readonly softwareHosts: readonly string[];
  readonly standIns: StandIns;
  readonly secrets: {
    /** The parameters that the deployment creates. */
    readonly created: readonly unknown[];
    /** The secrets that Terraform reads. */
    readonly lookedUp: readonly unknown[];
    /** The fields of each secret that is a JSON object. */
    readonly fields: Readonly<Record<string, readonly string[]>>;
  };
}

/** @param image the value of `--image` */
export function needsOf(stacks: readonly Stack[], software: Software, architecture: Architecture, image?: string): Needs {
  const [build] = stacks.flatMap(buildsOf);
  if (build !== undefined) {
    throw new Failure(
      `${build.path} is an ArchiveBuilder, whose build cannot run locally`,
      "use the URL and the checksum of a finished archive",
    );
  }
  const all = stacks.flatMap(manifestsOf).map((manifest) => ({ manifest, ...systemOf(manifest) }));
  checkArchitecture(all, architecture);
  const machines = all.map(({ manifest, system, baseImage }) => {
    const login = literal(manifest.operations.access?.ssh?.user) ?? system._facts.imageUser;
    const packages = manifest.software.distributionPackages.filter((name) => PREINSTALLED.test(name));
    return { pattern: patternOf(manifest), image: image ?? baseImage, login, packages };
  });
  const systems = groupsOf(machines, (each) => each.image).map((group) => ({
    image: group[0].image,
    packages: group.flatMap(({ packages }) => packages),
  }));
  const standIns = standInsOf(stacks.map(({ json }) => json as Configuration));
  return {
    ...software,
    systems,
    machines,
    routes: stacks.flatMap((stack) => routesOf(stack, stacks)),
    sites: stacks.flatMap((stack) => [...sitesOf(stack), ...teamSitesOf(stack, stacks)]),
    softwareHosts: softwareHostsOf(stacks, software),
    standIns,
    secrets: secretNamesOf(stacks),
  };
}

function systemOf({ path, kind, operations: { operatingSystem } }: NodesManifest): {
  system: OperatingSystem;
  baseImage: string;
} {
  if (kind === "hosts") {
    throw new Failure(
      `${path} are existing hosts, whose content the stack does not describe`,
      "rehearse with a NodeGroup in their place",
    );
  }
  const found = [...BASE_IMAGES].find(([system]) => String(system) === operatingSystem);
  if (found === undefined) {
    throw new Failure(
      `operatingSystem of ${path} must be one of ${[...BASE_IMAGES.keys()].join(", ")} to boot locally, got ${operatingSystem}`,
      "rehearse on one of these",
    );
  }
  return { system: found[0], baseImage: found[1] };
}

/** A secret and its field, in JSON at any depth of quoting. */
const SECRET_FIELD = /(arn:[\w-]+:secretsmanager:[^"\\]+)\\*", ?\\*"(?:field|jsonField)\\*": ?\\*"([^"\\]+)/g;

function secretNamesOf(stacks: readonly Stack[]): Needs["secrets"] {
  const fields = groupsOf([...JSON.stringify(stacks).matchAll(SECRET_FIELD)], ([, arn]) => arn);
  const lookups = (type: string) => stacks.flatMap(({ json }) => Object.values(json.data?.[type] ?? {}) as Block[]);
  return {
    created: stacks.flatMap((stack) => [
      ...parameterNames(secretsOf(stack.json)),
      ...resourcesOf(stack, "aws_ssm_parameter").map(({ name }) => name),
    ]),
    lookedUp: [...lookups("aws_ssm_parameter"), ...lookups("aws_secretsmanager_secret_version")].map(
      (each) => each.name ?? each.secret_id,
    ),
    fields: Object.fromEntries(fields.map((group) => [group[0][1], [...new Set(group.map(([, , field]) => field))]])),
  };
}
