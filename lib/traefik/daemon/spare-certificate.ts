import { Section } from "../configuration/version-2-options";

/**
 * A certificate for a process of Traefik 2 that serves no HTTPS. Without one, Traefik generates an RSA key before each change of its routes.
 * On a busy machine, that takes so long that the old tasks of a release have ended before the new ones get requests.
 */
export function spareCertificate(service: string): { readonly unit: Record<string, string>; readonly tls: Section } {
  const [certFile, keyFile] = ["certificate", "key"].map((name) => `/run/${service}/${name}.pem`);
  return {
    unit: {
      RuntimeDirectory: service,
      ExecStartPre: `/usr/bin/openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=unused -out ${certFile} -keyout ${keyFile}`,
    },
    tls: { stores: { default: { defaultCertificate: { certFile, keyFile } } } },
  };
}
