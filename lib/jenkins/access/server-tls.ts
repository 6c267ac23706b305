import { ConfigurationError } from "../../core/errors";
import { KeyAndCertificate } from "../../frameworks/framework-props";
import { MachineFragment } from "../../machine/machine-fragment";
import { secretFile } from "../../machine/secrets/secret-files";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { certificateFiles } from "../../mesos/security/certificate-fragments";
import { checkNotReserved, reserve } from "../../settings/pass-through";
import { AgentTemplate } from "../agents/agent-template-model";
import { CONFIGURATION } from "../controller/paths";
import type { JenkinsMesosProps } from "../jenkins-mesos-props";
import { isAtLeast, MesosPlugin } from "../plugins/jenkins-plugins";

/** The first stable release whose build agents have one entry point, which uses `-cert` for all its requests. */
const TLS_SINCE = "2.440.1";

/** A directory under /run, which keeps the key out of the snapshots of Jenkins' home. */
const RUNTIME_DIRECTORY = "jenkins-tls";
const KEYSTORE = `/run/${RUNTIME_DIRECTORY}/keystore.p12`;
/** Java requires a password. It is no secret, because only the owner of the key can read the keystore. */
const KEYSTORE_PASSWORD = "jenkins";

const PLAIN_HTTP = "serve plain HTTP with tls: JenkinsTls.none()";
const SET_BY_TLS = `remove it, because \`tls\` sets up HTTPS, or ${PLAIN_HTTP}`;

const MANAGED = reserve(
  [/^(http2|https(Port|ListenAddress|KeyStore|PrivateKey|CertificateAlias|RedirectHttp))/, SET_BY_TLS],
  [/^JENKINS_HTTP[S2]_/, SET_BY_TLS],
  [/^https(VerifyClient|Sni)/, "remove it, because a load balancer sends neither a certificate nor a server name"],
);

/** The paths of Jenkins' certificate and key on its machine. */
export interface ServerTls {
  readonly certificate: string;
  readonly key: string;
  /** The user's secrets. Without them, the machine has the files for the cluster. */
  readonly own?: KeyAndCertificate;
}

export interface ServerTlsContext {
  readonly version: string;
  readonly plugin: MesosPlugin;
  readonly templates: readonly AgentTemplate[];
  readonly hasClusterTls: boolean;
}

export function resolveServerTls(
  path: string,
  { tls, extraFlags = {}, environment = {} }: Partial<JenkinsMesosProps>,
  { version, plugin, templates, hasClusterTls }: ServerTlsContext,
): ServerTls | undefined {
  if (!(tls?._isEnabled ?? hasClusterTls)) {
    return undefined;
  }
  if (!isAtLeast(version, TLS_SINCE) || !plugin.isHttp) {
    throw new ConfigurationError(path, {
      what: `tls requires Jenkins ${TLS_SINCE} or later with the mesos plugin 2.0, so that build agents can verify the certificate`,
      got: `Jenkins ${version} with the plugin ${plugin.version}`,
      fix: `upgrade them, or ${PLAIN_HTTP}`,
    });
  }
  Object.keys(extraFlags).forEach((name) => checkNotReserved(path, "extraFlags", name, [MANAGED]));
  Object.keys(environment).forEach((name) => checkNotReserved(path, "environment", name, [MANAGED]));
  templates.forEach(({ jnlpArgs }, index) => {
    const option = jnlpArgs.find((each) => /^-(noCertificateCheck|disableHttpsCertValidation)/.test(each));
    if (option !== undefined) {
      throw new ConfigurationError(path, {
        what: `agentTemplates[${index}].jnlpArgs must not turn off the check of the certificate with tls`,
        got: option,
        fix: `remove it, because build agents get Jenkins' certificate, or ${PLAIN_HTTP}`,
      });
    }
  });
  if (tls?._own !== undefined) {
    return { certificate: `${CONFIGURATION}/tls/certificate.pem`, key: `${CONFIGURATION}/tls/key.pem`, own: tls._own };
  }
  if (!hasClusterTls) {
    throw new ConfigurationError(path, {
      what: "tls with JenkinsTls.fromCluster() requires masters that are hardened or have `tls`",
      fix: "use JenkinsTls.fromCertificate(), or harden the cluster",
    });
  }
  const { certificate, key } = certificateFiles("jenkins");
  return { certificate, key };
}

/** Returns the options of Jenkins that serve HTTPS on a port. */
export function httpsArguments(port: number): string[] {
  return [`--httpsPort=${port}`, `--httpsKeyStore=${KEYSTORE}`, `--httpsKeyStorePassword=${KEYSTORE_PASSWORD}`];
}

/** Returns the keystore. Each start creates it again, so that a restart is enough for a new certificate. */
export function keystoreFragment({ certificate, key, own }: ServerTls): MachineFragment {
  const Service = {
    RuntimeDirectory: RUNTIME_DIRECTORY,
    RuntimeDirectoryMode: "0700",
    ExecStartPre: `/usr/bin/openssl pkcs12 -export -name jenkins -in ${certificate} -inkey ${key} -out ${KEYSTORE} -passout pass:${KEYSTORE_PASSWORD}`,
  };
  return {
    packages: [{ name: "openssl" }],
    dropIns: [serviceDropIn("jenkins", "keystore", { Service })],
    ...(own && {
      directories: [{ path: `${CONFIGURATION}/tls`, mode: "0755", owner: "root" }],
      secretFiles: [
        { ...secretFile("jenkins", "root", certificate, own.certificate), mode: "0444" },
        secretFile("jenkins", "jenkins", key, own.privateKey),
      ],
    }),
  };
}
