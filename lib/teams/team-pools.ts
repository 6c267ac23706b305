import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { ErrorDetails } from "../core/errors";
import { isAcknowledged } from "../core/warnings";
import { IMesosAgentPool } from "../mesos";
import { metadataReach } from "../mesos/security/container-metadata";
import { TaskNeeds } from "../workloads/needs/task-needs";
import { fewestValues } from "../workloads/placement/agent-values";

const VARIABLE_PREFIX = "team_";
const WITHOUT_PREFIX = "team-variables-reach-agent";

/** The pools of a team. It checks that they can keep the team in its share. */
export class TeamPools {
  public constructor(
    private readonly team: Construct,
    private readonly needs: TaskNeeds,
  ) {
    // The machine adds the prefix only after the agents of this stack have the script that removes it.
    needs.forEachPool((_, { _nodes }) => _nodes?._machines.lastSteps.forEach((step) => needs.deployAfter(step)));

    const withoutPool = { what: "a team requires an agent pool with Docker", fix: "add such a pool, or set `pool` to one" };
    checkLater(team, () => ({
      errors: this.needs.currentPools.length === 0 ? [withoutPool] : this.needs.currentPools.map((pool) => this.errorOf(pool)),
    }));
  }

  /** Complete during synthesis. */
  public get hasSeveralZones(): boolean {
    const agents = this.needs.currentPools.filter(({ _nodes }) => _nodes !== undefined).map((pool) => ({ pool }));
    return (fewestValues(agents, "zone") ?? 0) > 1;
  }

  /** Complete during synthesis. */
  public get variablePrefix(): string {
    return isAcknowledged(this.team, WITHOUT_PREFIX) && !this.needs.currentPools.every(removesPrefix) ? "" : VARIABLE_PREFIX;
  }

  private errorOf(pool: IMesosAgentPool): ErrorDetails | undefined {
    const what = `a team cannot use the pool ${pool.node.path}`;
    if (pool._nodes?._machines.isInAws === true && metadataReach(this.needs.masters, pool) === "all tasks") {
      return {
        what: `${what}, because every container there gets the machine's role`,
        fix: "make that pool `dedicated`, or set the team's `pool` to a different one",
      };
    }
    if (this.variablePrefix !== "" && !removesPrefix(pool)) {
      const reason = pool._facts === undefined ? "is imported" : "has its own flags.docker or flags.dockerMesosImage";
      return {
        what: `${what}, which ${reason}, because the team's variables would then control root's programs on all of its pools`,
        fix: `set the team's \`pool\` to a different one, or accept that with Warnings.of(team).acknowledge("${WITHOUT_PREFIX}")`,
      };
    }
    return undefined;
  }
}

function removesPrefix({ _facts: facts }: IMesosAgentPool): boolean {
  return facts !== undefined && !facts.hasOwnDockerClient;
}
