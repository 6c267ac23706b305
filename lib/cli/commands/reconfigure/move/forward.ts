import { isDeepStrictEqual } from "node:util";
import type { MoveManifest } from "../../../../move/manifest";
import type { NodesManifest } from "../../../../nodes/manifest";
import { Cluster, DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { shortList } from "../../../cluster/names";
import { moveIn } from "../../../cluster/stage-records";
import { Failure } from "../../../failure";
import { storedNodes } from "../../../move/machines";
import { Progress, readProgress, VOTER_KINDS, writeProgress } from "../../../move/progress";
import { manifestsOf } from "../../../stacks/manifests";
import { literal, Stack } from "../../../stacks/stacks";
import { confirm } from "../../../terminal/confirm";
import { print } from "../../../terminal/output";
import { withReminders, withStateOnFailure } from "../../../terminal/progress";
import { App } from "../app";
import { checkSecrets } from "../checks";
import { otherClientsOf } from "../other-clients";
import { Deployments } from "./deployments";
import { newMembers } from "./members";
import { checkPaths, pathsOf, sampleOf, waitForBoots } from "./network";
import { OldDaemons } from "./old-daemons";
import { moveText } from "./plan-text";
import { SecretCopy, secretCopyOf } from "./secrets";
import { checkVersions, frameworksIn, otherServicesIn } from "./software";
import { clientStacksOf, firstProgress } from "./start";
import { hostsWith, OldHost, surveyOf } from "./survey";
import { VoterSteps } from "./voter-steps";

const UNFINISHED = "The move is not finished, and can be at a step without a spare voter. Run this command again soon.";

/** Takes a cluster from the old hosts of a `ClusterMove` to the machines of the program. */
export class Move {
  /** @param goal all stacks of the program */
  public static async of(app: App, goal: readonly Stack[], stack: DeployedStack, move: MoveManifest): Promise<Move> {
    const hosts = await withReminders("reading the old hosts", () => surveyOf(move, stack));
    const manifests = goal.flatMap(manifestsOf);
    const begun = moveIn(stack.state);
    const voters = VOTER_KINDS.flatMap((kind) => hostsWith(kind, hosts)).map(({ machine }) => machine);
    const keeper = voters.find(({ hostname }) => hostname === (begun?.keeper ?? hostname));
    if (begun !== undefined && keeper === undefined) {
      throw new Failure(`[${move.path}] from must have ${begun.keeper}, which has the record of the move`, "put it back");
    }
    const progress = begun && keeper ? await readProgress(keeper) : firstProgress(move, hosts, goal, stack);
    for (const kind of VOTER_KINDS.filter((each) => progress[each] !== undefined)) {
      const wanted = progress[kind]?.new ?? [];
      if (!isDeepStrictEqual(newMembers(move, kind, manifests).members, wanted)) {
        throw new Failure(
          `[${move.path}] the new voters must stay ${wanted.map(({ name }) => name).join(", ")} with their IDs until the move is over`,
          "restore them in the code",
        );
      }
    }
    const deployments = new Deployments(app, move, hosts, [stack.name, ...(await clientStacksOf(stack.name, move, goal))]);
    const steps = new VoterSteps(progress, keeper as ClusterMachine, voters);
    return new Move(app, goal, stack, move, hosts, steps, deployments, keeper as ClusterMachine);
  }

  private readonly manifests: readonly NodesManifest[];
  private readonly oldVoters: readonly ClusterMachine[];
  /** The clients of ZooKeeper about which the user has been asked. */
  private readonly accepted = new Set<string>();

  private constructor(
    private readonly app: App,
    private readonly goal: readonly Stack[],
    private readonly stack: DeployedStack,
    private readonly move: MoveManifest,
    private readonly hosts: readonly OldHost[],
    private readonly steps: VoterSteps,
    private readonly deployments: Deployments,
    private readonly keeper: ClusterMachine,
  ) {
    this.manifests = goal.flatMap(manifestsOf);
    this.oldVoters = steps.machines;
  }

  public async run(yes = false): Promise<void> {
    const isResumed = moveIn(this.stack.state) !== undefined;
    const secrets = await this.prepare(isResumed, yes);
    await withStateOnFailure(UNFINISHED, async () => {
      await secrets.run();
      // From here on, a run that has read the record earlier fails.
      await (isResumed ? this.steps.save({}) : writeProgress(this.keeper, this.progress));
      if (this.progress.phase === "voters") {
        await this.moveVoters();
      }
      if (this.progress.phase === "leaving") {
        await this.find();
        await this.steps.resume();
      } else {
        await this.moveClients(yes);
      }
      await this.steps.run("leaving", () => this.askAboutClients(yes));
      print("Next: deploy without the old hosts.");
      await this.deployments.apply("final", this.progress, this.keeper.hostname);
      await this.deployments.apply("finished", this.progress, this.keeper.hostname);
    });
    print(`The cluster has moved. The old hosts keep their data. Remove ${this.move.path} from the code.`);
  }

  private get progress(): Progress {
    return this.steps.progress;
  }

  /** Checks everything that it can without a change, shows the steps, and asks the user. */
  private async prepare(isResumed: boolean, yes: boolean): Promise<SecretCopy> {
    const { move, hosts, manifests, steps, progress } = this;
    const own = this.goal.filter((stack) => manifestsOf(stack).some(({ path }) => progress.held.includes(path)));
    const needed = own.flatMap(manifestsOf).flatMap(({ secrets }) => secrets.filter(({ kind }) => kind === "parameter"));
    const names = needed.map(({ name }) => name).filter((name) => literal(name) && !name.includes("<"));
    await checkSecrets(own);
    const secrets = await secretCopyOf(move, hosts, own[0], [...new Set(names)]);
    const others = otherServicesIn(move, hosts, manifests);
    const unknown = checkVersions(move, hosts, manifests);
    // A daemon that has stopped reports no version.
    const notes = isResumed ? [] : unknown;
    const leaders = isResumed ? {} : await steps.waitUntilAllVote(0);
    if (!isResumed) {
      notes.push(...(await this.readCluster()));
    }
    notes.push(...(await this.deployments.otherChanges(progress, this.keeper.hostname)));
    const details = { secrets: secrets.text, others, notes, stacks: this.deployments.stacks, isResumed };
    await confirm(moveText(move, hosts, steps, leaders, details), yes);
    return secrets;
  }

  /** Notes the frameworks that must keep their IDs. Returns what the user must know about the workload. */
  private async readCluster(): Promise<string[]> {
    const [{ machine: master } = { machine: await this.master() }] = hostsWith("masters", this.hosts);
    const daemons = new OldDaemons(this.hosts, master);
    const workload = await daemons.workload(0);
    const frameworks = daemons.frameworksIn(workload, [...frameworksIn(this.move, this.manifests).keys()]);
    this.steps.progress = { ...this.progress, frameworks };
    const clients = await otherClientsOf({ machines: this.hosts.map(({ machine }) => machine) }, this.oldMembers);
    const sentence = (items: readonly string[], text: string) => (items.length === 0 ? [] : [`${text}: ${shortList(items)}.`]);
    return [
      ...sentence(clients, "These clients of ZooKeeper are not on the old hosts. Those outside of your stacks keep their lists"),
      ...sentence(workload.onOneAgent, "INTERRUPTION: these applications run on only one agent, so they stop during its drain"),
      ...sentence(daemons.volumesIn(workload), "The move will stop before the drain of agents with persistent volumes"),
    ];
  }

  /** A later run repeats the first deployment, which creates a lost instance again. */
  private async moveVoters(): Promise<void> {
    const { move, hosts, progress } = this;
    print("Next: create the new machines.");
    await this.deployments.apply("held", progress, this.keeper.hostname);
    const cluster = await this.find();
    await waitForBoots(sampleOf(cluster.machines.filter(({ nodes }) => progress.held.includes(nodes.path))));
    const paths = pathsOf(move, progress, hosts, cluster.machines);
    await withReminders("testing the connections", () => checkPaths(paths, progress.held));
    print(`Old and new machines resolve and reach each other on ${paths.length} connections.`);
    const voters = cluster.nodes.filter(({ path }) => VOTER_KINDS.some((kind) => progress[kind] && move[kind]?.nodes === path));
    await this.steps.save({ newNodes: voters.map(storedNodes) });
    if (progress.newNodes.length > 0) {
      await this.steps.resume();
    }
    await this.steps.run("voters");
    // The move can still go back if the new masters refuse the old agents.
    await new OldDaemons(hosts, await this.master()).workload();
    await this.steps.save({ phase: "clients" });
  }

  private async moveClients(yes: boolean): Promise<void> {
    print("Next: deploy the new agents and frameworks.");
    await this.deployments.apply("joint", this.progress, this.keeper.hostname);
    const others = otherServicesIn(this.move, this.hosts, this.manifests);
    const daemons = new OldDaemons(this.hosts, await this.master());
    if (this.progress.phase === "clients") {
      await daemons.drainAgents(this.move, await this.find());
      await this.steps.save({ phase: "handover" });
    }
    if (others.length > 0) {
      await this.ask(`The next step stops ${shortList(others)}. First send their clients to the new machines.`, yes);
    }
    await daemons.handOver(this.progress.frameworks);
    await this.steps.save({ phase: "leaving" });
  }

  private async askAboutClients(yes: boolean): Promise<void> {
    const running = this.oldMembers.filter(({ hostname }) => this.progress.zooKeeper?.stage.machines.includes(hostname));
    // All daemons of the stacks have the new list by now, so a connection from their machines belongs to a task.
    const found = await otherClientsOf({ machines: [] }, running);
    const clients = found.filter((address) => !this.accepted.has(address));
    if (clients.length > 0) {
      const servers = this.progress.zooKeeper?.new.map(({ name }) => name).join(", ");
      await this.ask(
        `The next steps stop the last server of ZooKeeper's clients on ${clients.join(", ")}. First give them ${servers}.`,
        yes,
      );
      clients.forEach((address) => this.accepted.add(address));
    }
  }

  private async ask(text: string, yes: boolean): Promise<void> {
    await confirm(text, yes).catch(() => {
      throw new Failure("stopped before that step", "move those clients, and run this command again");
    });
  }

  private get oldMembers(): ClusterMachine[] {
    return hostsWith("zooKeeper", this.hosts).map(({ machine }) => machine);
  }

  /** One of the program's masters. */
  private async master(): Promise<ClusterMachine> {
    const { nodes, hostnames = [] } = this.move.masters;
    return (await this.find()).machines.filter((each) => each.nodes.path === nodes && hostnames.includes(each.hostname))[0];
  }

  /** Reads the deployed machines of the program. */
  private async find(): Promise<Cluster> {
    const cluster = await Cluster.find(this.app.options, [this.stack.name]);
    this.steps.machines = [...this.oldVoters, ...cluster.machines.filter(({ nodes }) => this.progress.held.includes(nodes.path))];
    return cluster;
  }
}
