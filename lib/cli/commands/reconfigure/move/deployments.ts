import { isDeepStrictEqual } from "node:util";
import { MoveStage, OldRole } from "../../../../core/stages";
import type { MoveManifest } from "../../../../move/manifest";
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
 * - `final`: the program as it is
 */
export type Deployment = "held" | "joint" | "final";

/** The three deployments of a move. */
export class Deployments {
  /** @param stacks the names of the move's stack, and then of the deployed stacks with its clients */
  public constructor(
    private readonly app: App,
    private readonly move: MoveManifest,
    private readonly hosts: readonly OldHost[],
    public readonly stacks: readonly string[],
  ) {}

  public async synthesize(deployment: Deployment, progress: Progress, keeper: string): Promise<Stack[]> {
    const blocks = (role: OldRole) =>
      deployment === "final" ? [] : hostsWith(role, this.hosts).map(({ machine }) => `${machine.address}/32`);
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
      ...{ held: { keeper, held: progress.held }, joint: { keeper, oldMembers: old }, final: {} }[deployment],
    };
    return this.app.synthesize({ groups: {}, move });
  }

  public async apply(deployment: Deployment, progress: Progress, keeper: string): Promise<void> {
    const all = await this.synthesize(deployment, progress, keeper);
    for (const name of this.stacks) {
      const parts = all.filter((stack) => nameOf(stack) === name);
      const [{ directory, json }] = parts;
      const targets = deployment === "held" ? this.firstTargets(parts, progress) : undefined;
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

  /** No rolling update may run yet, because it would wait for the daemons. */
  private firstTargets(parts: readonly Stack[], progress: Progress): string[] {
    const held = parts.flatMap(manifestsOf).filter(({ path }) => progress.held.includes(path));
    const places = held.length === 0 ? [] : VOTER_KINDS.flatMap((kind) => (progress[kind] && this.move[kind]?.place) ?? []);
    return [...new Set([...places, ...held.flatMap(({ resources }) => resources), ...infrastructureOf(parts[0].json)])];
  }
}
