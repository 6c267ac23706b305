import { mkdirSync, writeFileSync } from "fs";
import { dirname, join } from "path";
import { Certificate } from "../../support/keys/certificate";
import { Bench } from "../../support/machine";
import { INTERNET, LINK_LOCAL } from "../../support/machine/internet";
import { output } from "../../support/tools";
import { FakeAws } from "./fake-aws";

/** The host names of the AWS endpoints that machines use in these tests. */
export const AWS_NAMES = Object.keys(INTERNET.names).filter((name) => name.endsWith(".amazonaws.com"));

/** Makes a fake AWS listen at the addresses where a bench's machines expect it. */
export async function connect(aws: FakeAws, { namespaces }: Bench, certificate: string): Promise<void> {
  await aws.listenAt([
    { namespace: namespaces.router, address: LINK_LOCAL.metadata, port: 80 },
    { namespace: namespaces.internet, address: INTERNET.aws, port: 443, certificate },
  ]);
}

/** Makes a machine's image trust an authority. OpenSSL finds the certificate by the hash of its subject name. */
export function trust(image: string, { certificate }: Certificate): void {
  const hash = output("openssl", ["x509", "-noout", "-subject_hash"], { input: certificate }).trim();
  mkdirSync(join(image, "etc/ssl/certs"), { recursive: true });
  writeFileSync(join(image, `etc/ssl/certs/${hash}.0`), certificate);
}

/** The same for apt, which reads only the bundle. Packages can generate the bundle again. */
export function trustEverywhere(image: string, authority: Certificate): void {
  trust(image, authority);
  for (const path of ["etc/ssl/certs/ca-certificates.crt", "usr/local/share/ca-certificates/vendors.crt"]) {
    mkdirSync(dirname(join(image, path)), { recursive: true });
    writeFileSync(join(image, path), authority.certificate);
  }
}
