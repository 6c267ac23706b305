import type { MesosMasterHealth } from "../../../lib/machine/health-check";
import type { Quorum as VotingRule } from "../../support/steps/quorums";
import { Machine } from "./machine";
import { Quorum } from "./quorum";

/** Masters know no list of members. Each counts every replica that it finds in ZooKeeper. */
export class Masters extends Quorum {
  public readonly name = "the masters";
  public readonly service = "mesos-master";

  public ruleOf(member: Machine): VotingRule {
    return { among: this.members.map(({ hostname }) => hostname), size: quorumOf(member) };
  }

  /** A replica with data has recovered, even without a quorum. */
  public votes(member: Machine): boolean {
    return member.units.get(this.service)?.state === "running" && this.dataOf(member) !== undefined;
  }

  protected get canElect(): boolean {
    return this.world.zooKeeper.leader !== undefined;
  }

  /** An empty replica does not vote, unless all are empty. */
  protected canLead(candidate: Machine, connected: readonly Machine[]): boolean {
    const replicas = connected.filter((machine) => this.dataOf(machine) !== undefined);
    if (replicas.length === 0) {
      return connected.length >= 2 * quorumOf(candidate) - 1;
    }
    return replicas.includes(candidate) && replicas.length >= quorumOf(candidate);
  }

  protected followersOf(_: Machine, connected: readonly Machine[]): Machine[] {
    return [...connected];
  }

  /** The master that has run for the longest time. */
  protected preferred(candidates: readonly Machine[]): Machine {
    return [...candidates].sort((a, b) => a.unit(this.service).startedAt - b.unit(this.service).startedAt)[0];
  }
}

function quorumOf(master: Machine): number {
  return (master.unit("mesos-master").settings.check as MesosMasterHealth).quorum;
}
