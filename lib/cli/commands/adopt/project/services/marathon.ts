import { CATALOGUE } from "../../../../../marathon/options/option-catalogue";
import { hasSecret } from "../../inventory";
import { Code, Name, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { authentication, FrameworkKind, mesosUser, optionValue } from "./frameworks";
import { secretIn } from "./secrets";
import { numberOf, optional, Settings } from "./settings";
import { marathonPackages } from "./software";
import { duration } from "./values";

export const MARATHON: FrameworkKind = {
  title: "Marathon",
  libprocessPort: 9090,
  names: { frameworkName: "framework_name", hostname: "hostname", master: "master", zk: "zk" },
  unsupported: /^(ssl_keystore_path|MESOSPHERE_KEYSTORE_PATH|plugin_dir)$/,
  properties: (settings) => ({
    packages: marathonPackages(settings),
    httpPort: settings.property("http_port", "8080", numberOf),
    httpsPort: settings.property("https_port", "8443", numberOf),
    httpCredentials: httpCredentials(settings),
    authentication: mesosLogin(settings),
    sentry: secret(settings, "sentry"),
    metricsDatadogApiKey: secret(settings, "metrics_datadog_api_key"),
    ...metrics(settings),
    logstash: settings.property("logstash", undefined, logstash),
    options: unlessEmpty({ mesosUser: mesosUser(settings, "mesos_user"), ...options(settings) }),
    extraFlags: unlessEmpty(extraFlags(settings)),
  }),
};

function secret(settings: Settings, name: string): Code {
  const setting = settings.take(name);
  // The whole value is the secret, also if only a part of it looks like a password.
  const code = setting && secretIn(settings, name, { ...setting, value: "(secret 0)" });
  return code && new OptionalSetting(code, name, false);
}

function httpCredentials(settings: Settings): Code {
  const [ofOption, ofVariable] = ["http_credentials", "MESOSPHERE_HTTP_CREDENTIALS"].map((name) => settings.take(name));
  const setting = ofOption ?? ofVariable;
  if (setting === undefined) {
    return undefined;
  }
  const [user] = setting.value.split(":");
  if (hasSecret(user)) {
    settings.note(
      "first",
      "The user of http_credentials is unknown, so the project omits the login. Set `httpCredentials` in main.ts.",
    );
    return undefined;
  }
  const password = secretIn(settings, "http_credentials", { ...setting, value: `${user}:(secret 0)` });
  return password && new OptionalSetting({ user, password }, `the login ${user} of http_credentials`, true);
}

function mesosLogin(settings: Settings): Code {
  ["mesos_authentication", "disable_mesos_authentication"].forEach((name) => settings.take(name));
  const inline = settings.take("mesos_authentication_secret");
  const [principal, file] = ["principal", "secret_file"].map((name) => settings.text(`mesos_authentication_${name}`));
  if (principal !== undefined && (file ?? inline) !== undefined && settings.daemon.settings.mesos_authentication === undefined) {
    settings.note("change", "The project turns mesos_authentication on, because Marathon has a principal and a secret.");
  }
  return authentication(settings, principal, file, inline && ["mesos_authentication_secret", inline]);
}

function metrics(settings: Settings): Properties {
  const text = settings.text("reporter_graphite");
  const url = text !== undefined && URL.canParse(text) ? new URL(text) : undefined;
  if (text !== undefined && url === undefined) {
    settings.omit("reporter_graphite", "it is not a URL", false);
  }
  const [prefix, interval] = ["prefix", "interval"].map((name) => url?.searchParams.get(name) ?? undefined);
  const server = url && { host: url.hostname, port: url.port === "" ? undefined : Number(url.port) };
  const reporter = (value: Code) => server && optional("graphite", String(text), value);
  settings.take("disable_metrics_statsd");
  if (settings.take("metrics_statsd") !== undefined) {
    const [host, port, every] = ["host", "port", "transmission_interval_ms"].map((name) =>
      settings.text(`metrics_statsd_${name}`),
    );
    const statsd = { host, port: port && numberOf(port), transmissionInterval: every && duration(Number(every)) };
    return { graphite: reporter(server), statsd: optional("metrics_statsd_host", String(host), statsd) };
  }
  return url?.protocol === "udp:"
    ? { statsd: reporter(server) }
    : { graphite: reporter({ ...server, prefix, interval: interval && duration(Number(interval) * 1000) }) };
}

function logstash(text: string): Code {
  const [, protocol, host = text, port] = /^(udp|tcp|ssl):\/\/([^:/]+):(\d+)\/?$/.exec(text) ?? [];
  return {
    host,
    port: Number(port ?? 0),
    protocol: (protocol ?? "udp") === "udp" ? undefined : new Name(`LogstashProtocol.${protocol.toUpperCase()}`),
  };
}

function options(settings: Settings): Properties {
  const entries = settings.names("settings").flatMap((name): Array<[string, Code]> => {
    const toggle = CATALOGUE.find((row) => row.bare === "toggle" && `disable_${row.name}` === name);
    const row = toggle ?? CATALOGUE.find((each) => each.name === name);
    if (row === undefined) {
      return [];
    }
    if (row.property === undefined) {
      settings.omit(name, row.derived === undefined ? `Marathon ${row.removed} removed it` : "it has no effect alone", false);
      return [];
    }
    const text = settings.text(name);
    if (/^https?_address$/.test(name) && text === "0.0.0.0") {
      return [];
    }
    return [[row.property, optionValue(row, row.bare === undefined || text === undefined ? text : String(toggle === undefined))]];
  });
  return Object.fromEntries(entries);
}

/** An option without a value is empty text here. */
function extraFlags(settings: Settings): Properties {
  const names = settings.names("settings");
  return Object.fromEntries(
    names.map((name) => [name, settings.property(name, undefined, (text) => (text === "true" ? "" : text))]),
  );
}
