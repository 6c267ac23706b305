import { ConfigurationError } from "../core/errors";
import { Download, SecretText } from "../machine/machine-fragment";
import { jsonWithSecrets } from "../machine/secrets/json-secrets";
import { checkDownload } from "../packages/software";
import { checkValue } from "../settings/check-value";
import { literal, text } from "../settings/value-types";
import { MarathonPlugins } from "./marathon-props";
import { MarathonOption } from "./options/resolve-options";

/** Plugins on a machine. */
export interface MarathonPluginFiles {
  readonly downloads: readonly Download[];
  readonly configuration: { readonly path: string; readonly content: ReadonlyArray<string | SecretText> };
  readonly options: readonly MarathonOption[];
}

const CLASS = literal(
  text(/^[A-Za-z_$][\w$]*(\.[A-Za-z_$][\w$]*)+$/, "the full name of a class", "mesosphere.marathon.plugin.auth.Authenticator"),
);
const FILE_NAME = /\/([\w.+-]+\.jar)([?#].*)?$/;
const JAR = literal(text(FILE_NAME, "a URL that ends with the name of a jar", "https://files.example.com/auth-plugin-1.0.jar"));

export function resolvePlugins(path: string, serviceName: string, { jars, plugins }: MarathonPlugins): MarathonPluginFiles {
  if (jars.length === 0 || Object.keys(plugins).length === 0) {
    throw new ConfigurationError(path, {
      what: "plugins requires at least one jar and one plugin",
      fix: "set both, or remove `plugins`",
    });
  }
  for (const [name, { plugin = "", implementation = "" }] of Object.entries(plugins)) {
    const property = `plugins.plugins.${name}`;
    checkValue(path, { [`${property}.plugin`]: plugin, [`${property}.implementation`]: implementation }, CLASS);
  }
  checkValue(path, { "plugins.jars": jars.map(({ url = "" }) => url) }, JAR);
  const directory = `/etc/${serviceName}/plugins`;
  const configuration = `/etc/${serviceName}/plugins.json`;
  return {
    downloads: jars.map(({ url, sha256 }) => {
      const [, file = ""] = FILE_NAME.exec(url) ?? [];
      return { ...checkDownload(path, `the jar ${file}`, { url, sha256 }), path: `${directory}/${file}`, kind: "file" };
    }),
    configuration: { path: configuration, content: jsonWithSecrets({ plugins }) },
    options: [
      { name: "plugin_dir", value: directory },
      { name: "plugin_conf", value: configuration },
    ],
  };
}
