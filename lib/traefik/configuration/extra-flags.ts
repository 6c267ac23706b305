import { TOKEN_WORD } from "../../core/tokens";
import { orOpenCluster } from "../../mesos/closed/open-choice";
import { Entry, passThrough, reserve, Reserved } from "../../settings/pass-through";
import { literal, text } from "../../settings/value-types";
import catalogue from "../catalogue.json";

const FLAG = text(/^[A-Za-z][A-Za-z0-9.]+$/, "the long name of a flag, without hyphens", "metrics.prometheus");

/** Terraform would insert the value of a reference without systemd's escapes. */
const VALUE = literal(text(new RegExp(String.raw`^(?!.*\$\{${TOKEN_WORD})\P{Cc}*$`, "u"), "one line of literal text", '"30s"'));

/** Flags override traefik.toml, and ignore case. */
const RESERVED: readonly Reserved[] = [
  (flag) =>
    catalogue
      .filter(({ name }) => `marathon.${name}`.toLowerCase() === flag.toLowerCase())
      .map(({ property }) => `use ${property}`)[0],
  reserve(
    [/^(configFile|checkNewVersion)$/i, { leaveOut: "the library writes traefik.toml from the properties" }],
    [/^(default)?entryPoints$/i, "use httpPort, https, and apiPort"],
    [/^(api|ping|web)(\.(entryPoint|dashboard|address|readOnly|path|certFile|keyFile))?$/i, "use apiPort"],
    [/^logLevel$|^debug$/i, "use logLevel"],
    [/^accessLog$/i, "use accessLog"],
    [/^marathon(\.endpoint)?$/i, "use marathon"],
    [/^marathon\.domain$/i, "use domain"],
    [/^marathon\.(filename|templateVersion)$/i, "use template and templateVersion"],
    [/^marathon\.basic/i, "use basicAuth"],
    [/^marathon\.dcosToken$/i, "use dcosToken"],
    [/^marathon\.tls/i, "use marathonTls"],
  ),
];

const SECTIONS_OF_2 =
  "accessLog api certificatesResolvers entryPoints experimental global hostResolver log metrics ping providers serversTransport tracing";

/** Traefik 2 ignores unknown sections of its file, and fails on other unknown options. */
const RESERVED_IN_2: readonly Reserved[] = [
  reserve(
    [/^providers\.marathon\.defaultRule$/i, "use domain and groupsAsSubDomains"],
    [/^providers\.file\b|^global\b/i, { leaveOut: "the library writes these options" }],
    [/^entryPoints\.(https?|traefik|public)(\.address|\.http(\.redirections.*)?)?$/i, "use httpPort, https, and apiPort"],
    [/^entryPoints\.public\.(?!transport\.)/i, { leaveOut: "only `transport` of the public entry point can change" }],
    [/^api\.insecure$|^ping\.manualRouting$/i, "use apiPort"],
    [/^log(\.level)?$/i, "use logLevel"],
    [/^providers$/i, "use marathon"],
  ),
  (flag) => RESERVED.map((fixFor) => fixFor(flag.replace(/^providers\.(?=marathon)/i, ""))).find(Boolean),
];

/** With `publicHttps`, both processes get the flags for metrics. */
const PUBLIC = reserve([
  /^metrics\.prometheus\.(entryPoint|manualRouting)$/i,
  { leaveOut: "with publicHttps, the metrics are on apiPort and apiPort + 2" },
]);

const FLAG_OF_2 = text(
  new RegExp(`^(${SECTIONS_OF_2.replaceAll(" ", "|")})(\\.[a-z0-9]+)*$`, "i"),
  "the long name of a flag of Traefik 2, without hyphens",
  "metrics.prometheus",
);

const CLOSED = reserve([
  /^(providers\.)?rest\b/i,
  { leaveOut: orOpenCluster("clients of a hardened cluster must not change routes without authentication") },
]);

/** Checks the user's flags. */
export function traefikFlags(
  path: string,
  extraFlags: Record<string, string> | undefined,
  { isVersion2, isClosed, isPublic }: Readonly<Record<"isVersion2" | "isClosed" | "isPublic", boolean>>,
): Entry[] {
  const reserved = [...(isVersion2 ? RESERVED_IN_2 : RESERVED), ...(isClosed ? [CLOSED] : []), ...(isPublic ? [PUBLIC] : [])];
  return passThrough(path, { extraFlags }, { name: isVersion2 ? FLAG_OF_2 : FLAG, value: VALUE, reserved });
}
