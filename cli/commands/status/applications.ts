import { basename } from "node:path";
import { Nodes } from "../../cluster/cluster";
import { withReferences } from "../../cluster/state";
import { MarathonReport } from "../../health/reports";
import { manifestsOf } from "../../stacks/manifests";
import { Stack } from "../../stacks/stacks";
import { columns } from "../../terminal/output";

/** An application or a pod that Marathon runs. */
export interface ListedApplication {
  readonly id: string;
  /** The healthy instances of its current version. */
  readonly healthy: number;
  readonly wanted: number;
  /** Its addresses in the synthesized stacks. For a team's application, those in Marathon. */
  readonly urls: readonly string[];
}

const MAX_ROWS = 20;
const MAX_IN_JSON = 200;

/** @param nodes the machines of Marathon */
export function applicationsOf(
  { listed, teamUrls = {} }: MarathonReport,
  nodes: Nodes,
  stacks: readonly Stack[],
): ListedApplication[] {
  const outputs = stacksDeployingTo(nodes, stacks).map(
    ({ json }) => (json.output?.application_urls?.value ?? {}) as Record<string, unknown>,
  );
  const urlsOf = (id: string) =>
    outputs
      .flatMap((output) => output[id] ?? [])
      .flatMap((url) => (typeof url === "string" && withReferences(url, nodes.stack.state)) || []);
  return listed
    .slice(0, MAX_IN_JSON)
    .map(([id, healthy, wanted]) => ({ id, healthy, wanted, urls: [...new Set(teamUrls[id] ?? urlsOf(id))] }));
}

/** Staging and production have the same IDs. A separate stack reads the state of the one that has its Marathon. */
function stacksDeployingTo({ stack: { name }, path }: Nodes, stacks: readonly Stack[]): readonly Stack[] {
  const hasOtherMarathon = stacks
    .flatMap(manifestsOf)
    .some((manifest) => manifest.path !== path && manifest.operations.services.some(({ kind }) => kind === "marathon"));
  const belongs = ({ directory = "", json }: Stack) =>
    basename(directory) === name || `cross-stack-reference-input-${name}` in (json.data?.terraform_remote_state ?? {});
  return hasOtherMarathon ? stacks.filter(belongs) : stacks;
}

/** @param count the number of all applications */
export function applicationTable(title: string, listed: readonly ListedApplication[], count: number): string[] {
  const rows = listed
    .slice(0, MAX_ROWS)
    .map(({ id, healthy, wanted, urls }) => [id, `${healthy} of ${wanted}`, urls.join(", ") || "-"]);
  const rest =
    count > rows.length
      ? [`${count - rows.length} more; --json lists ${listed.length < count ? `the first ${listed.length}` : "all"}`]
      : [];
  return rows.length === 0 ? [] : [...columns([[title, "Healthy", "Address"], ...rows]), ...rest];
}
