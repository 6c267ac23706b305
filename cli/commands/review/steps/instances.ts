import { parseJson } from "../../../../lib/core/parse-json";
import { groupsOf } from "../../../collections";
import { fieldDifferences } from "../reading/differences";
import { hostnameOf, Machines } from "../reading/machines";
import { PlannedStack, Resource } from "../reading/planned-stack";
import { changedKeys } from "../reading/values";
import { Consequence, isAgent, ofStopping, startedIn, TASKS_END } from "./services";
import { FIRST, hostList, joined, say, Step } from "./step";

/** The steps that drain agents when Terraform destroys them. */
function drainsIn(stack: PlannedStack): Resource[] {
  // Terraform runs no provisioner of a block that has left the stack, and the drains skip themselves in a destroy.
  const isDestroy = stack.resources.some((each) => each.isStepNamed("agentremoval_destroy") && each.action === "delete");
  return stack.resources.filter(
    (each) => each.isStepNamed("agentremoval_drain", "size") && each.isDestroyed && each.block !== undefined && !isDestroy,
  );
}

/** Host names, patterns such as `agents-*`, and names of pools with `scaling`. */
function agentsOf({ before }: Resource): string[] {
  const input = parseJson<DrainInput>(before.get("input").get("input").text);
  const { prefix, fqdns = [], group } = input?.agents ?? input ?? {};
  return [prefix && `${prefix}-*`, group, ...fqdns].flatMap((name) => name?.split(".")[0] ?? []);
}

/** Returns whether the masters drain an agent before it leaves the stack. They also get the name of a pool with `scaling`. */
export function drainedAgents(stack: PlannedStack): (hostname: string) => boolean {
  const names = new Set(drainsIn(stack).flatMap(agentsOf));
  return (hostname) => names.has(hostname) || names.has(hostname.replace(/-\d{4}$/, "-*"));
}

/** The masters also drain agents whose machines stay, and without `access`, no update shows that. */
export function otherDrains(stack: PlannedStack, steps: readonly Step[]): Step[] {
  const ending = steps.filter(({ risks = [] }) => risks.includes("ends tasks"));
  const named = new Set(ending.flatMap(({ machines, text }) => machines ?? text));
  const patterns = new Set([...named].map((name) => name.replace(/-\d{4}$/, "-*")));
  const drains = drainsIn(stack).filter(({ action }) => action === "delete");
  const agents = [...new Set(drains.flatMap(agentsOf))].filter((name) => !named.has(name) && !patterns.has(name));
  const text = say`Drain ${hostList(agents)}. ${TASKS_END.text}`;
  return agents.length === 0
    ? []
    : [{ action: "drain", text, machines: agents, risks: ["ends tasks"], position: FIRST.removedMachines }];
}

/** The input of `programs/api/shrink.py`, or that of `remove_agents.py` with its `agents`. */
interface DrainInput {
  readonly prefix?: string;
  readonly fqdns?: readonly string[];
  readonly group?: string;
  readonly agents?: DrainInput;
}

/** Whether an instance or a volume has the construct ID of the library's. */
function isOwn({ address }: Resource): boolean {
  return /^\w+\.[\w-]+(_instance|-volume)_[0-9A-F]{8}(\[|$)/.test(address);
}

/** New, replaced, and removed machines, and the data volumes that go. */
export function instanceSteps(stack: PlannedStack, machines: Machines): Step[] {
  const instances = stack.ofType("aws_instance").filter(isOwn);
  const volumes = stack.ofType("aws_ebs_volume").filter(isOwn);
  const created = instances.filter(({ action }) => action === "create");
  const destroyed = instances.filter(({ isDestroyed }) => isDestroyed);
  const gone = volumes.filter(({ isDestroyed, action }) => isDestroyed || action === "forget");
  [created, destroyed, gone].flat().forEach((resource) => stack.explain(resource));
  const isDrained = drainedAgents(stack);
  const withAgentVolume = new Set(volumes.filter((volume) => isAgent(volumeName(volume))).map(hostnameOf));
  const losses = destroyed.map((instance) => {
    const hostname = hostnameOf(instance);
    const contents = machines.contentsOf(instance);
    const isReplaced = instance.action === "replace";
    const consequences = contents
      ? ofStopping(startedIn(contents), contents)
      : [withAgentVolume.has(hostname) ? TASKS_END : NO_RECORD];
    const drains = !isReplaced && isDrained(hostname);
    return { hostname, isReplaced, drains, consequences: consequences.length > 0 ? consequences : [ROOT_DISK] };
  });
  return [
    ...creationSteps(stack, instances),
    ...buildSteps(stack),
    ...groupsOf(losses, ({ hostname: _, ...loss }) => loss).map(lossStep),
    ...removedHosts(machines, isDrained),
    ...groupsOf(gone, (volume) => [volume.action, volumeName(volume), volume.before.get("final_snapshot").raw]).map(volumeStep),
  ];
}

function creationSteps(stack: PlannedStack, instances: readonly Resource[]): Step[] {
  // The drain of a removed pool or member holds back the growth of existing pools.
  const waits = stack.resources.some((each) => each.isStepNamed("agentremoval_drain") && each.action === "delete");
  const existing = new Set(instances.flatMap(({ before, block }) => (before.exists ? (block ?? []) : [])));
  const positionOf = ({ block }: Resource) => (waits && block && existing.has(block) ? FIRST.delayedMachines : FIRST.newMachines);
  const created = instances.filter(({ action }) => action === "create");
  return groupsOf(created, positionOf).map((group) => {
    const machines = group.map(hostnameOf);
    return { action: "create", text: say`Create ${hostList(machines)}.`, machines, position: positionOf(group[0]) };
  });
}

/** An `ArchiveBuilder` runs before the machines that install its result. */
function buildSteps(stack: PlannedStack): Step[] {
  const builds = stack.resources.filter(
    (each) => each.isStepNamed("build") && each.isCreated && each.triggers.after.get("commands").exists,
  );
  return builds.map(({ address, triggers }) => ({
    action: "create",
    text: say`Run the build ${address} on a temporary instance.`,
    differences: fieldDifferences(triggers, changedKeys(triggers)),
    position: FIRST.builds,
  }));
}

const NO_RECORD: Consequence = { text: say`The state does not say what runs there.`, risk: "unknown" };

const ROOT_DISK: Consequence = { text: say`The plan does not show what is on the root disk.`, risk: "unknown" };

interface Loss {
  readonly hostname: string;
  readonly isReplaced: boolean;
  readonly drains: boolean;
  readonly consequences: readonly Consequence[];
}

function lossStep(losses: readonly Loss[]): Step {
  const [{ isReplaced, drains, consequences }] = losses;
  const machines = losses.map(({ hostname }) => hostname);
  const runsTasks = consequences.some(({ risk }) => risk === "ends tasks");
  const verb = isReplaced ? "Replace" : drains ? "Drain and delete" : "Delete";
  const how = [isReplaced && machines.length > 1 && ", all at once", runsTasks && !drains && ", without a drain"].filter(Boolean);
  return {
    action: isReplaced ? "replace" : "delete",
    text: joined([say`${[verb]} ${hostList(machines)}${[how.join("")]}.`, ...consequences.map(({ text }) => text)], " "),
    machines,
    interruptions: isReplaced ? { restarts: () => true } : { ends: () => true },
    risks: consequences.flatMap(({ risk }) => risk ?? []),
    position: FIRST.removedMachines,
  };
}

/** Existing hosts keep running when they leave the stack. */
function removedHosts({ steps }: Machines, isDrained: (hostname: string) => boolean): Step[] {
  const staying = new Set(steps.map(({ triggers }) => triggers.after.get("fqdn").text));
  const hostnames = steps.flatMap(({ address, triggers }) => {
    const fqdn = triggers.before.get("fqdn");
    return fqdn.exists && !staying.has(fqdn.text) ? (fqdn.publicText?.split(".")[0] ?? address) : [];
  });
  return groupsOf(hostnames, isDrained).map((machines): Step => {
    const common = { machines, position: FIRST.removedMachines };
    return isDrained(machines[0])
      ? {
          ...common,
          action: "drain",
          text: say`Drain and forget ${hostList(machines)}. ${TASKS_END.text}`,
          risks: ["ends tasks"],
        }
      : { ...common, action: "forget", text: say`Forget ${hostList(machines)}. The services there keep running.` };
  });
}

function volumeName({ before }: Resource): string {
  return before.get("tags").get("Name").publicText?.split(" ")[1] ?? "data";
}

function volumeStep(volumes: readonly Resource[]): Step {
  const [first] = volumes;
  const machines = volumes.map(hostnameOf);
  const subject = say`the volume ${volumeName(first)} of ${hostList(machines)}`;
  const common = { machines, subject: "volume", position: FIRST.removedVolumes } as const;
  if (first.action === "forget") {
    return { ...common, action: "forget", text: say`Forget ${subject}. AWS keeps it, and bills it.` };
  }
  const snapshot = first.before.get("final_snapshot").raw === true ? say`after a final snapshot` : say`without a final snapshot`;
  const action = first.action === "replace" ? "replace" : "delete";
  return {
    ...common,
    action,
    text: say`${[action === "replace" ? "Replace" : "Delete"]} ${subject}, ${snapshot}.`,
    risks: ["loses data"],
  };
}
