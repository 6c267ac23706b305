import { unlessEmpty } from "../code/code";
import { FrameworkKind, settingOf } from "./frameworks";
import { unpacked } from "./software";
import { numberOf } from "./values";

const HTTP_PORT = "METRONOME_PLAY_SERVER_HTTP_PORT";

export const METRONOME: FrameworkKind = {
  title: "Metronome",
  libprocessPort: 9091,
  names: {
    frameworkName: "METRONOME_FRAMEWORK_NAME",
    zk: "METRONOME_ZK_URL",
    hasLogin: "METRONOME_MESOS_AUTHENTICATION_ENABLED",
    principal: "METRONOME_MESOS_AUTHENTICATION_PRINCIPAL",
    secretFile: "METRONOME_MESOS_AUTHENTICATION_SECRET_FILE",
  },
  hasOnlyHttps: (instance) => !(Number(settingOf(instance, HTTP_PORT)) > 0),
  properties: (settings) => ({
    protectJobs: false,
    archive: unpacked(settings),
    httpPort: settings.property(HTTP_PORT, numberOf, "9000"),
    options: unlessEmpty({
      mesosUser: settings.property("METRONOME_MESOS_USER", String, "root"),
      ...settings.catalogued("settings"),
    }),
  }),
};
