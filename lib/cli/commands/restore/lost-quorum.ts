import { Cluster } from "../../cluster/cluster";
import { ClusterMachine } from "../../cluster/cluster-machine";
import { namesOf } from "../../cluster/names";
import { checkSameStage } from "../../cluster/stage-records";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { DataLoss, subjectOf } from "../../health/lost-data";
import { membersOf, otherLosses } from "../../health/lost-members";
import { machineProblems } from "../../health/problems";
import { finish } from "../../rolling/update-steps";
import { waitFor, waitForMachines } from "../../rolling/waiting";
import { StackOptions, stackReader } from "../../stacks/stacks";
import { confirm } from "../../terminal/confirm";
import { print, printError } from "../../terminal/output";
import { withStateOnFailure } from "../../terminal/progress";
import { checkPlans, createInstances, createVolumes } from "./new-members";
import { lossesIn } from "./quorum-losses";
import { planText } from "./quorum-plan";
import { retireLostMembers } from "./retirement";
import { Source, SourceOptions, sourcesOf } from "./sources";
import { snapshotOf, startSurvivors, stopSurvivors } from "./survivors";

/** Agents wait up to a minute between two attempts to register. */
const SECONDS_TO_REGISTER = 180;

/**
 * Gives all lost members of a quorum the same data before any of them starts. Empty ZooKeeper members would elect each other, and empty masters
 * never recover. The command keeps no record, because the volumes show how far an earlier run has come.
 */
export async function restoreLostQuorum(
  options: StackOptions & SourceOptions & { readonly yes?: boolean },
  names: readonly string[],
): Promise<void> {
  const read = stackReader(options);
  const cluster = await Cluster.find(options, names, read);
  checkSameStage(cluster);
  const look = async () => {
    await Promise.all(cluster.stacks.map((stack) => stack.readState()));
    const health = await ClusterHealth.of(cluster);
    return { health, losses: lossesIn(health, options) };
  };
  const first = await look();
  // This also waits for the Terraform of an interrupted run.
  await checkPlans(cluster, first.losses);
  const { health, losses } = first.losses.length === 0 ? first : await look();
  if (losses.length === 0) {
    print(`No quorum has lost its data, so nothing was changed. For other problems, run ${cluster.command("status")}`);
    return;
  }
  const sources = await sourcesOf(health, losses, options, read([], {}));
  const others = otherLosses(health, losses);
  await confirm(planText(health, losses, sources), options.yes);
  if (options.yes !== true && summaryOf(await look()) !== summaryOf({ health, losses })) {
    throw new Failure("nothing was changed, because the members have changed in the meantime", "run the command again");
  }
  const again = "The restore is not finished, and no volume was deleted. Run the same command again before you deploy the stack.";
  await withStateOnFailure(again, () => restore(health, losses, sources));
  others.forEach(print);
  const members = membersOf(losses);
  await withStateOnFailure(
    `${namesOf(members)} have their volumes and instances. Continue with ${cluster.command("status")}`,
    () => complete(health, members),
  );
  if (losses.some(({ survivors }) => survivors.length === 0)) {
    print(`To bring back newer applications, jobs, and settings, run ${cluster.command("drift --repair")}`);
  }
}

async function restore(health: ClusterHealth, losses: readonly DataLoss[], sources: readonly Source[]): Promise<void> {
  // A running ensemble of empty members could overwrite the survivors.
  await stopSurvivors(health, sources);
  const snapshotIds = new Map<DataLoss, ReadonlyMap<string, string>>();
  for (const { loss, survivor, snapshots = new Map() } of sources) {
    const id = survivor && (await snapshotOf(survivor, loss.quorum.service));
    snapshotIds.set(loss, id === undefined ? snapshots : new Map(loss.lost.map(({ hostname }) => [hostname, id])));
  }
  const terminated = await retireLostMembers(health, losses);
  await createVolumes(health.cluster, snapshotIds);
  await startSurvivors(health, losses, terminated);
  await createInstances(health, losses);
}

/** Waits for the members, and runs the update steps of the new machines. */
async function complete(before: ClusterHealth, members: readonly ClusterMachine[]): Promise<void> {
  const reachable = members.filter(({ nodes }) => nodes.access !== undefined);
  if (reachable.length === 0) {
    print(`${namesOf(members)} start with their data. Without \`access\`, this command cannot check them. Deploy the stack now.`);
    return;
  }
  const started = await waitForMachines(before, reachable);
  print(`${namesOf(reachable)} run again.`);
  const missingAgents = (health: ClusterHealth) =>
    health.cluster.machines
      .filter((machine) => health.lacksAgent(machine) && !health.isOff(machine))
      .flatMap((machine) => machineProblems(health, machine, { allowsDrained: true }));
  const health = await waitFor(started, [], missingAgents, SECONDS_TO_REGISTER).catch((error: Error) => {
    printError(error instanceof Failure ? error.what : error.message);
    return started.again();
  });
  for (const stack of new Set(reachable.map(({ nodes }) => nodes.stack))) {
    const remainder = await finish(health, stack, (apply) => apply());
    if (remainder !== undefined) {
      print(remainder);
    }
  }
}

function summaryOf({ health, losses }: { health: ClusterHealth; losses: readonly DataLoss[] }): string {
  const instances = (machines: readonly ClusterMachine[]) => machines.map((each) => [each.fqdn, health.instanceOf(each)?.id]);
  return JSON.stringify(losses.map(({ quorum, survivors, lost }) => [subjectOf(quorum), instances(survivors), instances(lost)]));
}
