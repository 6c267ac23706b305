import { parseJson } from "../../../../lib/core/parse-json";
import { Value, Versions } from "../reading/values";
import { Consequence } from "./services";
import { say } from "./step";

/** The file in which `machine/secrets/secret-files.ts` describes the files with passwords, one on each line. */
const SECRETS_FILE = "/etc/mesos-constructs/secrets.json";

/** The variables and files with a URL of ZooKeeper. A password or a new version moves a URL from one of them to another. */
const SETTINGS = {
  state: /^(MARATHON_ZK|METRONOME_ZK_URL|STATE_ZK_URL|zk)$/,
  masters: /^(MARATHON_MASTER|METRONOME_MESOS_MASTER_URL|MESOS_ZK_URL|master|mesos-zk)$/,
};

const ZK_URL = /^(?:(\w+)=["']?)?zk:\/\/(?:.*@)?([^/\s]+)(\/[^\s"']*)/gm;

/** Where a service stores its state, or finds the masters. */
export interface Znode {
  readonly service: string;
  readonly purpose: string;
  /** The trigger that has the URL. */
  readonly key: string;
  readonly hosts: readonly string[];
  readonly path: string;
}

/** What follows if services get a different path or ensemble. An ensemble stays the same while it keeps one of its members. */
export function ofNewZnodes({ before, after }: Versions): Consequence[] {
  const wanted = znodesIn(after);
  const [moved, hidden] = [new Set<string>(), new Set<string>()];
  for (const { service, purpose, key, hosts, path } of znodesIn(before)) {
    const successors = wanted.filter((each) => each.service === service && each.purpose === purpose);
    if (successors.length === 0) {
      if (after.get(key).isUnknown) {
        hidden.add(service);
      }
    } else if (!successors.some((each) => each.path === path && each.hosts.some((host) => hosts.includes(host)))) {
      moved.add(service);
    }
  }
  const listOf = (services: Set<string>) => [...services].join(", ");
  return [
    ...(moved.size > 0
      ? [
          say`The path or ensemble in ZooKeeper changes for ${listOf(moved)}. A service finds neither its state nor its cluster there.`,
        ]
      : []),
    ...(hidden.size > 0
      ? [say`The plan does not show whether the path and ensemble in ZooKeeper stay for ${listOf(hidden)}.`]
      : []),
  ].map((text) => ({ text, risk: "unknown" }));
}

export function znodesIn(contents: Value): Znode[] {
  return contents.keys.flatMap((key) =>
    filesIn(key, contents.get(key).text).flatMap(([file, text]) => {
      const service = /^\/etc\/(?:default\/)?([^/]+)/.exec(file)?.[1].replace(/^mesos-(master|agent|slave)$/, "mesos");
      return [...text.matchAll(ZK_URL)].flatMap(([, variable, members, path]) => {
        const name = variable ?? file.slice(file.lastIndexOf("/") + 1);
        const purpose = Object.entries(SETTINGS).find(([, names]) => names.test(name))?.[0];
        const hosts = members.split(",").map((member) => member.replace(/:\d+$/, ""));
        return service === undefined || purpose === undefined ? [] : { service, purpose, key, hosts, path };
      });
    }),
  );
}

interface SecretFile {
  readonly path?: string;
  readonly content?: ReadonlyArray<{ readonly text?: string; readonly escape?: string }>;
}

/** The paths and texts of the files that a trigger stands for, without their passwords. */
function filesIn(key: string, text: string): Array<[string, string]> {
  if (!key.startsWith(SECRETS_FILE)) {
    return [[key, text]];
  }
  return text.split("\n").map((line) => {
    const { path = "", content = [] } = parseJson<SecretFile>(line.replace(/,$/, "")) ?? {};
    return [path, content.map((part) => (part.escape === undefined ? (part.text ?? "") : "")).join("")];
  });
}
