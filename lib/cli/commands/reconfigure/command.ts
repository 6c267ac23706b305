import { Command } from "commander";
import { StageRecord } from "../../../core/stages";
import { shortList } from "../../cluster/names";
import { stageRecordsIn } from "../../cluster/stage-records";
import { Terraform } from "../../cluster/terraform";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { manifestsOf } from "../../stacks/manifests";
import { readStacks, Stack, StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { confirm, YES_OPTION } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { withStateOnFailure } from "../../terminal/progress";
import { App, nameOf } from "./app";
import { changeOf, VoterChange } from "./changes";
import { affectedStacks, checkAddresses, checkSecrets, otherChanges } from "./checks";
import { moveCluster } from "./move";
import { otherClientsOf } from "./other-clients";
import { planText } from "./plan-text";
import { Procedure } from "./procedure";
import { stagesTo } from "./steps";

const UNFINISHED =
  "The change of voters can be at a step without a spare voter. Run this command again soon, or revert the code first to go back.";

export function reconfigureCommand(): Command {
  return new Command("reconfigure")
    .summary("resize or rename the voters, or move a cluster, without losing the quorum")
    .description(
      "Takes the voters on machines in AWS, or the cluster on the old hosts of a ClusterMove, to the machines of your program, in steps whose " +
        "quorums overlap. New members catch up before old ones " +
        "leave, and leaders leave last. It synthesizes the app itself, so run it in the project's folder. After an interruption, run it again on " +
        "any computer. To go back, revert the code first. Needs Terraform, the AWS CLI, and the machines' access.",
    )
    .argument(...STACKS_ARGUMENT)
    .option(YES_OPTION[0], "do not ask for a confirmation, not even about clients of ZooKeeper that the stack does not manage")
    .action(async (names: string[], _, command: Command) => {
      const { yes, ...options } = command.optsWithGlobals<StackOptions & { yes?: boolean }>();
      const app = new App(options);
      const goal = await app.synthesize();
      const chosen = readStacks(options, names);
      if (await moveCluster(app, goal, chosen, yes)) {
        return;
      }
      const records: StageRecord[] = [];
      const plan = async () => {
        const found = await changesIn(chosen, records);
        await checkSecrets(chosen.filter((stack) => found.some((change) => change.stack === nameOf(stack))));
        return { changes: found, procedures: found.length === 0 ? [] : await prepare(app, goal, found, yes) };
      };
      const { changes, procedures } = await plan().catch(async (error) => {
        // The other commands must see the deployed machines during a change, and the program's otherwise.
        const [record] = records;
        await app.synthesize(record && { groups: { [record.nodes]: record.stage }, record });
        throw error;
      });
      if (changes.length === 0) {
        print("Changed nothing, because the command found no deployed voters in AWS that differ from the program.");
        return;
      }
      await withStateOnFailure(UNFINISHED, async () => {
        for (const procedure of procedures) {
          await procedure.run(yes);
        }
      });
      await app.synthesize();
      changes.forEach(({ path, goal: { machines } }) => print(`${path} has the voters ${machines.join(", ")}.`));
    });
}

/**
 * An unfinished change comes first.
 *
 * @param records gets those of unfinished changes, even if the program has an error
 */
async function changesIn(stacks: readonly Stack[], records: StageRecord[]): Promise<VoterChange[]> {
  const changes: VoterChange[] = [];
  for (const stack of stacks) {
    const manifests = manifestsOf(stack).filter(({ voterRecords }) => voterRecords !== undefined);
    const state = manifests.length === 0 ? new Map() : await new Terraform(String(stack.directory)).state();
    records.push(...stageRecordsIn(state));
    changes.push(...manifests.flatMap((manifest) => changeOf(manifest, nameOf(stack), state) ?? []));
  }
  return changes.sort((a, b) => Number(a.begunIn === undefined) - Number(b.begunIn === undefined));
}

/** Checks everything that it can without a change, shows the steps, and asks the user. */
async function prepare(app: App, goal: readonly Stack[], changes: readonly VoterChange[], yes?: boolean): Promise<Procedure[]> {
  const stagesOf = (some: readonly VoterChange[]) => Object.fromEntries(some.map(({ path, now }) => [path, now]));
  const current = await app.synthesize({ groups: stagesOf(changes) });
  const stacks = await affectedStacks(changes, goal, current);
  const procedures = changes.map((change, index) => new Procedure(app, change, stagesOf(changes.slice(index + 1)), stacks));
  const cluster = await procedures[0].find();
  const health = await ClusterHealth.of(cluster);
  const isResumed = changes[0].begunIn !== undefined;
  const texts = await otherChanges(
    cluster.stacks.filter(({ name }) => stacks.includes(name)),
    isResumed,
  );
  for (const [index, change] of changes.entries()) {
    const procedure = procedures[index];
    const deployed = cluster.machines.filter(({ nodes }) => nodes.path === change.path).map(({ hostname }) => hostname);
    const foreign = change.now.machines.filter((name) => !deployed.includes(name));
    if (change.begunIn === undefined && foreign.length > 0) {
      throw new Failure(
        `[${change.path}] the voters ${shortList(foreign)} are on different nodes, and this command changes only the machines of one group`,
        "give the component its old nodes back, and change their members",
      );
    }
    checkAddresses(change, goal, cluster);
    const obstacle = isResumed ? undefined : procedure.obstacleIn(health);
    if (obstacle !== undefined) {
      throw new Failure(`all voters must be healthy before the first step, got ${obstacle.what}`, obstacle.fix);
    }
    const stages = stagesTo(change.goal, change.now, procedure.leadersIn(health));
    // The user's code can depend on the number of machines.
    for (const stage of stages) {
      await procedure.synthesize(stage);
    }
    const clients = isResumed ? [] : await otherClientsOf(health, procedure.membersIn(health));
    texts.push(
      planText(change, stages),
      ...(clients.length === 0
        ? []
        : [`These clients of ZooKeeper are not in the stack, and keep their lists: ${clients.join(", ")}.`]),
    );
  }
  await procedures[0].synthesize(changes[0].now);
  await confirm([...texts, `Each step deploys ${shortList(stacks)} with your current code.`].join("\n"), yes);
  return procedures;
}
