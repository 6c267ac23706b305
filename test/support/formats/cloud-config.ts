import { parse } from "yaml";
import { renderCloudConfig } from "../../../lib/cloud-init/render";
import { MachineConfig } from "../../../lib/machine/merge";

export interface ReadConfig {
  readonly [key: string]: unknown;
  readonly bootcmd?: string[][];
  readonly write_files?: Array<{ path: string; content: string; permissions?: string; encoding?: string }>;
  readonly packages?: Array<string | [string, string]>;
  readonly runcmd: string[];
  readonly users?: Array<string | Record<string, unknown>>;
}

/** Renders a machine's cloud-config and parses it back. */
export function rendered(machine: MachineConfig): ReadConfig {
  return parse(renderCloudConfig(machine), { version: "1.1" }) as ReadConfig;
}

/** The script that cloud-init builds from `runcmd`, with one command per line. */
export function runcmdScript(machine: MachineConfig): string {
  return ["#!/bin/sh", ...rendered(machine).runcmd, ""].join("\n");
}
