import { posix } from "path";
import { isPlainObject } from "../core/plain-object";
import { enclosingPath } from "./internals";
import { naturalCompare } from "./names";
import { checksumOf } from "./printing/checksum";
import { parsedJson, without, yamlText } from "./printing/yaml-text";
import { pathOf, StackEntry } from "./resources";

type Values = Record<string, unknown>;

/** The inputs of steps that users choose, with their names in a snapshot. All other inputs count toward a checksum. */
const OPTIONS = new Map([
  ["architecture", "architecture"],
  ["batchSize", "batch size"],
  ["drains", "drains agents"],
  ["grace", "grace period in seconds"],
  ["healthSeconds", "health timeout in seconds"],
  ["force", "force"],
  ["rollback", "rollback"],
  ["retain", "retained on removal"],
  ["destroys", "may destroy data"],
  ["stopCurrentJobRuns", "stops runs on removal"],
  ["profile", "AWS profile"],
  ["PROFILE", "AWS profile"],
  ["ROLE_ARN", "AWS role"],
  ["InstanceType", "instance type"],
  ["VolumeSize", "root volume in GiB"],
  ["LIFETIME_MINUTES", "lifetime in minutes"],
  ["commands", "commands"],
]);

/** The same for the step that deploys an application, a job, or a setting. */
const SETTING_OPTIONS = new Map([
  ...OPTIONS,
  ["seconds", "timeout in seconds"],
  ["maxSeconds", "total timeout in seconds"],
  ["after", "after"],
]);

/** The end of the path of such a step. */
const SETTING_STEP = /\/((setting|Deployment|Job)\/values|Deployment|Job)$/;

/** The end of the path of the step that removes them, or of a local with its inputs. */
const REMOVAL_STEP = /\/((Told|settings)(\/inputs|\/map)?|removals|definitions)$/;

/** What the steps of one construct get. */
class Summary {
  private readonly options = new Map<string, Map<unknown, number>>();
  private readonly others: unknown[] = [];

  public add(values: unknown, names = OPTIONS): void {
    this.others.push(this.withoutOptions(values, names));
  }

  public get text(): string {
    const options = [...this.options].map(([name, values]) => [
      name,
      values.size === 1 ? [...values.keys()][0] : [...values.keys()],
    ]);
    const others = `other inputs: ${checksumOf(yamlText(this.others))}\n`;
    return options.length === 0 ? others : yamlText(Object.fromEntries(options)) + others;
  }

  /** Returns the position of the value among those of the option, so that the checksum covers which step has which value. */
  private show(name: string, value: unknown): number {
    const positions = this.options.get(name) ?? new Map<unknown, number>();
    const position = positions.get(value) ?? positions.size;
    this.options.set(name, positions.set(value, position));
    return position;
  }

  private withoutOptions(values: unknown, names: ReadonlyMap<string, string>, parent?: string): unknown {
    if (Array.isArray(values)) {
      return values.map((item) => this.withoutOptions(item, names));
    }
    if (!isPlainObject(values)) {
      return values;
    }
    const entries = Object.entries(values as Values).map(([key, value]) => {
      const name = parent === "connection" ? sshOption(key) : names.get(key);
      const isShown = name !== undefined && value !== undefined && value !== "" && typeof value !== "object";
      return [key, isShown ? this.show(name, value) : this.withoutOptions(value, names, key)];
    });
    return Object.fromEntries(entries);
  }
}

/** The host and its key can be an expression that chooses among several machines. */
function sshOption(argument: string): string | undefined {
  return ["host", "host_key", "script_path", "type"].includes(argument) ? undefined : `SSH ${argument.replaceAll("_", " ")}`;
}

/**
 * The options of rolling updates and releases as YAML, by the path of the construct that the user has created.
 *
 * @param nodes the paths of all groups, pools, and existing hosts
 */
export function deploymentOptions(steps: readonly StackEntry[], nodes: ReadonlySet<string>): Record<string, string> {
  const summaries = new Map<string, Summary>();
  const summaryOf = (path: string) => {
    const summary = summaries.get(path) ?? new Summary();
    summaries.set(path, summary);
    return summary;
  };

  const settings = new Map<string | undefined, Summary>();
  for (const step of steps.filter((each) => SETTING_STEP.test(pathOf(each)))) {
    const summary = summaryOf(pathOf(step).replace(SETTING_STEP, ""));
    summary.add(step.values, SETTING_OPTIONS);
    settings.set(identityOf(step.values), summary);
  }
  settings.delete(undefined);

  for (const step of steps.filter((each) => !SETTING_STEP.test(pathOf(each)))) {
    const path = pathOf(step);
    const owner = ownerOf(path, nodes);
    const isLocal = step.type === "locals";
    const removals = isLocal ? step.values : (step.values as Values).for_each;
    if (!REMOVAL_STEP.test(path) || !isPlainObject(removals)) {
      summaryOf(owner).add(step.values);
      continue;
    }
    if (!isLocal) {
      summaryOf(owner).add(without(step.values as Values, ["for_each"]));
    }
    // With each removal at its own construct, two branches that add applications do not change the same checksum.
    for (const [key, removal] of Object.entries(removals as Values)) {
      (settings.get(identityOf(removal)) ?? summaryOf(owner)).add([key, removal]);
    }
  }
  return Object.fromEntries([...summaries].sort(([a], [b]) => naturalCompare(a, b)).map(([path, { text }]) => [path, text]));
}

function ownerOf(path: string, nodes: ReadonlySet<string>): string {
  const parent = REMOVAL_STEP.test(path) ? path.replace(REMOVAL_STEP, "") : posix.dirname(path).replace(/\/membership$/, "");
  return enclosingPath(path, nodes) ?? (parent === "." ? path : parent);
}

/** What the release and the removal of an application or a job have in common. Undefined for other inputs. */
function identityOf(values: unknown): string | undefined {
  const { SCRIPT, script, REQUEST, request, DOCUMENT } = Object(values) as Values;
  const { id, endpoints } = Object(SCRIPT ?? script ?? REQUEST ?? request ?? values) as Values;
  return id === undefined
    ? undefined
    : JSON.stringify([id, DOCUMENT ?? (typeof endpoints === "string" ? parsedJson(endpoints) : endpoints)]);
}
