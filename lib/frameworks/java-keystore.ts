import { MachineFragment } from "../machine/machine-fragment";
import { OperatingSystem } from "../machine/operating-system";
import { secretFile } from "../machine/secrets/secret-files";
import { setupUnit } from "../machine/services/setup-unit";
import { KeyAndCertificate } from "./framework-props";

export interface JavaKeystoreProps {
  readonly service: string;
  /** User that runs the service. */
  readonly user: string;
  readonly tls: KeyAndCertificate;
  readonly javaHome: string;
  /** Variable from which the service reads the password of the keystore. */
  readonly passwordVariable: string;
}

export interface JavaKeystore {
  /** File that sets this variable, for the unit of the service. */
  readonly environmentFile: string;
  readonly fragment: MachineFragment;
}

/** Returns the path of the certificate, for clients on the machine of the service. */
export function certificateFile(service: string): string {
  return `${tlsDirectory(service)}/certificate.pem`;
}

/** Returns the path of the keystore. */
export function keystoreFile(service: string): string {
  return `${tlsDirectory(service)}/keystore.jks`;
}

function tlsDirectory(service: string): string {
  return `/etc/${service}/tls`;
}

/** Describes a keystore (JKS). The machine creates it and its password at each boot from the certificate and its key. */
export function javaKeystore(
  os: OperatingSystem,
  { service, user, tls, javaHome, passwordVariable }: JavaKeystoreProps,
): JavaKeystore {
  const directory = tlsDirectory(service);
  const unit = `${service}-keystore`;
  const keytool = [
    `${javaHome}/bin/keytool -importkeystore -noprompt`,
    "-srckeystore keystore.p12 -srcstoretype PKCS12 -srcstorepass:file password",
    "-destkeystore keystore.jks -deststoretype JKS -deststorepass:file password",
  ].join(" ");
  return {
    environmentFile: `${directory}/environment`,
    fragment: {
      packages: [{ name: "openssl" }],
      directories: [{ path: directory, mode: "0755", owner: "root" }],
      secretFiles: [
        secretFile(unit, "root", certificateFile(service), tls.certificate),
        secretFile(unit, "root", `${directory}/key.pem`, tls.privateKey),
      ],
      ...setupUnit(os, service, {
        unit,
        dropIn: "keystore",
        description: `Keystore of ${service}`,
        workingDirectory: directory,
        execStart: [
          `/bin/sh -c 'openssl rand -hex 20 > password && echo "${passwordVariable}=$(cat password)" > environment'`,
          `/usr/bin/openssl pkcs12 -export -name ${service} -in certificate.pem -inkey key.pem -out keystore.p12 -passout file:password`,
          "/bin/rm -f keystore.jks",
          keytool,
          `/bin/chown ${user} keystore.jks`,
        ],
        capabilities: ["CAP_CHOWN"],
      }),
    },
  };
}
