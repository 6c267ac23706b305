import { checkValue } from "../settings/check-value";
import { HostSettings, replaces, SecretValue, withKeptOptions } from "../settings/kept-settings";
import { text } from "../settings/value-types";
import { StatefulModel } from "./framework-model";
import { Variable } from "./framework-role";

const JAVA_OPTION = text(/^\S+$/, "an option without spaces, at which the start script splits", "-Dname=value");

/** A framework needs no password for a URL that `adoptedSettings` replace. */
export function withoutReplacedLogins<Model extends StatefulModel>(
  model: Model,
  host: HostSettings,
  names: { readonly master: string; readonly zk: string },
): Model {
  return {
    ...model,
    masters: replaces(host, names.master) ? { zkUrl: model.masters.zkUrl } : model.masters,
    zkAuthentication: replaces(host, names.zk) ? undefined : model.zkAuthentication,
  };
}

/** Returns the library's variables that still count, with JAVA_OPTS. If that has a password, it is among the `secrets` instead. */
export function frameworkVariables(
  path: string,
  host: HostSettings,
  variables: readonly Variable[],
  javaOpts: readonly string[],
): { readonly plain: Variable[]; readonly secrets: Record<string, SecretValue> } {
  checkValue(path, { "adoptedSettings: javaOpts": host.javaOpts }, JAVA_OPTION);
  const options = withKeptOptions(host, javaOpts).join(" ");
  const plain = variables.filter(([name]) => !replaces(host, name));
  return host.secretJavaOpts.length === 0
    ? { plain: [...plain, ["JAVA_OPTS", options]], secrets: {} }
    : { plain, secrets: { JAVA_OPTS: [options, ...host.secretJavaOpts.flatMap((secret) => [" ", secret])] } };
}
