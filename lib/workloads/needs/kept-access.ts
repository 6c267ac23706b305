import { Construct } from "constructs";
import { RECORD_NAME } from "../../contracts/stack/record-name";
import { attach } from "../../core/attach";
import { TerraformLocal, TerraformResource } from "../../core/terraform";
import { hasToken } from "../../core/tokens";
import { IMesosAgentPool, IMesosMasters } from "../../mesos/cluster";
import { ConnectionRule } from "../../network/security-groups/connection-rule";
import { Asset } from "../../record/asset";
import { recordedEntries } from "../../record/comparison";
import { lossName } from "../../record/consent";
import { digest } from "../../record/entries";
import { refuseInterruption } from "../../record/interruption";
import { Condition, StackRecord } from "../../record/stack-record";
import { lazyValue } from "../../terraform/template";
import { escapeTemplate } from "../../terraform/template-text";
import type { TaskNeeds } from "./task-needs";

const STATE = Symbol("KeptAccess");
const KIND = "access of tasks";

/**
 * Refuses a plan that takes a role, a repository, or a connection from the running tasks of one deployment, or of one team.
 *
 * Terraform takes these away before a release, and the order cannot be changed: two of them are updates of a policy, and a failed release
 * loses its dependencies in the state.
 */
export class KeptAccess {
  /** @param step the release. A team has none in this stack */
  public static of(owner: Construct, step?: TerraformResource): KeptAccess {
    return attach(owner, STATE, () => new KeptAccess(owner, step));
  }

  private readonly workloads = new Set<TaskNeeds>();
  private readonly grants = new Set<string>();

  private constructor(
    private readonly owner: Construct,
    private readonly step?: TerraformResource,
  ) {}

  /** Protects the workload's pools, and the connections and repositories with these keys. A key with a computed value differs in each synthesis, so it cannot count. */
  public add(needs: TaskNeeds, grants: readonly string[] = []): void {
    const isFirst = this.workloads.size === 0;
    this.workloads.add(needs);
    grants.filter((grant) => !hasToken(grant)).forEach((grant) => this.grants.add(grant));
    if (!isFirst) {
      return;
    }

    const record = StackRecord.of(this.owner);
    record.protect(() => [this.asset()]);
    record.require(() => this.abandonedPools.flatMap((pool) => this.refuseLossOf(pool)));
    if (this.step !== undefined) {
      const shared = sharedGrants(record, needs.masters);
      record.requireBefore(this.step, lossName(this.owner), () => this.refuseLossInRelease(shared));
    }
  }

  private get allPools(): readonly IMesosAgentPool[] {
    return [...this.workloads][0].masters._pools.all;
  }

  /** Including the former pools. */
  private get equippedPools(): IMesosAgentPool[] {
    return [...new Set([...this.workloads].flatMap(({ pools }) => pools))];
  }

  private get abandonedPools(): IMesosAgentPool[] {
    const equipped = this.equippedPools;
    return this.allPools.filter((pool) => !equipped.includes(pool));
  }

  private get entries(): string {
    return recordedEntries(KIND, lossName(this.owner));
  }

  private asset(): Asset {
    const current = [...this.workloads].flatMap(({ currentPools }) => currentPools);
    const parts = [...current.map(runsOn), ...this.equippedPools.map(equips), ...this.grants];
    return { rule: "informs", kind: KIND, owner: this.owner, loss: "", parts, value: poolKeys(this.equippedPools).join() };
  }

  /** A pool can leave without a release, for example through a smaller `instanceType`. */
  private refuseLossOf(pool: IMesosAgentPool): Condition[] {
    const path = escapeTemplate(pool.node.path);
    const moment = this.step === undefined ? "the team's next deployment" : "its tasks have left that pool";
    return refuseInterruption({
      owner: this.owner,
      consent: "access",
      when: `anytrue([for entry in ${this.entries} : contains(keys(entry.parts), "${digest(runsOn(pool))}")])`,
      harm: `take the role, the images, and the connections from its running tasks on ${path}`,
      advice: twoSteps(
        `Add ${path} to its formerPools, as in formerPools: [cluster.agents], and deploy`,
        `After ${moment}, remove formerPools, and deploy`,
      ),
    });
  }

  /** Without a release, the loss of a grant is a revocation. If a pool leaves the stack, its drain protects the tasks. */
  private refuseLossInRelease(shared: string): Condition[] {
    const own = [...this.equippedPools.flatMap((pool) => [runsOn(pool), equips(pool)]), ...this.grants].map(digest);
    const losesGrant = `length(setsubtract(keys(entry.parts), concat(${JSON.stringify(own)}, ${shared}))) > 0`;
    // refuseLossOf() has the advice for those.
    const abandoned = JSON.stringify(this.abandonedPools.map((pool) => digest(runsOn(pool))));
    const hasNoOtherRefusal = `length(setintersection(keys(entry.parts), ${abandoned})) == 0`;
    const keepsPools = `length(setsubtract(compact(split(",", entry.value)), ${JSON.stringify(poolKeys(this.allPools))})) == 0`;
    return refuseInterruption({
      owner: this.owner,
      consent: "access",
      when: `anytrue([for entry in ${this.entries} : ${keepsPools} && ${hasNoOtherRefusal} && ${losesGrant}])`,
      harm: "take a former pool, a connection, or an ECR repository from its running tasks, before their release has succeeded",
      advice: twoSteps(
        "Keep the old formerPools and connections, and deploy; if the repository changes, also list the old one in the pools' ecrRepositories",
        "After that release has succeeded, remove them, and deploy with no other change of this construct",
      ),
    });
  }
}

const runsOn = (pool: IMesosAgentPool) => `runs on ${lossName(pool)}`;
const equips = (pool: IMesosAgentPool) => `equips ${lossName(pool)}`;
const poolKeys = (pools: readonly IMesosAgentPool[]) => pools.map((pool) => digest(lossName(pool))).sort();

function twoSteps(first: string, second: string): string {
  return `Make this change in two steps:\n\n  1. ${first}.\n  2. ${second}.`;
}

/** Terraform expression of the list of the connections and repositories that pools have, for whichever reason. */
function sharedGrants(record: StackRecord, masters: IMesosMasters): string {
  const name = `${RECORD_NAME}_grants_${digest(lossName(masters))}`;
  const grantsOf = ({ connections, _facts }: IMesosAgentPool) => [
    ...ConnectionRule.keysFrom(connections),
    ...(_facts?.images.grants ?? []),
  ];
  const grants = () =>
    masters._pools.all
      .flatMap(grantsOf)
      .filter((grant) => !hasToken(grant))
      .map(digest);
  if (record.node.tryFindChild(name) === undefined) {
    new TerraformLocal(record, name, lazyValue(grants)).overrideLogicalId(name);
  }
  return `local.${name}`;
}
