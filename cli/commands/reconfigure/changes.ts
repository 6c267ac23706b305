import { isDeepStrictEqual } from "node:util";
import type { NodesManifest } from "../../../lib/contracts/manifests/nodes";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { MAX_VOTERS } from "../../../lib/contracts/voters/members";
import { Stage } from "../../../lib/contracts/voters/stages";
import { MembersRecord, stageRecordsIn } from "../../cluster/stage-records";
import { historyOf, State, triggersOf } from "../../cluster/state";
import { Failure } from "../../failure";
import { checkCanJoin } from "../../voters/zookeeper-versions";

/** A group whose voters differ from those of the program. */
export interface VoterChange {
  /** Construct path of the group. */
  readonly path: string;
  readonly stack: string;
  readonly now: Stage;
  readonly goal: Stage;
  /** The stacks that an earlier run has deployed. Set only if that run has recorded `now`, and has not finished. */
  readonly begunIn?: readonly string[];
  /** The records of the last finished update, by Terraform address. */
  readonly records: ReadonlyMap<string, unknown>;
}

const MANUAL_STEPS = "docs/scaling.md#resize-by-hand";

/**
 * The change of a group's voters. Undefined if the group has no deployed voters, or if they match the program. Throws an error if
 * no safe steps lead to the goal.
 */
export function changeOf(manifest: NodesManifest, stack: string, state: State): VoterChange | undefined {
  const { path, voterRecords = [], operations } = manifest;
  const records = voterRecords.flatMap((address) => (state.has(address) ? [JSON.parse(String(state.get(address)?.value))] : []));
  if (records.length === 0) {
    return undefined;
  }

  const stageRecord = stageRecordsIn(state).find(({ nodes }) => nodes === path);
  const hostnames = operations.machines.map(({ hostname }) => hostname);
  const wantedMembers = operations.machines[0].checks.flatMap((check): MembersRecord | [] => {
    if (check.kind === "zookeeper") {
      return { members: check.members };
    }
    return check.kind === "mesos-master" ? check : [];
  });
  if (stageRecord === undefined && isDeepStrictEqual(comparable(records), comparable(wantedMembers))) {
    return undefined;
  }

  if (operations.machines[0].checks.some((check) => check.kind === "zookeeper" && check.leaving?.length)) {
    throw new Failure(
      `[${path}] leaving is only for steps by hand`,
      "remove it together with its machines, and run this command again",
    );
  }

  const goal = stageOf(path, wantedMembers, hostnames);
  const now =
    stageRecord?.stage ?? stageOf(path, records, zooKeeperOrder(records, state) ?? mastersOrder(records, state) ?? hostnames);
  const change = {
    path,
    stack,
    now,
    goal,
    begunIn: stageRecord?.stacks,
    records: new Map(voterRecords.map((address) => [address, state.get(address)?.value])),
  };

  if (operations.access === undefined) {
    throw new Failure(`[${path}] voters can change only on machines with \`access\``, "set it, and deploy the old voters first");
  }
  checkPossible(change);
  checkOrder(change);
  checkIds(change);

  // The step of an earlier run can have added a member that the others do not count yet.
  const counted = records.flatMap(({ members }: MembersRecord) => members.map((member) => member.split(" ")[0]));
  const isMember = (name: string) => now.machines.includes(name) && (counted.includes(name) || name === now.zooKeeper?.leaving);
  if (!goal.machines.every(isMember)) {
    checkCanJoin(path, manifest.zooKeeperVersion);
  }
  return change;
}

function comparable(records: readonly MembersRecord[]): string[] {
  return records.map(({ members, quorum }) => JSON.stringify([[...members].sort(), quorum])).sort();
}

/**
 * The deployed order of ZooKeeper's members, from the descriptions in the state. The records lack it, and a different order would
 * restart all clients. Undefined if no description lists all members.
 */
function zooKeeperOrder(records: readonly MembersRecord[], state: State): string[] | undefined {
  const members = records.find(({ quorum }) => quorum === undefined)?.members.map((member) => member.split(" ")) ?? [];
  const positionIn = (text: string, [name, id]: string[]) => text.indexOf(`server.${id}=${name}.`);
  const text = [...state.values()]
    .map((attributes) => String(triggersOf(attributes)[DESCRIPTION_KEY]))
    .find((description) => members.length > 0 && members.every((member) => positionIn(description, member) >= 0));
  return text === undefined ? undefined : members.sort((a, b) => positionIn(text, a) - positionIn(text, b)).map(([name]) => name);
}

/**
 * The deployed order of the masters. No file has it, but in the state, each master's update step depends on the steps of all
 * earlier masters.
 */
function mastersOrder(records: readonly MembersRecord[], state: State): string[] | undefined {
  const { members = [] } = records.find(({ quorum }) => quorum !== undefined) ?? {};
  const steps = [...state].flatMap(([address, attributes]) => {
    const [name] = String(triggersOf(attributes)["/etc/mesos-master/hostname"]).split(".");
    return members.includes(name) ? { name, address, dependencies: historyOf(attributes).dependencies } : [];
  });
  const order: string[] = [];
  for (const { name, dependencies } of steps) {
    order[steps.filter(({ address }) => dependencies.includes(address)).length] = name;
  }
  return members.length > 0 && members.every((name) => order.includes(name)) ? order : undefined;
}

/** @param order the order of the machines. It is ignored unless it has all members */
function stageOf(path: string, records: readonly MembersRecord[], order: readonly string[]): Stage {
  const namesIn = ({ members }: MembersRecord) => members.map((member) => member.split(" ")[0]).sort();
  const names = namesIn(records[0]);
  if (!records.every((record) => isDeepStrictEqual(namesIn(record), names))) {
    throw new Failure(`[${path}] ZooKeeper and the masters have different voters`, `finish the steps of ${MANUAL_STEPS}`);
  }
  const ensemble = records.find(({ quorum }) => quorum === undefined);
  const ids = Object.fromEntries((ensemble?.members ?? []).map((member) => [member.split(" ")[0], Number(member.split(" ")[1])]));
  const isInOrder = names.every((name) => order.includes(name));
  const machines = isInOrder ? order.filter((name) => names.includes(name)) : names.sort((a, b) => ids[a] - ids[b] || 0);
  const { quorum } = records.find((record) => record.quorum !== undefined) ?? {};
  return { machines, ...(ensemble && { zooKeeper: { ids, listed: machines } }), ...(quorum === undefined ? {} : { quorum }) };
}

function checkPossible({ path, now, goal }: VoterChange): void {
  if (!now.zooKeeper !== !goal.zooKeeper || !now.quorum !== !goal.quorum) {
    throw new Failure(
      `[${path}] ZooKeeper or the masters cannot be added or removed while the voters change`,
      "deploy that change with the old machines first",
    );
  }
  if (Math.min(now.machines.length, goal.machines.length) < 3) {
    const change = `from ${now.machines.length} to ${goal.machines.length}`;
    throw now.quorum === undefined
      ? new Failure(
          `[${path}] ZooKeeper cannot go ${change} members without downtime, because fewer than 3 lose their quorum in each restart`,
          `accept that with the steps of ${MANUAL_STEPS}`,
        )
      : new Failure(
          `[${path}] the masters cannot go ${change} without downtime, because no quorum of several overlaps safely with a single master`,
          "create a new cluster",
        );
  }
  const combinedCount = new Set([...now.machines, ...goal.machines]).size;
  if (combinedCount > MAX_VOTERS) {
    throw new Failure(
      `[${path}] old and new voters must be at most ${MAX_VOTERS} together, got ${combinedCount}`,
      "replace some of them in one run, and the others in a second one",
    );
  }
}

/** Terraform finds a cycle in a plan that reverses the order of two update steps. */
function checkOrder({ path, now, goal }: VoterChange): void {
  const staying = now.machines.filter((name) => goal.machines.includes(name));
  if (staying.join() !== goal.machines.filter((name) => staying.includes(name)).join()) {
    throw new Failure(
      `[${path}] members that stay must keep their order, got ${goal.machines.join(", ")}`,
      `list them as ${[...new Set([...staying, ...goal.machines])].join(", ")}`,
    );
  }
}

/** Old and new members run at the same time, and the program must end with the IDs that they have. */
function checkIds({ path, now, goal }: VoterChange): void {
  const [running, wanted] = [now.zooKeeper?.ids ?? {}, goal.zooKeeper?.ids ?? {}];
  const taken = Object.values(running);
  let highest = Math.max(...taken, ...Object.values(wanted));
  const ids = goal.machines.map((name) => {
    if (Object.hasOwn(running, name)) {
      return running[name];
    }
    if (taken.includes(wanted[name])) {
      highest += 1;
      return highest;
    }
    return wanted[name];
  });
  if (goal.machines.some((name, index) => wanted[name] !== ids[index])) {
    throw new Failure(
      `[${path}] ZooKeeper's members must keep their IDs, and new ones need free IDs`,
      `set \`myIds: [${ids.join(", ")}]\` on the ensemble`,
    );
  }
}
