import { Warning, warningIf } from "../../core/warning-ids";
import { HostnameValidationScheme } from "../flags/flag-enums";
import { LibprocessFlags } from "../flags/libprocess-flags";
import { isAtLeast, MesosBuild } from "../flags/mesos-build";
import { certificateFiles } from "./certificate-fragments";
import { MachineCertificates } from "./machine-certificates";

/**
 * Mesos' default ciphers do not work with current clients, such as Go programs and Telegraf, or with ECDSA keys. The last two ciphers are
 * among the defaults, for members that still use them during the switch to TLS.
 */
const CIPHERS = [
  "ECDHE-ECDSA-AES128-GCM-SHA256",
  "ECDHE-RSA-AES128-GCM-SHA256",
  "ECDHE-ECDSA-AES256-GCM-SHA384",
  "ECDHE-RSA-AES256-GCM-SHA384",
  "AES128-SHA",
  "AES256-SHA",
].join(":");

/** The holder of the certificate that all executors of a machine share. */
export const EXECUTOR = "mesos-executor";

/** Options of `MesosTls`. */
export interface MesosTlsOptions {
  /**
   * Whether to also accept connections without TLS (`LIBPROCESS_SSL_SUPPORT_DOWNGRADE`). Use this only while you switch a running cluster to TLS,
   * because any client can then connect without it. Synthesis shows a warning.
   *
   * @default false
   * @see https://mesos.apache.org/documentation/latest/ssl/#Upgrading
   */
  readonly supportDowngrade?: boolean;
}

/**
 * TLS between masters, agents, executors, and frameworks that use libmesos. They reject connections without TLS. Clients check the server's
 * certificate against the CA, including its name or address.
 *
 * Since Mesos 1.4.0, the library enables ciphers that current clients support. To replace them, set `libprocess.sslCiphers` on masters and
 * pools.
 *
 * Executors get their certificate and key through `executor_environment_variables`. These variables are also visible to commands that Mesos' own
 * executor runs. Custom executors in images need `/etc/mesos/tls/mesos-executor` as a volume.
 *
 * A running cluster needs `supportDowngrade` and a restart of all tasks first. docs/composing.md#tls has the steps.
 *
 * @see https://mesos.apache.org/documentation/latest/ssl/
 */
export class MesosTls {
  /**
   * Only servers need certificates.
   *
   * @param certificates certificates of the machines
   * @param options further options
   */
  public static server(certificates: MachineCertificates, options: MesosTlsOptions = {}): MesosTls {
    return new MesosTls(certificates, false, options);
  }

  /**
   * Clients need a certificate from the same CA, including browsers and tools of operators (`LIBPROCESS_SSL_REQUIRE_CLIENT_CERT`). Every
   * process on an agent's machine can use the certificate of the executors.
   *
   * @param certificates certificates of the machines
   * @param options further options
   */
  public static mutual(certificates: MachineCertificates, options: MesosTlsOptions = {}): MesosTls {
    return new MesosTls(certificates, true, options);
  }

  private constructor(
    /** @internal */
    public readonly _certificates: MachineCertificates,
    private readonly isMutual: boolean,
    private readonly options: MesosTlsOptions,
  ) {}

  /** @internal */
  public get _supportsDowngrade(): boolean {
    return this.options.supportDowngrade === true;
  }

  /**
   * Warnings for synthesis.
   * @internal
   */
  public get _warnings(): Warning[] {
    return warningIf(
      this._supportsDowngrade && !this._certificates._ofClosedCluster,
      "tls-downgrade",
      "tls.supportDowngrade accepts connections without TLS; remove it when the whole cluster uses TLS. " +
        "Restart all tasks first, because its removal kills the tasks that started without TLS",
    );
  }

  /**
   * Settings of a process with a certificate.
   * @internal
   */
  public _flags(holder: string, build: MesosBuild): LibprocessFlags {
    const { authority, certificate, key } = certificateFiles(holder);
    const isClosed = this._certificates._ofClosedCluster;
    // Members call each other by address. The legacy scheme looks up its name in reverse DNS.
    const scheme = isClosed ? HostnameValidationScheme.LEGACY : HostnameValidationScheme.OPENSSL;
    return {
      sslEnabled: true,
      sslKeyFile: key,
      sslCertFile: certificate,
      sslCaFile: authority,
      sslVerifyServerCert: true,
      sslRequireClientCert: this.isMutual,
      sslSupportDowngrade: this._supportsDowngrade,
      sslVerifyIpadd: !isClosed,
      // Without it, a task could send messages in the name of a master or a framework. Executors can be behind a bridge.
      ...(isClosed && holder !== EXECUTOR ? { requirePeerAddressIpMatch: true } : {}),
      ...(isAtLeast(build, "1.4.0") ? { sslCiphers: CIPHERS } : {}),
      // Earlier versions check the name from reverse DNS, which the certificates also contain.
      ...(isAtLeast(build, "1.9.0") ? { sslHostnameValidationScheme: scheme } : {}),
    };
  }
}
