import { program, pythonProgram } from "../bundler/program";
import { TOKEN } from "../core/tokens";
import { jsonText } from "../machine/files/reference-escapes";
import { downloadObject, inlineFiles, runObject, StoredFiles, StoredObject } from "../machine/files/stored-files";
import { machineFiles, namesOf } from "../machine/machine-contents";
import { MachineFile } from "../machine/machine-fragment";
import { MachineConfig } from "../machine/merge";
import { exportProxy, systemFiles } from "../machine/outbound";
import { fillPlaceholders, placeholder } from "../machine/placeholders";
import { s3CopyFile } from "../machine/software/s3-downloads";
import { cloudConfigText } from "./cloud-config";
import { setUpSystem } from "./outbound";
import { CLOUD_INIT_UNITS, cloudConfigFile, maskServices, reportFailure, RETRY } from "./render";

/** The loader's own files. They do not belong to the machine's configuration. */
export const LOADER_FOLDER = "/run/mesos-constructs-boot";

export const VALUES_FILE = `${LOADER_FOLDER}/values.json`;

/** Starts the comment that names the started services. */
export const SERVICES_NOTE = "# Services: ";

const BOOT_FROM = program("installed/stored-boot.sh").trimEnd();

/** Shorter scripts are mostly settings. */
const MIN_PROGRAM_LENGTH = 1000;

/** The objects of a machine whose cloud-config does not fit into its user data. */
export interface StoredBoot {
  readonly cloudConfig: StoredObject;
  /** The result of `authoritiesScript()`, if the machine has certificates. */
  readonly authorities?: StoredObject;
}

/** A cloud-config for S3, and the values of its placeholders for the user data. */
export interface Storable {
  readonly text: string;
  readonly values: Readonly<Record<string, string>>;
}

/**
 * Replaces references with placeholders. All machines of a pool can then share the object, and it depends on no other resource, to which
 * Terraform would pass on `create_before_destroy`.
 */
export function storable(cloudConfig: string): Storable {
  const values: Record<string, string> = {};
  const tokens = new Map([...new Set(cloudConfig.match(TOKEN))].map((token, index) => [token, `value:${index}`]));
  fillPlaceholders(cloudConfig, (name) => (values[name] = placeholder(name)));
  tokens.forEach((name, token) => (values[name] = token));
  return { text: cloudConfig.replace(TOKEN, (token) => placeholder(tokens.get(token) as string)), values };
}

/** Commands that make the system trust the machine's certificates. */
export function authoritiesScript({ operatingSystem, outbound }: MachineConfig): string {
  return `${setUpSystem(operatingSystem, { certificates: outbound?.certificates ?? [] }).join("\n")}\n`;
}

/** The files that readers look for in user data, the shortest first: all except programs and certificates. */
export function settingsOf(machine: MachineConfig, stored?: StoredFiles): MachineFile[] {
  const certificates = systemFiles(machine.operatingSystem, { certificates: machine.outbound?.certificates ?? [] });
  const isProgram = ({ path, content }: MachineFile) =>
    (content.startsWith("#!") || /\.(py|groovy)$/.test(path)) && content.length >= MIN_PROGRAM_LENGTH;
  return inlineFiles(machineFiles(machine), stored)
    .filter((file) => !isProgram(file) && !certificates.some(({ path }) => path === file.path))
    .sort((a, b) => a.content.length - b.content.length);
}

/**
 * Renders the user data that downloads the complete cloud-config, verifies it, and boots from it. Nothing is installed or started before,
 * so the object can contain anything.
 *
 * @param settings files that the user data repeats
 */
export function renderLoader(
  machine: MachineConfig,
  { cloudConfig, authorities }: StoredBoot,
  values: Storable["values"],
  settings: readonly MachineFile[],
): string {
  const { hostname, fqdn, operatingSystem } = machine;
  const { python } = operatingSystem._facts;

  const files = [
    ...[...settings].sort((a, b) => (a.path < b.path ? -1 : 1)),
    { path: VALUES_FILE, content: `${jsonText(values)}\n` },
    { path: `${LOADER_FOLDER}/s3-copy`, content: s3CopyFile(operatingSystem).content },
    { path: `${LOADER_FOLDER}/fill-values`, content: pythonProgram("installed.fill_values") },
  ];

  const copy = `${python} $boot/s3-copy`;
  const text = cloudConfigText({
    hostname,
    fqdn,
    manage_etc_hosts: false,
    bootcmd: maskServices(machine),
    write_files: files.map(cloudConfigFile),
    package_update: false,
    packages: [],
    runcmd: [
      "set -eu",
      ...exportProxy(machine.outbound),
      ...reportFailure([CLOUD_INIT_UNITS]),
      RETRY,
      BOOT_FROM,
      `boot=${LOADER_FOLDER}`,
      "chmod 0700 $boot",
      "step='downloading the configuration from S3'",
      "reasons='^s3-copy: |No space left'",
      // A proxy that inspects TLS is trusted only afterwards. The certificates are public, and the checksum proves them.
      ...(authorities === undefined ? [] : runObject(authorities, `${copy} --unverified`, "$boot/authorities")),
      ...downloadObject(cloudConfig, copy, "$boot/cloud-config"),
      "step='reading the configuration from S3'",
      `${python} $boot/fill-values $boot/cloud-config $boot/values.json`,
      "boot_from $boot/cloud-config",
    ],
  });

  const notes = [
    "# The complete cloud-config is in S3. The settings below are copies.",
    `${SERVICES_NOTE}${namesOf(machine.services, "started").join(" ")}`,
  ];
  return text.replace("\n", () => `\n${notes.join("\n")}\n`);
}
