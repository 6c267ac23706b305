import { httpHealthCheck } from "../machine/health-check";
import { combineFragments, MachineFragment, SecretFile } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { libprocessCertificate, LibprocessTls } from "../mesos/security/libprocess-tls";
import { InstalledJava } from "../packages/java-runtime";
import { InstalledLibrary } from "../packages/native-java-library";
import { processFragment } from "../settings/pass-through";
import { StatefulModel } from "./framework-model";
import { FrameworkUnit, frameworkUnit, masterUrlFor, mesosSecretFile, secretVariablesFile } from "./framework-role";
import { javaKeystore } from "./java-keystore";

/** Software that Marathon and Metronome need on their machines. */
export interface FrameworkSoftware {
  readonly operatingSystem: OperatingSystem;
  readonly java: InstalledJava;
  readonly library: InstalledLibrary;
  readonly libprocessTls?: LibprocessTls;
}

/** How the services of Marathon and Metronome differ. */
export interface StatefulService extends Omit<FrameworkUnit, "description"> {
  /** Variable from which the service reads the password of its keystore. */
  readonly passwordVariable: string;
  /** Lines of the file with secret variables. */
  readonly secretVariables: SecretFile["content"];
  /** A path of the API that fails without a leader. */
  readonly healthPath: string;
}

/** Returns what Marathon and Metronome both add to a machine: Java, libmesos, a user, credentials, and the service. */
export function statefulFragment(
  software: FrameworkSoftware,
  model: StatefulModel,
  machine: MachineFacts,
  { passwordVariable, secretVariables, healthPath, ...unit }: StatefulService,
): MachineFragment {
  const { serviceName: service, what, tls, authentication, apiPorts } = model;
  const { operatingSystem, java, library } = software;
  const { user } = unit;
  const keystore = tls && javaKeystore(operatingSystem, { service, user, tls, javaHome: java.javaHome, passwordVariable });
  const variables = secretVariablesFile(service, secretVariables);
  const environmentFiles = [
    ...unit.environmentFiles,
    ...variables.map(({ path }) => path),
    ...(keystore === undefined ? [] : [keystore.environmentFile]),
  ];
  const content = frameworkUnit(operatingSystem, { ...unit, description: model.product, environmentFiles });
  const certificate = libprocessCertificate(software, service, user, machine);
  return combineFragments(library.fragment, keystore?.fragment ?? {}, certificate, processFragment(service, model.process), {
    packages: java.packages,
    downloads: java.downloads,
    users: unit.isKeptUser === true ? [] : [{ name: user, home: "/nonexistent" }],
    secretFiles: [
      ...masterUrlFor(service, user, model.masters).secretFiles,
      ...(authentication === undefined ? [] : [mesosSecretFile(service, user, authentication)]),
      ...variables,
    ],
    units: [{ name: `${service}.service`, content }],
    services: [{ name: service, state: "started" }],
    ports: [
      ...apiPorts.map(({ scheme, port }) => ({ port, what: `${what} ${scheme.toUpperCase()}` })),
      { port: model.libprocessPort, what: `${what} libprocess` },
    ],
    heaps: [{ what, size: model.heapSize }],
    health: [httpHealthCheck(service, machine, { ...apiPorts[0], path: healthPath })],
  });
}
