import { isDeepStrictEqual } from "node:util";
import { MoveStage, OldRole } from "../../../../core/stages";
import type { MoveManifest } from "../../../../move/manifest";
import { Change, describeChange } from "../../../cluster/plan";
import { Terraform } from "../../../cluster/terraform";
import { Failure } from "../../../failure";
import { Progress, VOTER_KINDS } from "../../../move/progress";
import { manifestsOf } from "../../../stacks/manifests";
import { readStacks, Stack } from "../../../stacks/stacks";
import { withReminders } from "../../../terminal/progress";
import { App, nameOf } from "../app";
import { hostsWith, OldHost } from "./survey";
import { infrastructureOf } from "./targets";

/**
 * - `held`: the new machines exist, and run no daemon
 * - `joint`: everything of the program runs, while ZooKeeper's old members still vote
 * - `final`: the program as it is, but plans still fail
 * - `finished`: only the end of that mark, so that a failed deployment does not look like a finished move
 */
export type Deployment = "held" | "joint" | "final" | "finished";

/** The steps that deploy applications, jobs, and settings. */
const DEFINITION = /^null_resource\.[\w-]+_values_/;

const RULE = /^aws_vpc_security_group_\w+_rule\./;

/** The deployments of a move. */
export class Deployments {
  /** @param stacks the names of the move's stack, and then of the deployed stacks with its clients */
  public constructor(
    private readonly app: App,
    private readonly move: MoveManifest,
    private readonly hosts: readonly OldHost[],
    public readonly stacks: readonly string[],
  ) {}

  private async synthesize(deployment: Deployment, progress: Progress, keeper: string): Promise<Stack[]> {
    const blocks = (role: OldRole) =>
      !["held", "joint"].includes(deployment) ? [] : hostsWith(role, this.hosts).map(({ machine }) => `${machine.address}/32`);
    const old = progress.zooKeeper?.old.map(({ hostname, name, id }) => ({ hostname, fqdn: name, myId: Number(id) }));
    const move: MoveStage = {
      path: this.move.path,
      voters: VOTER_KINDS.flatMap((kind) => (progress[kind] && this.move[kind]?.path) ?? []),
      oldAddresses: {
        zooKeeper: blocks("zooKeeper"),
        masters: blocks("masters"),
        agents: blocks("agents"),
        services: blocks("services"),
      },
      ...{ held: { keeper, held: progress.held }, joint: { keeper, oldMembers: old }, final: { keeper }, finished: {} }[
        deployment
      ],
    };
    return this.app.synthesize({ groups: {}, move });
  }

  /** What the user's code does to resources and definitions. Other stacks cannot plan before they get the new outputs. */
  public async otherChanges(progress: Progress, keeper: string): Promise<string[]> {
    const [{ directory }] = (await this.synthesize("joint", progress, keeper)).filter((each) => nameOf(each) === this.stacks[0]);
    const { changes } = await new Terraform(String(directory)).preview();
    const isShown = (change: Change) => DEFINITION.test(change.address) || /^(delete|replace) aws_/.test(describeChange(change));
    const lines = changes.filter(isShown).map((change) => `  ${describeChange(change)}`);
    return lines.length === 0 ? [] : ["The deployment will also:", ...lines];
  }

  public async apply(deployment: Deployment, progress: Progress, keeper: string): Promise<void> {
    const all = await this.synthesize(deployment, progress, keeper);
    for (const name of this.stacks) {
      const parts = all.filter((stack) => nameOf(stack) === name);
      const [{ directory, json }] = parts;
      const targets = this.targetsOf(deployment, parts, progress);
      const apply = (_: unknown, run: () => Promise<void>) => {
        if (!isDeepStrictEqual(readStacks({ output: this.app.options.output }, [name])[0].json.resource, json.resource)) {
          throw new Failure(
            `a different program has synthesized ${name} during this step`,
            "run this command again, and nothing else in its folder",
          );
        }
        return run();
      };
      if (targets?.length !== 0) {
        const flags = (targets ?? []).map((address) => `-target=${address}`);
        await withReminders(`Terraform deploys ${name}`, () => new Terraform(String(directory)).withPlan(flags, apply));
      }
    }
  }

  /** Undefined for the whole stack. */
  private targetsOf(deployment: Deployment, parts: readonly Stack[], progress: Progress): string[] | undefined {
    const isOwn = nameOf(parts[0]) === this.stacks[0];
    const places = isOwn ? VOTER_KINDS.flatMap((kind) => (progress[kind] && this.move[kind]?.place) ?? []) : [];
    if (deployment !== "held") {
      return deployment === "finished" ? places : undefined;
    }
    // No rolling update may run yet, because it would wait for the daemons. Clients in other stacks must reach the new masters.
    const held = parts.flatMap(manifestsOf).filter(({ path }) => progress.held.includes(path));
    const infrastructure = infrastructureOf(parts[0].json).filter((address) => isOwn || RULE.test(address));
    return [...new Set([...places, ...held.flatMap(({ resources }) => resources), ...infrastructure])];
  }
}
