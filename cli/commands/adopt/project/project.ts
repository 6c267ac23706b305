import { groupsOf } from "../../../collections";
import { LibraryPackage, scaffold } from "../../../scaffold/scaffold";
import { Danger } from "../dangers/danger";
import { daemonsOf, Instance, versionOf } from "../instance";
import { Inventory, InventoryMachine, MarathonState, MetronomeState } from "../inventory";
import { BLOCKING_VARIABLE } from "../preview/preview";
import { HostPreview } from "../preview/preview-text";
import { REPORT, report, summary } from "../report";
import { slug } from "./code/names";
import { Program } from "./code/program";
import { Keeper } from "./comparison/keeper";
import { noteDifferences } from "./comparison/notes";
import { Notes } from "./notes";
import { addAgents } from "./services/agents";
import { addFramework, ClusterDraft, FrameworkKind, settingOf } from "./services/frameworks";
import { Hosts } from "./services/hosts";
import { MARATHON } from "./services/marathon";
import { addMasters } from "./services/masters";
import { METRONOME } from "./services/metronome";
import { addRoles } from "./services/roles";
import { Draft } from "./services/settings";
import { Logins } from "./services/ssh";
import { Ensembles } from "./services/zookeeper";
import { PlannedStack, Trial } from "./trial/script";
import { activeOf, settle } from "./trial/settle";
import { DeployTarget, Workloads } from "./workloads/workloads";

export interface Project {
  /** Text by relative path. */
  readonly files: Readonly<Record<string, string>>;
  /** Lines for the terminal. */
  readonly summary: string;
  /** False if the report has something to do before the first apply. */
  readonly isSafe: boolean;
}

export interface ProjectTools {
  readonly library: LibraryPackage;
  /** Lets an action try code that reads these files. */
  withTrial(files: ReadonlyMap<string, string>, action: (trial: Trial) => Promise<PlannedStack>): Promise<PlannedStack>;
  /** Runs the checks of the first apply on the hosts of a synthesized stack. */
  checkHosts(json: string, machineOf: (hostname: string) => InventoryMachine): Promise<readonly HostPreview[]>;
}

const GUARD = [
  `// Stops every plan. Delete it when you have done everything under "Do this first" in ${REPORT}.`,
  `new TerraformVariable(stack, "${BLOCKING_VARIABLE}", {`,
  '  type: "bool",',
  "  default: false,",
  `  validation: [{ condition: "\${var.${BLOCKING_VARIABLE}}", errorMessage: "The first apply is not safe yet. See ${REPORT}." }],`,
  "});",
];

/** Returns the files of a project that manages the cluster of an inventory. */
export async function projectFiles(inventory: Inventory, dangers: readonly Danger[], tools: ProjectTools): Promise<Project> {
  const draft: Draft = { inventory, program: new Program(), notes: new Notes(), services: [] };
  const { program, notes } = draft;
  const logins = new Logins(draft);
  const hosts = new Hosts(draft, logins);
  const stackName = describeCluster(draft, hosts);
  const keepers = draft.services.map((settings) => new Keeper(settings, hosts));
  const { json, machines } = await tools.withTrial(program.files, (trial) => settle(program, keepers, trial));
  noteRefusals(draft);
  logins.noteUnverified();
  activeOf(program, keepers).forEach((keeper) => noteDifferences(keeper, machines));
  for (const { hostname, refusals = [] } of await tools.checkHosts(json, (name) => hosts.machine(name))) {
    refusals.forEach((refusal) => notes.add("first", hostname, `The first apply would refuse: ${refusal}.`));
  }
  for (const { title, machines, fix } of dangers.filter(({ blocksApply }) => blocksApply === true)) {
    notes.add("first", machines.join(", ") || "the cluster", `${title} ${fix}`);
  }
  if (inventory.unreachable.length + inventory.gaps.length > 0) {
    notes.add(
      "first",
      "the cluster",
      'Some of it was not read. Fix the causes under "Not read" and adopt again, or accept that the project lacks those parts.',
    );
  }
  const isSafe = notes.of("first").length === 0;
  const findings = { inventory, dangers, notes, statements: program.active };
  const files = {
    ...scaffold(stackName, tools.library),
    "main.ts": program.mainText(stackName, isSafe ? [] : GUARD),
    "hosts.ts": program.hostsText,
    [REPORT]: report(findings),
    ...Object.fromEntries(program.files),
  };
  return { files, summary: summary(findings), isSafe };
}

/** Returns the name of the stack. */
function describeCluster(draft: Draft, hosts: Hosts): string {
  const { inventory } = draft;
  const ensembles = new Ensembles(draft, hosts);
  const masters = addMasters(draft, hosts, ensembles);
  const cluster = { draft, hosts, ensembles, masters };
  const workloads = new Workloads(draft);
  const [marathons, metronomes] = [addServices(cluster, MARATHON), addServices(cluster, METRONOME)];
  addAgents(draft, hosts, masters);
  ensembles.noteUnused();
  addRoles(draft, masters);
  inventory.marathons.forEach((state) => workloads.addMarathon(marathons(state), state));
  inventory.metronomes.forEach((state) => workloads.addMetronome(metronomes(state), state));
  return slug(masters.settings.daemon.settings.cluster?.value ?? "") || "mesos";
}

/** Adds one service for each name of a framework. Returns a function that finds the service of some definitions. */
function addServices(cluster: ClusterDraft, kind: FrameworkKind): (state: MarathonState | MetronomeState) => DeployTarget {
  const { inventory } = cluster.draft;
  const nameOf = (instance: Instance) => settingOf(instance, kind.names.frameworkName);
  const groups = groupsOf(daemonsOf(inventory, kind.title === "Marathon" ? "marathon" : "metronome"), nameOf);
  const services = groups.map((group) => {
    const name = addFramework(cluster, kind, group);
    // The library has no credentials for the users of a plugin.
    const isClosed = group[0].daemon.files.some(({ namedBy, isSecret }) => namedBy === "plugin_conf" && isSecret);
    return { group, name: isClosed ? undefined : name, version: versionOf(group[0]) };
  });
  return ({ machines, frameworkId }) => {
    const registered = inventory.mesos?.frameworks.find(({ id }) => id === frameworkId)?.name;
    const there = services.filter(({ group }) => group.some(({ machine }) => machines.includes(machine.address)));
    // A guess between two services on one machine could deploy the definitions to the wrong one.
    const service = there.length === 1 ? there[0] : there.find(({ group }) => nameOf(group[0]) === registered);
    return service ?? { version: there[0]?.version ?? "0.0.0" };
  };
}

function noteRefusals({ program, notes }: Draft): void {
  for (const { part, subject, refusal, isConsequence = false } of program.statements) {
    if (refusal !== undefined) {
      const text = isConsequence ? `The project omits it, because ${refusal}.` : `The library refuses it: ${refusal}.`;
      const isService = part === "hosts" || part === "services";
      const advice = isService && !isConsequence ? " Change that on the machines, and adopt again." : "";
      notes.add(isService ? "first" : "leftOut", subject, `${text} Its code in main.ts is a comment.${advice}`);
    }
  }
}
