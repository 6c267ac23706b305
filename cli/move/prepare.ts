import { isDeepStrictEqual } from "node:util";
import type { MoveManifest } from "../../lib/contracts/manifests/move";
import type { NodesManifest } from "../../lib/contracts/manifests/nodes";
import { Cluster, DeployedStack } from "../cluster/cluster";
import { ClusterMachine } from "../cluster/cluster-machine";
import { moveIn } from "../cluster/stage-records";
import { Failure } from "../failure";
import { FRAMEWORK_NAMES } from "../rolling/stops";
import { parameterNames, secretsOf } from "../secrets/generated";
import { manifestsOf } from "../stacks/manifests";
import { literal, Stack } from "../stacks/stacks";
import { shortList } from "../terminal/formats";
import { App } from "../voters/app";
import { waitUntilAllVote } from "../voters/voter-loop";
import { clientsOf } from "../voters/zookeeper-clients";
import { checkCanJoin } from "../voters/zookeeper-versions";
import { MoveSynthesis } from "./deployments";
import { joiningGoals } from "./goals";
import { newMembers } from "./members";
import { mastersIn, describePersistentVolumes, waitForAgents } from "./old-agents";
import { OldFrameworks } from "./old-frameworks";
import { hostsWith, OldHost, oldVotersOf } from "./old-hosts";
import { Leaders, moveText } from "./plan-text";
import { MoveRecord, readProgress, VOTER_KINDS } from "./progress";
import { SecretCopy, secretCopyOf } from "./secrets";
import { checkVersions, frameworksIn, unmovedServicesIn } from "./software";
import { clientStacksOf, firstProgress } from "./start";
import { withEditors } from "./voter-editor";

/** A move before any check. */
export interface WantedMove {
  readonly app: App;
  /** All stacks of the program. */
  readonly goal: readonly Stack[];
  readonly stack: DeployedStack;
  readonly move: MoveManifest;
  readonly hosts: readonly OldHost[];
}

/** A move that has passed all checks that change nothing. */
export interface PreparedMove extends Pick<WantedMove, "move" | "hosts"> {
  readonly manifests: readonly NodesManifest[];
  /** Whether an earlier run has written the record. */
  readonly isResumed: boolean;
  readonly record: MoveRecord;
  readonly synthesis: MoveSynthesis;
  readonly secrets: SecretCopy;
  /** The remaining steps, and what the user must know about them. */
  readonly text: string;
}

/** Reads the record of a move that has begun. For a new move, it returns the first record without writing it. */
export async function recordOf({ goal, stack, move, hosts }: WantedMove): Promise<MoveRecord> {
  const begun = moveIn(stack.state);
  const voters = oldVotersOf(hosts);
  if (begun === undefined) {
    return new MoveRecord(voters[0], firstProgress(move, hosts, goal, stack));
  }
  const keeper = voters.find(({ hostname }) => hostname === begun.keeper);
  if (keeper === undefined) {
    throw new Failure(`[${move.path}] from must have ${begun.keeper}, which has the record of the move`, "put it back");
  }
  return new MoveRecord(keeper, await readProgress(keeper));
}

/** Runs all checks that change nothing, and writes the text of the plan. */
export async function prepareMove(wanted: WantedMove, record: MoveRecord): Promise<PreparedMove> {
  const { app, goal, stack, move, hosts } = wanted;
  const manifests = goal.flatMap(manifestsOf);
  const isResumed = moveIn(stack.state) !== undefined;
  checkSameVoters(move, record, manifests);
  if (record.progress.zooKeeper !== undefined && record.progress.phase === "voters") {
    checkCanJoin(move.path, move.zooKeeper?.version);
  }
  const secrets = await neededSecretCopy(wanted, record);
  const unmovedServices = unmovedServicesIn(move, hosts, manifests);
  const unknownVersions = checkVersions(move, hosts, manifests);
  // A daemon that has stopped reports no version.
  const notes = isResumed ? [] : unknownVersions;
  const leaders = isResumed ? {} : await leadersOf(hosts, record);
  if (!isResumed) {
    const masters = await mastersOf(wanted);
    notes.push(...(await workloadNotes(hosts, masters)));
    const identified = await new OldFrameworks(hosts, masters, frameworksIn(move, manifests)).identify([]);
    record.progress = { ...record.progress, frameworks: identified };
  }
  const stacks = [stack.name, ...(await clientStacksOf(stack.name, move, goal))];
  const synthesis = new MoveSynthesis(app, move, hosts, stacks, record);
  notes.push(...(await synthesis.otherChanges()));
  const frameworks = frameworksIn(move, manifests).map(({ kind }) => FRAMEWORK_NAMES[kind]);
  const details = { secrets: secrets.text, unmovedServices, frameworks, notes, stacks, isResumed };
  const text = moveText(move, hosts, record.progress, leaders, details);
  return { move, hosts, manifests, isResumed, record, synthesis, secrets, text };
}

function checkSameVoters(move: MoveManifest, { progress }: MoveRecord, manifests: readonly NodesManifest[]): void {
  for (const kind of VOTER_KINDS) {
    const recorded = progress[kind]?.new;
    if (recorded !== undefined && !isDeepStrictEqual(newMembers(move, kind, manifests).members, recorded)) {
      throw new Failure(
        `[${move.path}] the new voters must stay ${recorded.map(({ name }) => name).join(", ")} with their IDs until the move is over`,
        "restore them in the code",
      );
    }
  }
}

async function neededSecretCopy({ goal, move, hosts }: WantedMove, { progress }: MoveRecord): Promise<SecretCopy> {
  const stacksWithNewMachines = goal.filter((stack) => manifestsOf(stack).some(({ path }) => progress.held.includes(path)));
  const needed = stacksWithNewMachines
    .flatMap(manifestsOf)
    .flatMap(({ secrets }) => secrets.filter(({ kind }) => kind === "parameter"));
  // The deployment creates these.
  const generated = new Set(stacksWithNewMachines.flatMap(({ json }) => parameterNames(secretsOf(json))));
  const names = needed.map(({ name }) => name).filter((name) => literal(name) && !name.includes("<") && !generated.has(name));
  return secretCopyOf(move, hosts, stacksWithNewMachines[0], [...new Set(names)]);
}

/** Throws an error unless all old voters vote. */
async function leadersOf(hosts: readonly OldHost[], record: MoveRecord): Promise<Leaders> {
  const goals = joiningGoals(record.progress);
  const sets = withEditors(goals, record, oldVotersOf(hosts)).map(({ voters }) => voters);
  const leaders = await waitUntilAllVote(sets, 0);
  return Object.fromEntries(goals.map(({ kind }, index) => [kind, leaders[index]]));
}

/** The old masters, or those of the program if only ZooKeeper moves. */
async function mastersOf({ app, stack, move, hosts }: WantedMove): Promise<ClusterMachine[]> {
  const old = hostsWith("masters", hosts).map(({ machine }) => machine);
  return old.length > 0 ? old : mastersIn(await Cluster.find(app.options, [stack.name]), move);
}

/** What the user must know about applications and clients. */
async function workloadNotes(hosts: readonly OldHost[], masters: readonly ClusterMachine[]): Promise<string[]> {
  const workload = await waitForAgents(masters, hosts, 0);
  const members = hostsWith("zooKeeper", hosts).map(({ machine }) => machine);
  const clients = await clientsOf(
    members,
    hosts.map(({ machine }) => machine),
  );
  const sentence = (items: readonly string[], text: string) => (items.length === 0 ? [] : [`${text}: ${shortList(items)}.`]);
  return [
    ...sentence(clients, "These clients of ZooKeeper are not on the old hosts. Those outside of your stacks keep their lists"),
    ...sentence(workload.onOneAgent, "INTERRUPTION: these applications run on only one agent, so they stop during its drain"),
    ...sentence(describePersistentVolumes(workload), "The move will stop before the drain of agents with persistent volumes"),
  ];
}
