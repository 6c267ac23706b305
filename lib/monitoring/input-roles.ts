import { combineFragments, MachineFile, MachineFragment, MachineRole, SecretFile } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { MachineFacts } from "../machine/placeholders";
import { Secret } from "../machine/secret";
import { isUnresolved } from "../machine/unresolved";
import { certificateFiles, serviceSubject } from "../mesos/security/certificate-fragments";
import { MesosCredential } from "../mesos/security/mesos-credential";
import { FrameworkMetrics } from "../workloads/framework-api";
import { MetricsModel } from "./mesos-metrics-model";
import { CA_FILE, DIRECTORY, SECRETS, SERVICE, tomlFile, USER } from "./telegraf-role";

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
  const { cluster, agentLogin = model.credential } = model;
  const credential = kind === "agent" ? agentLogin : model.credential;
  const user = credential === undefined ? "" : `${urlPart(credential.principal)}:${SECRET_MARK}@`;
  // Certificates contain host names. Without TLS, use the address to avoid DNS.
  const host = scheme === "https" ? machine.fqdn : machine.privateIp;
  const url = `${scheme}://${user}${host}:${port}`;
  const { options, configure } = scheme === "http" ? NO_TLS : tlsOf(os, model);
  const file = tomlFile(`${DIRECTORY}/mesos-${kind}.conf`, {
    inputs: {
      mesos: [
        {
          timeout: MESOS_TIMEOUT_MS,
          ...(kind === "master" ? { masters: [url] } : { slaves: [url] }),
          ...options,
          tags: { cluster },
        },
      ],
    },
  });
  return combineFragments(
    credential === undefined ? { files: [file] } : { secretFiles: [withSecret(file, credential)] },
    configure(machine),
  );
}

/** TLS options for Telegraf's inputs, and the files that they need. */
interface CollectorTls {
  readonly options: Readonly<Record<string, string>>;
  readonly configure: (machine: MachineFacts) => MachineFragment;
}

const AUTHORITY = certificateFiles(SERVICE).authority;

function authorityFile({ _reference: secret }: Secret): SecretFile {
  return secretFile(AUTHORITY, [{ secret }]);
}

const NO_TLS: CollectorTls = { options: {}, configure: () => ({}) };

/** With the masters' `tls`, the collector gets a client certificate, because daemons can require one. Those of a closed cluster do not. */
function tlsOf(os: OperatingSystem, { ca, tls, authority: ofCluster }: MetricsModel): CollectorTls {
  if (ofCluster !== undefined) {
    return { options: { tls_ca: AUTHORITY }, configure: () => ({ secretFiles: [authorityFile(ofCluster)] }) };
  }
  if (tls === undefined) {
    return { ...NO_TLS, options: ca === undefined ? {} : { tls_ca: CA_FILE } };
  }
  const { authority, certificate, key } = certificateFiles(SERVICE);
  return {
    options: { tls_ca: authority, tls_cert: certificate, tls_key: key },
    configure: (machine) => tls._certificates._of(serviceSubject(os, SERVICE, USER), machine),
  };
}

function urlPart(text: string): string {
  return isUnresolved(text) ? text : encodeURIComponent(text);
}

function withSecret({ path, content }: MachineFile, { secret }: MesosCredential): SecretFile {
  const [before, after] = content.split(SECRET_MARK);
  return secretFile(path, [before, { secret: secret._reference, escape: "url" }, after]);
}

function secretFile(path: string, content: SecretFile["content"]): SecretFile {
  return { path, mode: "0400", owner: USER, content, before: [SERVICE] };
}

/** Collects metrics from the ZooKeeper member on the same machine. */
export function zooKeeperInputRole(name: string, { cluster }: MetricsModel, clientPort: number): MachineRole {
  return {
    name,
    configure: ({ privateIp }) => ({
      files: [
        tomlFile(`${DIRECTORY}/zookeeper.conf`, {
          inputs: {
            // ZooKeeper 3.6 and later returns averages with a fraction.
            zookeeper: [{ servers: [`${privateIp}:${clientPort}`], parse_floats: "float", tags: { cluster } }],
          },
        }),
      ],
    }),
  };
}

/** Collects metrics from the framework on the same machine. */
export function frameworkInputRole(name: string, model: MetricsModel, framework: FrameworkMetrics): MachineRole {
  return { name, configure: (machine) => frameworkInput(model, framework, machine) };
}

function frameworkInput(model: MetricsModel, framework: FrameworkMetrics, { fqdn }: MachineFacts): MachineFragment {
  const { serviceName, scheme, port, path, credentials } = framework;
  const { store, caFile, secretFiles } = frameworkAccess(model, framework);
  const file = tomlFile(`${DIRECTORY}/${serviceName}.conf`, {
    ...(credentials === undefined ? {} : { secretstores: { docker: [{ id: store, path: SECRETS }] } }),
    inputs: {
      http: [
        {
          urls: [`${scheme}://${fqdn}:${port}${path}`],
          ...(credentials === undefined ? {} : { username: credentials.user, password: `@{${store}:${store}_password}` }),
          tls_ca: caFile,
          data_format: "json",
          name_override: serviceName,
          tagexclude: ["url"],
          tags: { cluster: model.cluster },
        },
      ],
    },
  });
  return { files: [file], secretFiles };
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
      ...(authority === undefined ? [] : [authorityFile(authority)]),
      ...(credentials === undefined ? [] : [secretFile(passwordFile, [{ secret: credentials.password._reference }])]),
    ],
  };
}
