import { CATALOGUE } from "../../../../../metronome/options/resolve-options";
import { Code, Properties, unlessEmpty } from "../code/code";
import { authentication, FrameworkKind, mesosUser, optionValue } from "./frameworks";
import { numberOf, optional, Settings } from "./settings";
import { unpacked } from "./software";
import { duration } from "./values";

const HTTP_PORT = /^-D(?:play\.server\.)?http\.port=(\d+)$/;

export const METRONOME: FrameworkKind = {
  title: "Metronome",
  libprocessPort: 9091,
  names: {
    frameworkName: "METRONOME_FRAMEWORK_NAME",
    hostname: "METRONOME_LEADER_ELECTION_HOSTNAME",
    master: "METRONOME_MESOS_MASTER_URL",
    zk: "METRONOME_ZK_URL",
  },
  unsupported: /^METRONOME_PLAY_SERVER_HTTPS_KEYSTORE_PATH$/,
  javaOptions: ({ daemon }) => (daemon.javaOptions ?? []).filter((option) => !HTTP_PORT.test(option)),
  properties: (settings) => ({
    archive: unpacked(settings),
    httpPort: httpPort(settings),
    authentication: mesosLogin(settings),
    statsd: statsd(settings),
    options: unlessEmpty({ mesosUser: mesosUser(settings, "METRONOME_MESOS_USER"), ...options(settings) }),
  }),
};

function httpPort(settings: Settings): Code {
  const option = settings.daemon.javaOptions?.map((each) => HTTP_PORT.exec(each)?.[1]).find(Boolean);
  const variable = settings.text("METRONOME_PLAY_SERVER_HTTP_PORT");
  const port = option ?? variable ?? "9000";
  return port === "9000" ? undefined : optional("the HTTP port", port, numberOf(port));
}

function mesosLogin(settings: Settings): Code {
  const [enabled, principal, file] = ["ENABLED", "PRINCIPAL", "SECRET_FILE"].map((name) =>
    settings.text(`METRONOME_MESOS_AUTHENTICATION_${name}`),
  );
  if (enabled !== "true" && principal !== undefined && file !== undefined) {
    settings.note("change", "The project turns authentication on, because Metronome has a principal and a secret.");
  }
  return authentication(settings, principal, file);
}

function statsd(settings: Settings): Code {
  if (settings.text("METRONOME_STATSD_ENABLED") !== "true") {
    return undefined;
  }
  const names = ["STATSD_HOST", "STATSD_PORT", "METRIC_PREFIX", "STATSD_TRANSMISSION_INTERVAL_MS"];
  const [host = "localhost", port, prefix, interval] = names.map((name) => settings.text(`METRONOME_${name}`));
  const value = { host, port: port && numberOf(port), prefix, transmissionInterval: interval && duration(Number(interval)) };
  return optional("METRONOME_STATSD_HOST", host, value);
}

function options(settings: Settings): Properties {
  const entries = settings.names("settings").flatMap((name): Array<[string, Code]> => {
    const row = CATALOGUE.find((each) => each.name === name);
    if (row?.property !== undefined) {
      return [[row.property, optionValue(row, settings.text(name))]];
    }
    if (row !== undefined) {
      settings.omit(name, row.derived === undefined ? "Metronome ignores it" : "it has no effect alone", false);
    }
    return [];
  });
  return Object.fromEntries(entries);
}
