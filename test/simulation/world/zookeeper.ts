import type { ZooKeeperHealth } from "../../../lib/machine/health-check";
import type { Quorum as VotingRule } from "../../support/steps/quorums";
import { hostnameIn, Machine } from "./machine";
import { Quorum, Znode } from "./quorum";

/** The znode with the record of an operation. */
export const LOCK = "/mesos-constructs";

interface View {
  readonly voters: readonly string[];
  /** With the members that no longer vote. */
  readonly servers: readonly string[];
}

const views = new WeakMap<object, View>();

/** Each member counts votes with its own configuration, so they can disagree during a change. */
export class ZooKeeper extends Quorum {
  public readonly name = "ZooKeeper";
  public readonly service = "zookeeper";

  /** The start times of the members that have followed a leader which did not know them. */
  private readonly strangers = new Map<Machine, number>();

  /** In some versions, such a member keeps the old list of voters, and commits nothing if it leads (ZOOKEEPER-3829). */
  public get commits(): boolean {
    const isAffected = /^3\.(5\.[0-8]|6\.[01])$/.test(this.world.code.zooKeeperVersion ?? "");
    return (
      !isAffected || this.leader === undefined || this.strangers.get(this.leader) !== this.leader.unit(this.service).startedAt
    );
  }

  public settle(): void {
    super.settle();
    for (const member of this.synchronized) {
      if (!viewOf(this.leader as Machine).servers.includes(member.hostname)) {
        this.strangers.set(member, member.unit(this.service).startedAt);
      }
    }
  }

  public ruleOf(member: Machine): VotingRule {
    const { voters } = viewOf(member);
    return { among: voters, size: Math.floor(voters.length / 2) + 1 };
  }

  public votes(member: Machine): boolean {
    return this.synchronized.includes(member);
  }

  /** Undefined without a leader. */
  public get znodes(): ReadonlyMap<string, Znode> | undefined {
    return this.leader && this.dataOf(this.leader)?.znodes;
  }

  /** Creates or changes a znode, or removes it if there is no text. */
  public setZnode(path: string, text?: string): void {
    const znodes = new Map(this.znodes);
    if (text === undefined) {
      znodes.delete(path);
    } else {
      znodes.set(path, { text, version: (znodes.get(path)?.version ?? -1) + 1, modified: this.world.clock.now });
    }
    this.write(znodes);
  }

  protected canLead(candidate: Machine, connected: readonly Machine[]): boolean {
    const { among, size } = this.ruleOf(candidate);
    const votes = this.followersOf(candidate, connected).filter(({ hostname }) => among.includes(hostname));
    return among.includes(candidate.hostname) && votes.length >= size;
  }

  /**
   * A member refuses a working leader with an earlier epoch than its own. One that the leader does not know follows it without a vote, if a
   * majority of its own voters does.
   */
  protected followersOf(leader: Machine, connected: readonly Machine[]): Machine[] {
    const epochOf = (machine: Machine) => this.dataOf(machine)?.epoch ?? 0;
    const willing = connected.filter(
      (member) =>
        viewOf(member).servers.includes(leader.hostname) && (leader !== this.leader || epochOf(member) <= epochOf(leader)),
    );
    const known = willing.filter(({ hostname }) => viewOf(leader).servers.includes(hostname));
    const seesMajority = (member: Machine) => {
      const { among, size } = this.ruleOf(member);
      return known.filter(({ hostname }) => among.includes(hostname)).length >= size;
    };
    return willing.filter((member) => known.includes(member) || seesMajority(member));
  }

  /** The member with the highest ID. */
  protected preferred(candidates: readonly Machine[]): Machine {
    const idOf = (machine: Machine) =>
      Number(checkOf(machine).members[viewOf(machine).voters.indexOf(machine.hostname)].split(" ")[1]);
    return [...candidates].sort((a, b) => idOf(b) - idOf(a))[0];
  }
}

function checkOf(member: Machine): ZooKeeperHealth {
  return member.unit("zookeeper").settings.check as ZooKeeperHealth;
}

function viewOf(member: Machine): View {
  const check = checkOf(member);
  let view = views.get(check);
  if (view === undefined) {
    const voters = check.members.map(hostnameIn);
    view = { voters, servers: [...voters, ...(check.leaving ?? []).map(hostnameIn)] };
    views.set(check, view);
  }
  return view;
}
