import { warningIf } from "../../core/warning-ids";
import { combineFragments, MachineFragment } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { LibprocessFlags } from "../flags/libprocess-flags";
import { MesosBuild } from "../flags/mesos-build";
import { resolveFlags } from "../flags/resolve-flags";
import { serviceSubject } from "./certificate-fragments";
import { EXECUTOR, MesosTls } from "./mesos-tls";

/** TLS for the daemon itself, which is all that masters need. */
export function daemonTlsFeature({ os, packages, service }: FeatureContext, tls: MesosTls, given: LibprocessFlags = {}) {
  const { sslCiphers, ...libprocess } = tls._flags(service, packages._build);
  const subject = serviceSubject(os, service, "root");
  return {
    property: tls._certificates._ofClosedCluster ? "security" : "tls",
    libprocess: given.sslCiphers === undefined ? { ...libprocess, sslCiphers } : libprocess,
    warnings: tls._warnings,
    configure: (machine: MachineFacts): MachineFragment => tls._certificates._of(subject, machine),
  };
}

/** TLS for agents and executors. Executors run as the tasks' users, so they have a separate certificate with a key that all users can read. */
export function agentTlsFeature(context: FeatureContext, tls: MesosTls, given?: LibprocessFlags): AgentFeature {
  const { path, os, packages, service } = context;
  const { configure, ...agent } = daemonTlsFeature(context, tls, given);
  const executor = { os, name: EXECUTOR, service, user: "root", keyMode: "0444" };
  return {
    ...agent,
    executorEnvironment: Object.fromEntries(tlsVariables(path, tls, EXECUTOR, packages._build)),
    configure: (machine) => combineFragments(configure(machine), tls._certificates._of(executor, machine)),
  };
}

/** Agents connect to executors of the old API by address, and certificates do not contain the addresses of CNI networks. */
export function tlsInCniFeature({ httpCommandExecutor }: MesosAgentFlags = {}): AgentFeature {
  const text =
    "with tls, agents lose command tasks in cniNetworks, because they cannot connect to executors of the old API; " +
    "set flags.httpCommandExecutor to true";
  return { property: "tls", warnings: warningIf(httpCommandExecutor !== true, "tls-in-cni-networks", text) };
}

/** TLS of a framework that uses libmesos. */
export interface LibprocessTls {
  readonly tls: MesosTls;
  /** The masters' version, if it is known. */
  readonly build?: MesosBuild;
}

/** The machine of a framework. */
export interface SoftwareWithTls {
  readonly operatingSystem: OperatingSystem;
  readonly libprocessTls?: LibprocessTls;
}

/** Versions with different names of variables. libprocess ignores unknown ones. */
const BUILDS: readonly MesosBuild[] = ["1.9.0", "1.11.0"].map((version) => ({ version, distribution: "mesosphere" }));

/**
 * Environment variables for a framework.
 *
 * @param service name of its systemd unit
 */
export function libprocessTlsVariables(
  service: string,
  libprocessTls: LibprocessTls | undefined,
): ReadonlyArray<readonly [string, string]> {
  if (libprocessTls === undefined) {
    return [];
  }
  const { tls, build } = libprocessTls;
  const builds = build === undefined ? BUILDS : [build];
  return [...new Map(builds.flatMap((each) => tlsVariables("MesosTls", tls, service, each)))];
}

/** The certificate of a framework. */
export function libprocessCertificate(
  { operatingSystem: os, libprocessTls }: SoftwareWithTls,
  service: string,
  user: string,
  machine: MachineFacts,
): MachineFragment {
  return libprocessTls?.tls._certificates._of(serviceSubject(os, service, user), machine) ?? {};
}

function tlsVariables(path: string, tls: MesosTls, holder: string, build: MesosBuild): ReadonlyArray<readonly [string, string]> {
  return resolveFlags(path, "libprocess", tls._flags(holder, build), build).map(({ name, value }) => [name, value] as const);
}
