import { KeyAndCertificate } from "../../frameworks/framework-props";
import { checkSecret } from "../../machine/secrets/secret";

/** The certificate with which Jenkins serves HTTPS on its machine. */
export class JenkinsTls {
  /**
   * The certificate that Jenkins' machine has for the cluster. The masters must be hardened, or have `tls`. Clients must trust the cluster's
   * CA.
   */
  public static fromCluster(): JenkinsTls {
    return new JenkinsTls(true);
  }

  /**
   * Your own certificate, from any CA.
   *
   * @param pair a certificate for the full name of Jenkins' machine, such as `jenkins-1.mesos.example.internal`, and its key
   */
  public static fromCertificate(pair: KeyAndCertificate): JenkinsTls {
    checkSecret("JenkinsTls", "certificate", pair.certificate);
    checkSecret("JenkinsTls", "privateKey", pair.privateKey);
    return new JenkinsTls(true, pair);
  }

  /** Plain HTTP, even if the masters have TLS. Passwords and the secrets of build agents then cross the network unencrypted. */
  public static none(): JenkinsTls {
    return new JenkinsTls(false);
  }

  private constructor(
    /** @internal */
    public readonly _isEnabled: boolean,
    /** @internal */
    public readonly _own?: KeyAndCertificate,
  ) {}
}
