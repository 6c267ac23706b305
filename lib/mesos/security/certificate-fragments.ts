import { GENERATED } from "../../machine/files/formats";
import { DropIn, MachineFragment, SecretFile } from "../../machine/machine-fragment";
import { OperatingSystem } from "../../machine/operating-system";
import { MachineFacts } from "../../machine/placeholders";
import { Secret, SecretRecipe } from "../../machine/secrets/secret";
import { serviceDropIn, setupUnit } from "../../machine/services/setup-unit";

/** The process that a certificate is for. */
export interface CertificateSubject {
  /** Operating system of its machine. */
  readonly os: OperatingSystem;
  /** Name of the certificate's directory. */
  readonly name: string;
  /** The service that needs the certificate to start, without suffix. */
  readonly service: string;
  /** The user that reads the key. */
  readonly user: string;
  /** Mode of the key: octal, four digits. */
  readonly keyMode: string;
}

/** A service with its own certificate, and a key that only its user can read. */
export function serviceSubject(os: OperatingSystem, service: string, user: string): CertificateSubject {
  return { os, name: service, service, user, keyMode: "0400" };
}

/** Paths of a certificate, its key, and the CA for checking other certificates. */
export function certificateFiles(subject: string) {
  const directory = `/etc/mesos/tls/${subject}`;
  return {
    directory,
    authority: `${directory}/authority.pem`,
    certificate: `${directory}/certificate.pem`,
    key: `${directory}/key.pem`,
  };
}

export interface SigningAuthority {
  readonly certificate: Secret;
  readonly privateKey: Secret;
  /** Validity of the certificates that it signs. */
  readonly days: number;
}

/** A certificate for the machine's name and address. The machine creates a new one at every boot. */
export function signedCertificate(
  subject: CertificateSubject,
  authority: SigningAuthority,
  machine: MachineFacts,
): MachineFragment {
  const { directory } = certificateFiles(subject.name);
  const unit = `${subject.name}-certificate`;
  const pem = (name: string, mode: string, secret: Secret): SecretFile => ({
    path: `${directory}/${name}`,
    mode,
    owner: "root",
    content: [{ secret: secret._reference }],
    before: [unit],
  });
  return {
    packages: [{ name: "openssl" }],
    directories: [{ path: directory, mode: "0755", owner: "root" }],
    files: [{ path: `${directory}/openssl.cnf`, content: opensslConfiguration(machine) }],
    secretFiles: [pem("authority.pem", "0444", authority.certificate), pem("authority-key.pem", "0400", authority.privateKey)],
    ...setupUnit(subject.os, subject.service, {
      unit,
      dropIn: unit,
      description: `Certificate of ${subject.name}`,
      workingDirectory: directory,
      execStart: [
        // The unit cannot overwrite files from an earlier boot, because they belong to the service's user.
        "/bin/rm -f key.pem certificate.pem",
        "/usr/bin/openssl req -new -newkey rsa:2048 -nodes -sha256 -config openssl.cnf -keyout key.pem -out request.pem",
        `/usr/bin/openssl x509 -req -in request.pem -CA authority.pem -CAkey authority-key.pem -CAserial serial -CAcreateserial -sha256 -days ${authority.days} -extfile openssl.cnf -extensions machine -out certificate.pem`,
        "/bin/chmod 0444 certificate.pem",
        `/bin/chmod ${subject.keyMode} key.pem`,
        `/bin/chown ${subject.user} key.pem`,
      ],
      capabilities: ["CAP_CHOWN"],
    }),
  };
}

/** Certificates in Systems Manager. */
export interface StoredCertificates {
  readonly prefix: string;
  /** Whether the deployment creates them. */
  readonly isGenerated: boolean;
  /** The key of generated certificates. */
  readonly kmsKeyArn?: string;
}

/** A certificate and key from Systems Manager. */
export function fetchedCertificate(
  subject: CertificateSubject,
  { prefix, isGenerated, kmsKeyArn }: StoredCertificates,
  { fqdn, hostname, privateIp, shared }: MachineFacts,
): MachineFragment {
  const { authority, certificate, key } = certificateFiles(subject.name);
  const file = (path: string, parameter: string, recipe?: SecretRecipe): SecretFile => {
    const secret = { kind: "parameter", name: `${prefix}/${parameter}`, ...(isGenerated ? { recipe, kmsKeyArn } : {}) } as const;
    return { path, mode: "0444", owner: "root", content: [{ secret }], before: [subject.service] };
  };
  // The reverse lookup of a machine's own address can return its short name.
  const names = shared === undefined ? [fqdn, hostname, `${hostname}.local`] : sharedNames(subject, shared);
  const folder = `${shared?.name ?? fqdn}/${subject.name}`;
  return {
    secretFiles: [
      file(authority, "authority", { kind: "authority" }),
      file(certificate, `${folder}/certificate`, { kind: "certificate", authority: `${prefix}/authority`, names }),
      { ...file(key, `${folder}/private-key`), mode: subject.keyMode, owner: subject.user },
    ],
    dropIns: shared === undefined ? [] : [ownNameDropIn(subject.service, `${privateIp} ${shared.ptrName}`)],
  };
}

/** Tasks can read the key of executors, so only a service's own certificate covers all names of EC2. */
function sharedNames({ name, service }: CertificateSubject, { ptrName, domainName }: Required<MachineFacts>["shared"]): string[] {
  return name === service ? [ptrName, `*.${domainName}`] : [ptrName];
}

/** A shared certificate cannot contain the machine's short name, so /etc/hosts answers the lookup of its own address. */
function ownNameDropIn(service: string, line: string): DropIn {
  const command = `/bin/sh -c 'grep -qxF "${line}" /etc/hosts || echo "${line}" >> /etc/hosts'`;
  return serviceDropIn(service, "own-name", { Service: { ExecStartPre: command } });
}

/** Clients call agents and frameworks by address, and masters and web UIs by name. */
function opensslConfiguration({ hostname, fqdn, privateIp }: MachineFacts): string {
  return [
    `# ${GENERATED}`,
    "[req]",
    "prompt = no",
    "distinguished_name = subject",
    "[subject]",
    // The limit is 64 characters, and a name with its domain can be longer.
    `CN = ${hostname}`,
    "[machine]",
    "basicConstraints = critical, CA:FALSE",
    "keyUsage = critical, digitalSignature, keyEncipherment",
    "extendedKeyUsage = serverAuth, clientAuth",
    "subjectKeyIdentifier = hash",
    "authorityKeyIdentifier = keyid",
    `subjectAltName = DNS:${fqdn}, IP:${privateIp}`,
    "",
  ].join("\n");
}
