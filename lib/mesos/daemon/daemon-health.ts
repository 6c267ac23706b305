import { HealthTls } from "../../machine/health-check";
import { ResolvedFlag } from "../flags/resolve-flags";

/** TLS requires the host name in the certificate. Otherwise, callers use the address, which does not depend on DNS. */
export function urlOf(tls: HealthTls | undefined, host: string, port: number): string {
  return `${tls === undefined ? "http" : "https"}://${host}:${port}`;
}

/** TLS settings for clients of a daemon. They are the same as those of the daemon. */
export function daemonTls(libprocess: readonly ResolvedFlag[], isAdopted = false): HealthTls | undefined {
  const value = (...names: readonly string[]) =>
    libprocess.find(({ name }) => names.some((suffix) => name.replace(/^LIBPROCESS_/, "") === `SSL_${suffix}`))?.value;
  const isOn = (...names: readonly string[]) => names.some((name) => ["true", "1"].includes(value(name) ?? ""));
  if (!isOn("ENABLED")) {
    return undefined;
  }
  return {
    verify: isOn("VERIFY_SERVER_CERT", "VERIFY_CERT") || isOn("REQUIRE_CLIENT_CERT", "REQUIRE_CERT"),
    authority: value("CA_FILE"),
    certificate: value("CERT_FILE"),
    key: value("KEY_FILE"),
    ...(isAdopted && value("CA_FILE") === undefined ? { needsNoAuthority: true } : {}),
    ...(isOn("SUPPORT_DOWNGRADE") ? { downgrade: true } : {}),
  };
}
