import { ErrorDetails } from "../../core/errors";

/** The three formats write constraints differently, and only applications have routes. */
export type JsonFormat = "application" | "pod" | "job";

/** The names of the API in messages, each with what JSON has in its place. A name after a slash is a part of a user's ID. */
const WORDS: ReadonlyArray<readonly [RegExp, string]> = [
  [/MarathonContainerType\.(\w+)/g, '"type": "$1" in container'],
  [/MarathonDiskType\.MOUNT/g, '"mount"'],
  [/MarathonDiskType\.PATH/g, '"path"'],
  [/M\w+Network\.host\(\)/g, '{ "mode": "host" }'],
  [/M\w+Network\.bridge\(\)/g, '{ "mode": "container/bridge" }'],
  [/M\w+Network\.container\(\)/g, '{ "mode": "container" }'],
  [/MarathonConstraint\.is\(\)/g, "the operator IS"],
  [/MarathonUnreachableStrategy\.disabled\(\)/g, '"unreachableStrategy": "disabled"'],
  [/MetronomeConcurrencyPolicy\.(\w+)/g, '"concurrencyPolicy": "$1"'],
  [/persistent\.pathLike/g, "persistent.constraints"],
  [/seccompProfileName/g, "seccomp.profileName"],
  [/seccompUnconfined/g, "seccomp.unconfined"],
  [/the ipcMode/g, "the ipcInfo.mode"],
  [/command, httpPath, and tcp/g, "exec, http, and tcp"],
  [/envSecrets/g, "env"],
  [/use secretEnv/g, "use the option secretEnv"],
  [/(?<!\S)(healthChecks|readinessChecks|check)\.(gracePeriod|interval|timeout|delay)\b/g, "$1.$2Seconds"],
  [/\.(inactiveAfter|expungeAfter|activeDeadline|startingDeadline)\b/g, ".$1Seconds"],
  [/^(backoff|taskKillGracePeriod)\b/g, "$1Seconds"],
  [/^maxLaunchDelay(?= of the application)/g, "maxLaunchDelaySeconds"],
  [/^schedule\./g, "schedules[0]."],
];

const CONSTRAINT = /MarathonConstraint\.(unlike|groupBy)\("([^"]*)", (?:"([^"]*)"|(\d+))\)/g;

/** The checks describe properties. This returns their message for somebody who writes JSON. */
export function inJsonWords(details: ErrorDetails, format: JsonFormat): ErrorDetails {
  const { what, fix } = details.inJson ?? details;
  const needsRoutes = format === "application" && /(?<!\S)`?routes?\b/.test(fix);
  const option = needsRoutes ? ". For a file, set routes in the option routesById, under the application's ID" : "";
  return { ...details, what: translate(what, format), fix: `${translate(fix, format)}${option}`, inJson: undefined };
}

function translate(message: string, format: JsonFormat): string {
  const constraint = (_: string, method: string, fieldName: string, text?: string, count?: string) => {
    const fields = { fieldName, operator: method === "unlike" ? "UNLIKE" : "GROUP_BY", value: text ?? count };
    return JSON.stringify(format === "pod" ? fields : Object.values(fields));
  };
  return WORDS.reduce((text, [name, json]) => text.replace(name, json), message.replace(CONSTRAINT, constraint));
}
