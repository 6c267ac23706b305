import { hasSecret } from "../../inventory";
import { Code, OptionalSetting, Properties, unlessEmpty } from "../code/code";
import { rowOf } from "../comparison/meaning";
import { FrameworkKind } from "./frameworks";
import { Settings } from "./settings";
import { marathonPackages } from "./software";
import { numberOf } from "./values";

export const MARATHON: FrameworkKind = {
  title: "Marathon",
  libprocessPort: 9090,
  names: {
    frameworkName: "framework_name",
    zk: "zk",
    hasLogin: "mesos_authentication",
    principal: "mesos_authentication_principal",
    secretFile: "mesos_authentication_secret_file",
  },
  hasOnlyHttps: ({ daemon }) => "disable_http" in daemon.settings,
  properties: (settings, hasPrincipal) => ({
    resilientApplications: false,
    packages: marathonPackages(settings),
    httpPort: settings.property("http_port", numberOf, "8080"),
    httpCredentials: httpCredentials(settings),
    options: unlessEmpty({
      mesosUser: settings.property("mesos_user", String, "root"),
      // On other machines, such as those after a move, a Marathon with a principal would get a different role.
      mesosRole: hasPrincipal && !("mesos_role" in settings.daemon.settings) ? new OptionalSetting("*") : undefined,
      ...disabled(settings),
      ...settings.catalogued("settings"),
    }),
    // An option without a value is empty text here.
    extraFlags: unlessEmpty(settings.rest("settings", (text) => (text === "true" ? "" : text))),
  }),
};

/** The library's own requests use these credentials too. */
function httpCredentials(settings: Settings): Code {
  const [ofOption, ofVariable] = ["http_credentials", "MESOSPHERE_HTTP_CREDENTIALS"].map((name) => settings.take(name));
  const [user, marker] = (ofOption ?? ofVariable)?.split(":") ?? [];
  const password = settings.secretIn(marker);
  return password && !hasSecret(user) ? settings.optional("http_credentials", { user, password }) : undefined;
}

function disabled(settings: Settings): Properties {
  const entries = settings.names("settings").flatMap((name) => {
    const { property, bare } = rowOf("marathon", name.replace(/^disable_/, "")) ?? {};
    return name.startsWith("disable_") && bare === "toggle" && property ? [[property, settings.property(name, () => false)]] : [];
  });
  return Object.fromEntries(entries);
}
