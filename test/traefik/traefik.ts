import { MachineFragment, SecretFile } from "../../lib/machine/machine-fragment";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { traefikRole } from "../../lib/traefik/daemon/traefik-role";
import { resolveTraefik, TraefikModel, TraefikContext } from "../../lib/traefik/traefik-model";
import { TraefikDiscoveryProps } from "../../lib/traefik/traefik-props";
import { MACHINE } from "../support/stacks/one-machine";

export const SHA256 = "0123456789abcdef".repeat(4);

const AROUND: TraefikContext = {
  architecture: "amd64",
  domainName: "mesos.example.internal",
  endpoints: ["http://m-1.mesos.example.internal:8080", "http://m-2.mesos.example.internal:8080"],
};

/** The flags without which Traefik refuses a template, or a version before 1.7. */
export function trustingClients({ https }: Partial<TraefikDiscoveryProps> = {}): Record<string, string> {
  const entryPoints = https === undefined ? ["http"] : ["http", "https"];
  return Object.fromEntries(entryPoints.map((name) => [`entryPoints.${name}.forwardedHeaders.insecure`, "true"]));
}

/** The model of a version, with any checksum. Without `extraFlags`, it has `trustingClients()` if it needs them. */
export function traefik(
  version: string,
  settings: Partial<TraefikDiscoveryProps> = {},
  around: Partial<TraefikContext> = {},
): TraefikModel {
  const binary = { version, sha256: SHA256 };
  const needsTrust = /^1\.[0-6]\./.test(version) || (version.startsWith("1.") && settings.template !== undefined);
  const extraFlags = needsTrust ? trustingClients(settings) : undefined;
  return resolveTraefik("Stack/Traefik", { ...AROUND, ...around }, { domain: "marathon", binary, extraFlags, ...settings });
}

export function fragment(model: TraefikModel, os = OperatingSystem.UBUNTU_24_04): MachineFragment {
  return traefikRole("Stack/Traefik", os, model).configure(MACHINE);
}

/** A file with its plain-text secrets, escaped as on a machine. */
export function filled({ content }: SecretFile): string {
  return content
    .map((piece) => {
      if (typeof piece === "string") {
        return piece;
      }
      if ("base64" in piece) {
        throw new Error("Traefik's files have no base64");
      }
      const text = piece.secret.kind === "plainText" ? piece.secret.text : "?";
      return piece.escape === "json" ? JSON.stringify(text).slice(1, -1) : text;
    })
    .join("");
}

/** Text of traefik.toml, with or without secrets. */
export function tomlOf(model: TraefikModel): string {
  const { files = [], secretFiles = [] } = fragment(model);
  const path = "/etc/traefik/traefik.toml";
  const secret = secretFiles.find((file) => file.path === path);
  return secret === undefined ? (files.find((file) => file.path === path)?.content as string) : filled(secret);
}
