import { posix } from "path";
import { JsonMap, stringify } from "@iarna/toml";
import { GENERATED, systemdArgument, systemdUnit } from "../../machine/files/formats";
import { HealthCheck, httpHealthCheck } from "../../machine/health-check";
import { combineFragments, MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { documentWithSecrets } from "../../machine/secrets/json-secrets";
import { Secret } from "../../machine/secrets/secret";
import { secretFile } from "../../machine/secrets/secret-files";
import { sandbox } from "../../machine/services/sandbox";
import { processFragment } from "../../settings/pass-through";
import { CA_FILE, TEMPLATE_FILE } from "../configuration/marathon-options";
import { version1Configuration } from "../configuration/version-1-configuration";
import { Configuration, privateConfiguration, publicConfiguration } from "../configuration/version-2-configuration";
import { Section } from "../configuration/version-2-options";
import { PublicModel } from "../network/public-model";
import { TraefikModel } from "../traefik-model";
import { stopSecondsOf } from "./graceful-stop";
import { spareCertificate } from "./spare-certificate";
import { FILTER_SERVICE, taskFilter } from "./task-filter";
import { isVersion2, TRAEFIK } from "./traefik-binary";

const DIRECTORY = "/etc/traefik";
const CERTIFICATE = `${DIRECTORY}/tls/certificate.pem`;
const PRIVATE_KEY = `${DIRECTORY}/tls/key.pem`;
const SERVICE = "traefik";
const PUBLIC_SERVICE = "traefik-public";
const USER = "traefik";

const FIRST_HIGH_PORT = 1024;

/** Allows lower ports. */
const LOW_PORTS = "CAP_NET_BIND_SERVICE";

/** Older versions of systemd cannot give capabilities to services of other users. */
const AMBIENT_CAPABILITIES_SINCE = 229;

/** Traefik, with the same configuration on all machines. */
export function traefikRole(name: string, os: OperatingSystem, model: TraefikModel): MachineRole {
  const { apiPort, ca, download, httpPort, https, publicHttps, tcpPorts, template } = model;
  const certificate = { certFile: CERTIFICATE, keyFile: PRIVATE_KEY };
  const configuration = isVersion2(model.version)
    ? privateConfiguration(model, certificate)
    : { settings: version1Configuration(model, certificate) };
  const fragment = combineFragments(
    {
      users: [{ name: USER, home: DIRECTORY }],
      downloads: [download],
      ports: [
        { port: httpPort, what: "Traefik http" },
        { port: apiPort, what: "Traefik API" },
        ...tcpPorts.map((port) => ({ port, what: "Traefik's tcpPorts" })),
      ],
    },
    daemon(SERVICE, os, model, configuration),
    taskFilter(os, USER, model),
    ca === undefined ? {} : authorityFile(ca, [FILTER_SERVICE, SERVICE, ...(publicHttps === undefined ? [] : [PUBLIC_SERVICE])]),
    template === undefined ? {} : { files: [{ path: TEMPLATE_FILE, content: template }] },
    https === undefined ? {} : httpsFragment(https),
    publicHttps === undefined ? {} : publicFragment(os, model, publicHttps),
  );
  const health = (machine: MachineFacts): HealthCheck[] => [
    { kind: "port", service: SERVICE, host: machine.privateIp, port: httpPort },
    ...(publicHttps === undefined
      ? []
      : [httpHealthCheck(PUBLIC_SERVICE, machine, { scheme: "http", port: publicHttps.healthPort, path: "/ping" })]),
  ];
  return { name, configure: (machine) => ({ ...fragment, health: health(machine) }) };
}

function publicFragment(os: OperatingSystem, model: TraefikModel, publicHttps: PublicModel): MachineFragment {
  return combineFragments(daemon(PUBLIC_SERVICE, os, model, publicConfiguration(model, publicHttps)), {
    ports: [
      { port: publicHttps.port, what: "public Traefik (apiPort + 1)" },
      { port: publicHttps.healthPort, what: "health check of the public Traefik (apiPort + 2)" },
    ],
  });
}

/** One process of Traefik with its files. */
function daemon(
  service: string,
  os: OperatingSystem,
  model: TraefikModel,
  { settings, dynamic }: Configuration,
): MachineFragment {
  const [file, dynamicFile] = [`${DIRECTORY}/${service}.toml`, `${DIRECTORY}/${service}-dynamic.toml`];
  const providers = { ...(settings.providers as Section), file: { filename: dynamicFile, watch: false } };
  // With older versions of systemd, commands before the start run as root.
  const spare =
    dynamic !== undefined && dynamic.tls === undefined && hasAmbientCapabilities(os) ? spareCertificate(service) : undefined;
  return combineFragments(
    {
      units: [{ name: `${service}.service`, content: unit(service, os, model, file, spare?.unit) }],
      services: [{ name: service, state: "started" }],
    },
    spare === undefined ? {} : { packages: [{ name: "openssl" }] },
    tomlFile(service, file, dynamic === undefined ? settings : { ...settings, providers }),
    dynamic === undefined ? {} : tomlFile(service, dynamicFile, { ...dynamic, tls: spare?.tls ?? dynamic.tls }),
    processFragment(service, model.process),
  );
}

function tomlFile(service: string, path: string, document: Section): MachineFragment {
  const toml = documentWithSecrets(document, (plain) => `# ${GENERATED}\n${stringify(plain as JsonMap)}`);
  return toml.some((piece) => typeof piece !== "string")
    ? { secretFiles: [secretFile(service, USER, path, toml)] }
    : { files: [{ path, content: toml.join("") }] };
}

function authorityFile(ca: string | Secret, services: readonly string[]): MachineFragment {
  return typeof ca === "string"
    ? { files: [{ path: CA_FILE, content: ca }] }
    : { secretFiles: [secretFile(services, USER, CA_FILE, ca)] };
}

function httpsFragment({ certificate, port, privateKey }: NonNullable<TraefikModel["https"]>): MachineFragment {
  return {
    directories: [{ path: `${DIRECTORY}/tls`, mode: "0750", owner: USER }],
    secretFiles: [secretFile(SERVICE, USER, CERTIFICATE, certificate), secretFile(SERVICE, USER, PRIVATE_KEY, privateKey)],
    ports: [{ port, what: "Traefik https" }],
  };
}

function unit(
  service: string,
  os: OperatingSystem,
  model: TraefikModel,
  file: string,
  more: Record<string, string> = {},
): string {
  const { version, ca, flags, publicHttps } = model;
  const stopSeconds = service === SERVICE ? stopSecondsOf(model) : undefined;
  // The file of Traefik 2 contains the flags.
  const args = isVersion2(version) ? [] : flags.map(([name, value]) => (value === "" ? `--${name}` : `--${name}=${value}`));
  // A program with a file capability cannot start without it.
  const needsLowPorts = service === SERVICE || !hasAmbientCapabilities(os) || Number(publicHttps?.port) < FIRST_HIGH_PORT;
  return systemdUnit({
    Unit: {
      Description: service === SERVICE ? "Traefik" : "Traefik for the internet",
      Documentation: `https://doc.traefik.io/traefik/${isVersion2(version) ? "v2.11" : "v1.7"}/`,
      After: `network-online.target ${FILTER_SERVICE}.service`,
      Wants: "network-online.target",
    },
    Service: {
      User: USER,
      ...(needsLowPorts ? lowPorts(os) : {}),
      // Go trusts this file in addition to the directory of the system.
      ...(ca !== undefined ? { Environment: `SSL_CERT_FILE=${CA_FILE}` } : {}),
      ...more,
      ExecStart: [TRAEFIK, `--configFile=${file}`, ...args.map(systemdArgument)].join(" "),
      Restart: "always",
      // systemd gives up after five starts in ten seconds.
      RestartSec: 5,
      ...(stopSeconds === undefined ? {} : { TimeoutStopSec: stopSeconds }),
      LimitNOFILE: 16_384,
      ...sandbox(os, { capabilities: needsLowPorts ? [LOW_PORTS] : [] }),
    },
    Install: { WantedBy: "multi-user.target" },
  });
}

function hasAmbientCapabilities(os: OperatingSystem): boolean {
  return os._facts.systemdVersion >= AMBIENT_CAPABILITIES_SINCE;
}

function lowPorts(os: OperatingSystem): Record<string, string | boolean> {
  return hasAmbientCapabilities(os)
    ? { AmbientCapabilities: LOW_PORTS }
    : {
        PermissionsStartOnly: true,
        ExecStartPre: `/usr/sbin/setcap cap_net_bind_service=+ep ${TRAEFIK}`,
        // setcap writes to the program file.
        ReadWriteDirectories: posix.dirname(TRAEFIK),
      };
}
