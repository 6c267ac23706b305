import { posix } from "node:path";
import { gzipSync } from "node:zlib";
import { program } from "../bundler/program";
import { setUpSystem } from "../cloud-init/outbound";
import { Duration } from "../core/duration";
import { ConfigurationError } from "../core/errors";
import { Size } from "../core/size";
import { shellQuote } from "../machine/files/formats";
import { OperatingSystem } from "../machine/operating-system";
import { exportProxy, javaVariables, OutboundSettings } from "../machine/outbound";
import { centosRepositories } from "../machine/software/repository-files";
import { s3CopyFile } from "../machine/software/s3-downloads";
import { NetworkContext } from "../network/network-context";
import { machineSpec, MachineSpec } from "../nodes/aws/machine-spec";
import { insideNetwork } from "../nodes/defaults/outbound-settings";
import { checkValue } from "../settings/check-value";
import { literal, seconds, text } from "../settings/value-types";
import { ArchiveBuilderProps } from "./archive-builder-props";

/** Checked properties of a build, including defaults. */
export interface Build {
  readonly commands: string;
  /** Absolute path. */
  readonly folder: string;
  readonly spec: MachineSpec;
  readonly outbound?: OutboundSettings;
  readonly timeoutSeconds: number;
  readonly lifetimeMinutes: number;
}

/** Time for the boot, packing, and the upload. */
const EXTRA_MINUTES = 15;

/** In base64, they must fit into the 16 KiB of user data together with the programs. */
const MAX_COMPRESSED_BYTES = 7000;

const FOLDER = literal(
  text(/^(?!.*\.\.)\/?\.?\w[\w.+/-]*$/, "the path of a directory, of letters, digits, and _.+-/", "/opt/example"),
);
const BUCKET = text(/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/, "the name of an S3 bucket", "example-builds");

export function resolveBuild(path: string, props: Omit<ArchiveBuilderProps, "network">, network?: NetworkContext): Build {
  const {
    folder,
    bucketName,
    timeout = Duration.hours(2),
    instanceType = "m5.xlarge",
    rootVolumeSize = Size.gibibytes(50),
  } = props;
  checkValue(path, { folder }, FOLDER);
  checkValue(path, { bucketName }, BUCKET);
  checkValue(path, { timeout }, seconds(1));
  const spec = machineSpec(path, { ...props, instanceType, rootVolumeSize });
  const outbound = network === undefined ? spec.outbound : insideNetwork(spec.outbound, network);
  const setup = outboundCommands(spec.operatingSystem, outbound).join("\n");
  return {
    commands: script(path, props.commands, setup.length),
    folder: posix.resolve("/build", folder),
    spec,
    outbound,
    timeoutSeconds: timeout.toSeconds(),
    lifetimeMinutes: Math.ceil(timeout.toSeconds() / 60) + EXTRA_MINUTES,
  };
}

/** @param setupBytes user data that the proxy and the CAs take */
function script(path: string, commands: readonly string[], setupBytes: number): string {
  const lines = `${commands.join("\n")}\n`;
  if (lines.trim() === "") {
    throw new ConfigurationError(path, { what: "commands must not be empty", fix: "add the commands that fill the folder" });
  }
  const bytes = gzipSync(lines).length;
  const limit = Math.max(0, MAX_COMPRESSED_BYTES - Math.ceil((setupBytes * 3) / 4));
  if (bytes > limit) {
    throw new ConfigurationError(path, {
      what: `commands must have at most ${limit} bytes after compression`,
      got: bytes,
      fix: `download long scripts and sources in a command${setupBytes === 0 ? "" : ", or set fewer caCertificates, which share the space"}`,
    });
  }
  return lines;
}

/** The user's commands inherit the variables. */
function outboundCommands(os: OperatingSystem, outbound: OutboundSettings | undefined): string[] {
  if (outbound === undefined) {
    return [];
  }
  const java = javaVariables(outbound).map(([name, value]) => `export ${name}=${shellQuote(value)}`);
  return [...setUpSystem(os, outbound), ...exportProxy(outbound), ...java];
}

const PROGRAM = program("installed/software/build-instance.sh");

/**
 * The instance's user data.
 *
 * @param encodedCommands the commands after gzip and base64. Terraform encodes them, because they can contain references
 */
export function buildUserData(build: Build, url: string, encodedCommands: string): string {
  const { operatingSystem } = build.spec;
  const { path, mode, content } = s3CopyFile(operatingSystem);
  const [interpreter, ...lines] = content.split("\n");
  return [
    "#!/bin/sh",
    `COMMANDS=${shellQuote(encodedCommands)}`,
    `FOLDER=${shellQuote(build.folder)}`,
    `URL=${shellQuote(url)}`,
    `TIMEOUT_SECONDS=${build.timeoutSeconds}`,
    `LIFETIME_MINUTES=${build.lifetimeMinutes}`,
    `echo ${shellQuote(interpreter)} > ${path}`,
    // As text, the program would leave too little room for the commands.
    `echo ${gzipSync(lines.join("\n")).toString("base64")} | base64 -d | gunzip >> ${path}`,
    `chmod ${mode} ${path}`,
    ...outboundCommands(operatingSystem, build.outbound),
    ...centosRepositories(operatingSystem).map((command) => command.map(shellQuote).join(" ")),
    PROGRAM,
  ].join("\n");
}
