import { readdirSync, readFileSync } from "fs";
import { join } from "path";

export const ROOT = join(__dirname, "../..");
const STATE = "/var/lib/mesos-constructs";

/** A path in full, without what follows its first name below the library's folder. Random endings are left out too. */
const FULL_PATH =
  /\/(?:var\/lib|etc)\/mesos-constructs\/[\w.-]*\w|(?:\/etc|\/run\}?)\/mesos-constructs(?:-[\w.-]*[a-z]|(?=\.\$))/g;

/** The ways in which programs name a file below `STATE`. A new way needs a new pattern here. */
const BELOW_STATE = [
  /\$(?:STATE|records)"?\/([a-z][\w.-]*)/g,
  /\btrack (files|directories|places|services) /g,
  /\b(?:STATE|state) \+ "\/([\w.-]+)/g,
  /\bRECORDS \+ "([\w.-]*\w)/g,
  /\bjoin\(state, "([\w.-]+)"/g,
  /"%s\/([\w.-]+)[^"]*" % \(state\b/g,
  /^RECORD_NAME = "([\w.-]+)"/gm,
];

/** These hide a path from the patterns above. */
const INDIRECT_NAMES = {
  CURL_HOME: "/etc/mesos-constructs/ecr-login",
  held_record_path: `${STATE}/drained-agents.json`,
  locked_record: "/run/mesos-constructs-recovery.lock",
  record_of: `${STATE}/downloads`,
  contents_of: `${STATE}/contents`,
  $SECRETS: "/etc/mesos-constructs/secrets.json",
};

/** These only describe machines, and never reach one. */
const WITHOUT_MACHINES = /^(lib\/testing|cli\/commands\/(adopt|review))\//;

/** The product's source files without their comments, by path. */
function sources(): Array<[string, string]> {
  return ["lib", "cli", "programs"]
    .flatMap((folder) => readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" }).map((path) => join(folder, path)))
    .filter((path) => /\.(ts|py|sh|groovy)$/.test(path) && !WITHOUT_MACHINES.test(path))
    .map((path) => [path, readFileSync(join(ROOT, path), "utf8").replace(/^\s*(#|\/\/|\/?\*[ *]).*/gm, "")]);
}

function pathsIn(source: string): string[] {
  return [
    ...(source.match(FULL_PATH) ?? []).map((path) => path.replace("}", "").replace(/\.X+$/, "")),
    ...BELOW_STATE.flatMap((pattern) => [...source.matchAll(pattern)].map(([, name]) => `${STATE}/${name}`)),
  ];
}

/** Each file of state that the code names, with the source files that name it directly or through a constant. */
export function stateInCode(): Map<string, Set<string>> {
  const all = sources();
  const exported = all.flatMap(([, source]) =>
    [...source.matchAll(/^export const (\w+) = ("\/.*");$/gm)].flatMap(([, name, value]) =>
      pathsIn(value).map((path) => [name, path]),
    ),
  );
  const names = [...exported, ...Object.entries(INDIRECT_NAMES)];
  const users = new Map<string, Set<string>>();
  for (const [file, source] of all) {
    // A name that is a whole string is not the constant.
    const indirect = names.filter(
      ([name]) => source.includes(name) && new RegExp(`(?<!\\w|"(?=\\w+"))${name.replace("$", "\\$")}\\b`).test(source),
    );
    for (const path of [...pathsIn(source), ...indirect.map(([, each]) => each)]) {
      users.set(path, (users.get(path) ?? new Set<string>()).add(file));
    }
  }
  return users;
}
