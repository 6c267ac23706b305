import { execFileSync } from "node:child_process";
import { join } from "node:path";

const AGAINST_THE_LAYERS = [
  ["lib/machine/new.ts", "../cloud-init/render"],
  ["lib/core/new.ts", "../machine/machine-fragment"],
  ["lib/cloud-init/new.ts", "../nodes/aws/user-data"],
  ["lib/network/new.ts", "../nodes/node-group"],
  ["lib/nodes/new.ts", "../zookeeper/zookeeper-ensemble"],
  ["lib/zookeeper/new.ts", "../mesos/masters/mesos-masters"],
  ["lib/packages/new.ts", "../network/cluster-network"],
  ["lib/zookeeper/new.ts", "../cloud-init/render"],
  ["lib/traefik/new.ts", "../monitoring/mesos-metrics"],
  ["lib/core/new.ts", "../../cli/failure"],
  ["lib/contracts/new.ts", "../nodes/manifest"],
  ["cli/main.ts", "../lib/nodes/node-group"],
  ["cli/commands/status/new.ts", "../../../lib/mesos/flags/flag-catalogue"],
  ["cli/terminal/new.ts", "../cluster/names"],
  ["cli/health/new.ts", "../operation/messages"],
  ["cli/health/new.ts", "../commands/status/status"],
  ["cli/commands/review/steps/new.ts", "../../status/status"],
];
const PAST_THE_SEAMS = [
  ["lib/nodes/new.ts", "cdktf"],
  ["cli/new.ts", "cdktf"],
  ["lib/network/new.ts", "@cdktf/provider-aws/lib/instance"],
  ["lib/core/duration.ts", "@cdktf/provider-aws"],
  ["lib/machine/new.ts", "cdktf"],
  ["lib/machine/new.ts", "constructs"],
  ["lib/contracts/new.ts", "../core/terraform"],
  ["lib/cloud-init/new.ts", "../core/terraform"],
  ["lib/zookeeper/new-model.ts", "constructs"],
  ["lib/mesos/new-role.ts", "../core/aws"],
];
const ALLOWED = [
  ["lib/zookeeper/new.ts", "../nodes/node-group"],
  ["lib/nodes/new.ts", "../core/aws"],
  ["lib/monitoring/new.ts", "../metronome/metronome-service"],
  ["lib/core/aws.ts", "@cdktf/provider-aws/lib/instance"],
  ["lib/core/terraform.ts", "cdktf"],
  ["cli/main.ts", "../lib/contracts/stack/version"],
  ["cli/commands/adopt/new.ts", "../../../lib/mesos/flags/flag-catalogue"],
  ["cli/program.ts", "./commands/status/command"],
  ["cli/commands/review/steps/new.ts", "../command"],
];

/** What eslint says to each of the imports, all in one process. */
function lint(imports: string[][]): string[][] {
  return lintTexts(imports.map(([file, module]) => [file, `import { x } from "${module}";\n`]));
}

function lintTexts(texts: string[][]): string[][] {
  const script = join(__dirname, "support", "lint-texts.mjs");
  return JSON.parse(execFileSync(process.execPath, [script], { input: JSON.stringify(texts), encoding: "utf8" }));
}

test("imports keep to the layers and to the seams of Terraform", () => {
  const all = lint([...AGAINST_THE_LAYERS, ...PAST_THE_SEAMS, ...ALLOWED]);
  const says = (imports: string[][], offset: number) =>
    imports.map((pair, index) => `${pair.join(" <- ")} ${all[offset + index].map((m) => m.split(":")[0]).join()}`);
  expect(says(AGAINST_THE_LAYERS, 0)).toEqual(
    AGAINST_THE_LAYERS.map((pair) => expect.stringContaining(`${pair.join(" <- ")} import-x/no-restricted-paths`)),
  );
  expect(says(PAST_THE_SEAMS, AGAINST_THE_LAYERS.length)).toEqual(
    PAST_THE_SEAMS.map((pair) => expect.stringContaining(`${pair.join(" <- ")} no-restricted-imports`)),
  );
  expect(all.slice(-ALLOWED.length)).toEqual(ALLOWED.map(() => []));
});

const HIDDEN_STATE = [
  "const byStack = new WeakMap();",
  "class List { private readonly seen = new WeakSet(); }",
  "export const byPath = new Map<string, string>();",
  "const steps: string[] = [];",
  "const byName: Record<string, string> = {};",
  "let count = 0;",
  "class Steps { private static count = 0; }",
  "class Steps { private static readonly all = new Set(); }",
  "function stepsOf(stack: object) { return attach(stack, STATE, () => []); }",
];
const CACHES_AND_OWNED_STATE = [
  "const filesCache = new WeakMap();",
  "let collatorCache: Intl.Collator | undefined;",
  'const KINDS = new Set(["cpus"]);',
  "class Steps { private readonly all = new Set(); }",
  "class Steps { public static of(stack: object) { return attach(stack, STATE, () => new Steps()); } }",
];

test("state in the library needs an owner, unless it is a cache", () => {
  const texts = [...HIDDEN_STATE, ...CACHES_AND_OWNED_STATE];
  const problems = lintTexts(texts.map((text) => ["lib/nodes/new.ts", text]));
  expect(texts.filter((_, index) => problems[index].some((problem) => problem.includes("keep state")))).toEqual(HIDDEN_STATE);
});
