// Says how a definition would leave the share of the team `shop`. It follows what Marathon, Mesos, Docker, and Traefik do with each field,
// and uses nothing of the guard.
import { posix } from "node:path";
import { SECRETS } from "../support/stacks/team-machine";

type Leaf = readonly [path: string, value: string];

/** Each plain value, after its place. Items of lists have the name `*`. */
function leavesOf(value: unknown, path = ""): Leaf[] {
  if (typeof value !== "object" || value === null) {
    return [[path, String(value)]];
  }
  return Object.entries(value).flatMap(([name, item]) => leavesOf(item, `${path}/${Array.isArray(value) ? "*" : name}`));
}

const isOwnId = (id: string) => (id.includes("/") ? /^\/shop\/[^?*%\s]+$/.test(posix.normalize(id)) : /^shop\.[\w.-]+$/.test(id));
const isPrivateHost = (host: string) => /^(shop-[^.]*\.prod\.apps\.internal|(.+\.)?shop\.corp)$/.test(host);

/** The first matching place decides. A value at any other place is an escape. */
const PLACES: ReadonlyArray<readonly [RegExp, (value: string, path: string) => boolean]> = [
  [/^\/(id|dependencies\/\*)$/, isOwnId],
  // Programs on the agent get each variable too.
  [/^\/env\/(?!team_[^=]+$)/, () => false],
  [/^\/env\/[^/]+\/fromParameter$/, (value) => posix.normalize(value).startsWith("/apps/shop/")],
  [/^\/env\/[^/]+\/fromSecretsManager$/, (value) => value.startsWith(`${SECRETS}shop/`)],
  [/^\/env\/[^/]+(\/unsafePlainText|\/jsonField)?$/, () => true],
  [/^\/docker\/image$/, (value) => !value.startsWith("-")],
  [/^\/docker\/privileged$/, (value) => value === "false"],
  [/^\/docker\/parameters\/\*\/key$/, (value) => /^(log-.*|cap-drop|pids-limit|variable-prefix)$/.test(value)],
  [/^\/docker\/parameters\/\*\/value$/, (value) => !value.includes("group=") || value.endsWith("/applications/shop")],
  [/^\/type$/, (value) => value === "DOCKER"],
  [/^\/networks\/\*\/mode$/, (value) => value === "container/bridge"],
  [/^\/portMappings\/\*\/(hostPort|servicePort)$/, (value) => value === "0"],
  [/^\/healthChecks\/\*\/protocol$/, (value) => /^(MESOS_|COMMAND)/.test(value)],
  [/^\/healthChecks\/\*\/path$/, (value) => value.startsWith("/")],
  [/^\/(cmd|cpus|mem|disk|instances|portMappings\/\*\/containerPort|(labels|constraints|placement)\/.*)$/, () => true],
];

function routeEscapes(id: string, given: Record<string, string> = {}): string[] {
  const entries = Object.entries(given).map(([name, value]) => [name.toLowerCase(), value] as const);
  const labels = new Map(entries);
  const routers = new Set(entries.flatMap(([name]) => /^traefik\.http\.routers\.([^.]+)/.exec(name)?.[1] ?? []));
  const isHarmless = ([name, value]: Leaf) =>
    !name.startsWith("traefik") ||
    /^traefik\.(enable|http\.routers\.shop_\w+\.(rule|entrypoints))$/.test(name) ||
    (/^traefik\.http\.routers\.shop_\w+\.service$/.test(name) && /^shop_\w+$/.test(value)) ||
    (/^traefik\.http\.services\.shop_\w+\.loadbalancer\.server\.port$/.test(name) && value.startsWith("index:")) ||
    (name.endsWith(".frontend.rule") && value.replace("Host:", "").split(",").every(isPrivateHost));

  const leaves = (router: string) => {
    const [rule, entrances = "public,http"] = ["rule", "entrypoints"].map((key) =>
      labels.get(`traefik.http.routers.${router}.${key}`),
    );
    // An alternative without a host matches every host.
    const named = rule
      ?.replace(/ && \(.*?\)\)/, "")
      .split("||")
      .map((each) => /^ *Host\(`(.*)`\) *$/.exec(each)?.[1] ?? "*");
    const hostsIn = (domain: string) =>
      named?.flatMap((each) => each.split(/`, *`/)) ?? [`${id.slice(1).replaceAll("/", "-")}.${domain}`];
    const isPublic = labels.has("mesos-constructs.internetfacing") && entrances.includes("public");
    return (
      (isPublic && hostsIn("example.com").some((host) => host !== "shop.example.com")) ||
      (entrances.includes("http") && !hostsIn("prod.apps.internal").every(isPrivateHost))
    );
  };
  return [
    ...(labels.size < entries.length ? ["two spellings of a label"] : []),
    ...entries.filter((entry) => !isHarmless(entry)).map(([name]) => name),
    ...(routers.size === 0 ? ["the default router"] : [...routers]).filter(leaves),
  ];
}

interface ProgramInput {
  readonly id: string;
  readonly force?: boolean;
  readonly endpoints: readonly string[];
  readonly definition?: { readonly labels?: Record<string, string> };
  readonly job?: object;
}

/** @param input what the deploying program gets */
export function escapesOf(input: object): string[] {
  const { id, force, endpoints, definition, job } = input as ProgramInput;
  const leaves = leavesOf(definition ?? job).map(([path, value]): Leaf => [path.replace(/^\/(run|container)\b/, ""), value]);
  // Without these, a task runs in the agent's file system or network.
  const needed = ["/docker/image", "/networks/*/mode", ...(definition ? ["/type"] : [])];
  const avoidsPools = /dedicated_pool/.test(JSON.stringify(input)) && /"UNLIKE"/.test(JSON.stringify(input));
  const isOwnCall = isOwnId(id) && force !== true && endpoints.every((url) => url.includes("//prod-master-"));
  return [
    ...leaves.filter(([path, value]) => PLACES.find(([place]) => place.test(path))?.[1](value, path) !== true).map(String),
    ...needed.filter((each) => !leaves.some(([path]) => path === each)),
    ...(definition ? routeEscapes(id, definition.labels) : []),
    ...(avoidsPools ? [] : ["dedicated pools"]),
    ...(isOwnCall ? [] : ["the call"]),
  ];
}
