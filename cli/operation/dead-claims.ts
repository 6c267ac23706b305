import { describeInstances, Ec2Instance } from "../aws/instances";
import { ClusterMachine } from "../cluster/cluster-machine";
import { hasName } from "../cluster/names";
import { NoAnswer, readingOf } from "../health/reading";
import { Claim } from "./record";

/**
 * Recognizes the claims whose steps have died with their instances. Until its lease ends, such a claim would block the repair of
 * its own machine. Only EC2's answer is evidence, because a silent machine can still run its step.
 */
export class DeadClaims {
  /** The JSON of each dead claim. It stays dead while its machine is replaced, and if EC2 stops answering. */
  private readonly known = new Set<string>();

  /** Returns the claims whose steps can still run. */
  public async omitFrom(claims: readonly Claim[], voters: readonly ClusterMachine[]): Promise<Claim[]> {
    const mayRun = (claim: Claim) => !this.known.has(JSON.stringify(claim));
    const machinesOf = ({ host }: Claim) => voters.filter((voter) => hasName(voter, host));
    const undecided = claims.filter(mayRun);

    const instances = await readingOf(describeInstances(undecided.flatMap(machinesOf)));
    if (instances instanceof NoAnswer) {
      return undecided;
    }

    for (const claim of undecided) {
      const machines = machinesOf(claim);
      const areInEc2 = machines.length > 0 && machines.every(({ location }) => location !== undefined);
      if (areInEc2 && machines.every((machine) => wasOffSince(instances.get(machine), claim.since))) {
        this.known.add(JSON.stringify(claim));
      }
    }
    return claims.filter(mayRun);
  }
}

/** A terminated machine has no instance. EC2 sets the launch time at each start, but not at a reboot. */
function wasOffSince(instance: Ec2Instance | undefined, seconds: number): boolean {
  // A claim's time is rounded down.
  return instance === undefined || instance.state === "stopped" || Date.parse(instance.launched) >= (seconds + 1) * 1000;
}
