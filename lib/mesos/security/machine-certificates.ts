import { daysOf, Duration } from "../../core/duration";
import { MachineFragment } from "../../machine/machine-fragment";
import { MachineFacts } from "../../machine/placeholders";
import { checkSecret, Secret } from "../../machine/secrets/secret";
import { checkValue, ValueType } from "../../settings/check-value";
import { literal, text } from "../../settings/value-types";
import { CertificateSubject, fetchedCertificate, signedCertificate } from "./certificate-fragments";

/**
 * The certificate authority of one cluster. Machines use it to sign their own certificates at boot. Anyone with root access to a machine can
 * therefore sign more, and so can tasks that can reach the instance metadata of their agent. Use a CA that only this cluster trusts.
 */
export interface CertificateAuthority {
  /** Certificate in PEM format. */
  readonly certificate: Secret;

  /** Private key in PEM format, without a passphrase. */
  readonly privateKey: Secret;

  /**
   * Validity of the machines' certificates, in whole days. Machines create new certificates at every boot.
   *
   * @default Duration.days(3650)
   */
  readonly validity?: Duration;
}

/** The source of the certificates on a cluster's machines. */
export class MachineCertificates {
  /**
   * Machines create keys and certificates for their name and address at every boot, and sign them with a CA.
   *
   * @param authority a CA for this cluster only
   */
  public static fromAuthority(authority: CertificateAuthority): MachineCertificates {
    // Without a reboot, the cluster stops when the certificates expire, so the default is long.
    const { certificate, privateKey, validity = Duration.days(3650) } = authority;
    checkSecret("MachineCertificates", "certificate", certificate);
    checkSecret("MachineCertificates", "privateKey", privateKey);
    checkValue("MachineCertificates", { validity }, WHOLE_DAYS);
    return new MachineCertificates(certificate, (holder, machine) =>
      signedCertificate(holder, { certificate, privateKey, days: daysOf(validity) }, machine),
    );
  }

  /**
   * Existing certificates in Systems Manager, in PEM format. They need these parameters:
   *
   * - `<prefix>/authority`
   * - `<prefix>/<name>/<service>/certificate` for each machine
   * - `<prefix>/<name>/<service>/private-key` for each machine
   *
   * The name is the machine's full DNS name. The certificate must contain this name and the machine's address. The service is `mesos-master`,
   * `mesos-agent` (`mesos-slave` with Mesosphere's packages), `mesos-executor` for the tasks of an agent, `telegraf` for metrics, or the
   * systemd unit of a framework, such as `marathon`.
   *
   * @param prefix prefix of the parameters, such as `/mesos/tls`
   */
  public static fromParameters(prefix: string): MachineCertificates {
    checkValue("MachineCertificates", { prefix: prefix ?? null }, PARAMETER_PREFIX);
    // Rejects names that Systems Manager does not allow.
    const authority = Secret.fromParameter(`${prefix}/authority`);
    return new MachineCertificates(
      authority,
      (holder, machine) => fetchedCertificate(holder, { prefix, isGenerated: false }, machine),
      false,
      true,
    );
  }

  /**
   * The certificates of a hardened cluster. They contain only names, because they are created before the machines have addresses.
   * @internal
   */
  public static _generated(prefix: string, kmsKeyArn?: string): MachineCertificates {
    return new MachineCertificates(
      Secret.fromParameter(`${prefix}/authority`),
      (holder, machine) => fetchedCertificate(holder, { prefix, isGenerated: true, kmsKeyArn }, machine),
      true,
    );
  }

  private constructor(
    /**
     * The certificate of the CA.
     * @internal
     */
    public readonly _authority: Secret,
    /** @internal */
    public readonly _of: (holder: CertificateSubject, machine: MachineFacts) => MachineFragment,
    /** @internal */
    public readonly _ofClosedCluster = false,
    /** Whether the user must know the name of each machine. @internal */
    public readonly _needsNames = false,
  ) {}
}

const WHOLE_DAYS: ValueType = {
  description: "at least one day, in whole days",
  example: "Duration.days(365)",
  accepts: (value) => Number.isInteger(daysOf(value as Duration)) && daysOf(value as Duration) > 0,
};

const PARAMETER_PREFIX = literal(text(/^(\/[\w.-]+){1,12}$/, "1 to 12 levels, each with a slash before it", "/mesos/tls"));
