import { combineFragments, MachineFile, MachineFragment, MachineRole, SecretFile } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { secretFile } from "../machine/secrets/secret-files";
import { isUnresolved } from "../machine/unresolved";
import { certificateFiles, serviceSubject } from "../mesos/security/certificate-fragments";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { FrameworkMetrics } from "../workloads/framework-api";
import { MetricsModel } from "./mesos-metrics-model";
import { CA_FILE, inputFile, SECRETS, SERVICE, UNCHANGED_NAMES, USER } from "./telegraf-role";

/** A master or an agent on the machine of the collector. */
export interface MesosDaemon {
  readonly kind: "master" | "agent";
  readonly os: OperatingSystem;
  readonly scheme: string;
  readonly port: number;
}

/** Busy daemons omit metrics that take longer. Telegraf itself has a timeout of 4 seconds. */
const MESOS_TIMEOUT_MS = 3000;

const SECRET_MARK = "\uE003";

/** Collects metrics from the master or agent on the same machine. */
export function mesosInputRole(name: string, model: MetricsModel, daemon: MesosDaemon): MachineRole {
  return { name, configure: (machine) => mesosInput(model, daemon, machine) };
}

function mesosInput(model: MetricsModel, { kind, os, scheme, port }: MesosDaemon, machine: MachineFacts): MachineFragment {
  const credential = kind === "agent" ? (model.agentLogin ?? model.credential) : model.credential;
  const user = credential === undefined ? "" : `${urlPart(credential.principal)}:${SECRET_MARK}@`;
  // Certificates contain host names. Without TLS, use the address to avoid DNS.
  const host = scheme === "https" ? machine.fqdn : machine.privateIp;
  const url = `${scheme}://${user}${host}:${port}`;
  const { options, fragment = {} } = scheme === "http" ? {} : tlsOf(os, model, machine);
  const daemons = kind === "master" ? { masters: [url] } : { slaves: [url] };
  const file = inputFile(model, `mesos-${kind}`, "mesos", { timeout: MESOS_TIMEOUT_MS, ...daemons, ...options });
  return combineFragments(
    credential === undefined ? { files: [file] } : { secretFiles: [withSecret(file, credential)] },
    fragment,
  );
}

/** TLS options for Telegraf's inputs, and the files that they need. */
interface CollectorTls {
  readonly options: Readonly<Record<string, string>>;
  readonly fragment?: MachineFragment;
}

const AUTHORITY = certificateFiles(SERVICE).authority;

/** With the masters' `tls`, the collector gets a client certificate, because daemons can require one. Those of a hardened cluster do not. */
function tlsOf(os: OperatingSystem, { ca, tls, authority: ofCluster }: MetricsModel, machine: MachineFacts): CollectorTls {
  if (ofCluster !== undefined) {
    return { options: { tls_ca: AUTHORITY }, fragment: { secretFiles: [secretFile(SERVICE, USER, AUTHORITY, ofCluster)] } };
  }
  if (tls === undefined) {
    return { options: ca === undefined ? {} : { tls_ca: CA_FILE } };
  }
  const { authority, certificate, key } = certificateFiles(SERVICE);
  return {
    options: { tls_ca: authority, tls_cert: certificate, tls_key: key },
    fragment: tls._certificates._of(serviceSubject(os, SERVICE, USER), machine),
  };
}

function urlPart(text: string): string {
  return isUnresolved(text) ? text : encodeURIComponent(text);
}

function withSecret({ path, content }: MachineFile, { secret }: MesosCredential): SecretFile {
  const [before, after] = content.split(SECRET_MARK);
  return secretFile(SERVICE, USER, path, [before, { secret: secret._reference, escape: "url" }, after]);
}

/** Collects metrics from the ZooKeeper member on the same machine. */
export function zooKeeperInputRole(name: string, model: MetricsModel, clientPort: number): MachineRole {
  // ZooKeeper 3.6 and later returns averages with a fraction.
  const options = ({ privateIp }: MachineFacts) => ({ servers: [`${privateIp}:${clientPort}`], parse_floats: "float" });
  return { name, configure: (machine) => ({ files: [inputFile(model, "zookeeper", "zookeeper", options(machine))] }) };
}

/** Collects metrics from the processes of a Traefik on the same machine. The tag `url` tells the processes apart. */
export function traefikInputRole(name: string, model: MetricsModel, traefik: string, ports: readonly number[]): MachineRole {
  const options = {
    urls: ports.map((port) => `http://127.0.0.1:${port}/metrics`),
    data_format: "prometheus",
    name_override: UNCHANGED_NAMES,
    fieldinclude: ["traefik_*"],
    tags: { traefik },
  };
  return { name, configure: () => ({ files: [inputFile(model, "traefik", "http", options)] }) };
}

/** Collects metrics from the framework on the same machine. */
export function frameworkInputRole(name: string, model: MetricsModel, framework: FrameworkMetrics): MachineRole {
  return { name, configure: (machine) => frameworkInput(model, framework, machine) };
}

function frameworkInput(model: MetricsModel, framework: FrameworkMetrics, { fqdn }: MachineFacts): MachineFragment {
  const { serviceName, scheme, port, path, credentials } = framework;
  const { store, caFile, secretFiles } = frameworkAccess(model, framework);
  const options = {
    urls: [`${scheme}://${fqdn}:${port}${path}`],
    username: credentials?.user,
    password: credentials && `@{${store}:${store}_password}`,
    tls_ca: caFile,
    data_format: "json",
    name_override: serviceName,
    tagexclude: ["url"],
  };
  const secretstores = credentials && { docker: [{ id: store, path: SECRETS }] };
  return { files: [inputFile(model, serviceName, "http", options, { secretstores })], secretFiles };
}

/** The files with which the collector verifies a framework, and logs in. */
export function frameworkAccess({ ca }: MetricsModel, { serviceName, scheme, credentials, authority }: FrameworkMetrics) {
  const store = serviceName.replace(/\W/g, "_");
  const passwordFile = `${SECRETS}/${store}_password`;
  return {
    store,
    caFile: authority !== undefined ? AUTHORITY : scheme === "https" && ca !== undefined ? CA_FILE : undefined,
    passwordFile: credentials && passwordFile,
    secretFiles: [
      ...(authority === undefined ? [] : [secretFile(SERVICE, USER, AUTHORITY, authority)]),
      ...(credentials === undefined ? [] : [secretFile(SERVICE, USER, passwordFile, credentials.password)]),
    ],
  };
}
