import lt from "semver/functions/lt";
import { Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { checkSecret } from "../../machine/secrets/secret";
import { checkValue } from "../../settings/check-value";
import { PublicSetting, SettingDefinition } from "../../settings/flag-entry";
import { integer, literal, text } from "../../settings/value-types";
import catalogue from "../catalogue.json";
import { TraefikLogLevel, TraefikMarathonOptions } from "../traefik-props";

/** An option that Traefik reads as it is. */
type PlainOption = PublicSetting<SettingDefinition> & { readonly since?: string };

/** Older versions read durations as a number of seconds. */
const DURATIONS_SINCE = "1.3.0";

const QUIET_LEVELS: readonly TraefikLogLevel[] = [TraefikLogLevel.WARN, TraefikLogLevel.ERROR];

const TAG_FILTER = text(/^tag[=!]=[!-~]+$/, "a filter for tags", "tag==public or tag!=internal-*");
const USER = text(/^[^:\s\p{Cc}]+$/u, "a user name without spaces and colons", "traefik");

export const CA_FILE = "/etc/traefik/marathon-ca.pem";
export const TEMPLATE_FILE = "/etc/traefik/marathon.tmpl";

/** Throws an error for an option that this version would silently ignore. */
export function checkSince(path: string, version: string, since: string, option: string, value: unknown): void {
  if (value !== undefined && lt(version, since)) {
    throw new ConfigurationError(path, {
      what: `${option} requires Traefik ${since} or later`,
      got: version,
      fix: "use a later 1.x version, or remove it",
    });
  }
}

/** Returns the section `[marathon]` of traefik.toml. */
export function marathonSection(
  path: string,
  version: string,
  logLevel: TraefikLogLevel,
  options: TraefikMarathonOptions,
): Record<string, unknown> {
  const { basicAuth, constraints, dcosToken, filterMarathonConstraints, marathonTls, template, templateVersion } = options;
  const plain = (catalogue as PlainOption[]).map((option) => [option.name, plainValue(path, version, option, options)]);

  checkSince(path, version, "1.4.0", "marathonTls.ca", marathonTls?.ca);
  checkSince(path, version, "1.6.0", "templateVersion", templateVersion);
  checkValue(path, { constraints }, TAG_FILTER);
  checkValue(path, { templateVersion }, literal(integer({ min: 1, max: 2 })));
  if (filterMarathonConstraints === true && (constraints ?? []).length === 0) {
    throw new ConfigurationError(path, {
      what: "filterMarathonConstraints requires constraints",
      fix: 'set them, for example to ["tag==rack_id:CLUSTER:rack-1"], or remove it',
    });
  }
  if (templateVersion !== undefined && template === undefined) {
    throw new ConfigurationError(path, { what: "templateVersion requires template", fix: "set it, or remove templateVersion" });
  }

  if (basicAuth !== undefined) {
    checkValue(path, { "basicAuth.user": basicAuth.user }, USER);
    checkSecret(path, "basicAuth.password", basicAuth.password);
  }
  if (dcosToken !== undefined) {
    checkSecret(path, "dcosToken", dcosToken);
  }
  if ((basicAuth ?? dcosToken) !== undefined && !QUIET_LEVELS.includes(logLevel)) {
    throw new ConfigurationError(path, {
      what: "logLevel must be WARN or ERROR with basicAuth or dcosToken, because Traefik would log the secret",
      got: logLevel,
      fix: "use TraefikLogLevel.WARN or TraefikLogLevel.ERROR",
    });
  }

  return {
    ...Object.fromEntries(plain),
    filename: template === undefined ? undefined : TEMPLATE_FILE,
    templateVersion,
    dcosToken,
    basic: basicAuth && { httpBasicAuthUser: basicAuth.user, httpBasicPassword: basicAuth.password },
  };
}

function plainValue(path: string, version: string, option: PlainOption, options: TraefikMarathonOptions): unknown {
  const { property, since = "1.0.0", default: byDefault } = option;
  const value = (options as Readonly<Record<string, unknown>>)[property];
  checkSince(path, version, since, property, value);
  if (!(value instanceof Duration)) {
    return value ?? byDefault;
  }
  const seconds = value.toSeconds();
  if (!lt(version, DURATIONS_SINCE)) {
    return `${seconds}s`;
  }
  if (!Number.isInteger(seconds)) {
    throw new ConfigurationError(path, {
      what: `${property} must be in whole seconds for Traefik ${version}`,
      got: value.toString(),
      fix: `use for example Duration.seconds(${Math.ceil(seconds)}), or Traefik ${DURATIONS_SINCE} or later`,
    });
  }
  return seconds;
}
