import { checkLater, warnOnce } from "../../core/check-later";
import { ErrorDetails } from "../../core/errors";
import { isUnresolved } from "../../machine/unresolved";
import { IMesosAgentPool } from "../../mesos/cluster";
import { TaskCredentials } from "../../mesos/security/task-credentials";
import { MachineDefaults } from "../../nodes/defaults/machine-defaults";
import { MachineSet } from "../../nodes/machine-set";
import type { TaskNeeds } from "./task-needs";
import { exposureWarning, poolError } from "./task-role-checks";
import { trustPolicy } from "./task-role-trust";

/** IAM's default quota for a trust policy. */
const MAX_TRUST_CHARACTERS = 2048;

const LONGEST_ROLE_ARN = `arn:aws-us-gov:iam::123456789012:role/${"x".repeat(64)}`;

/** The pools that hand out one task role. It installs their service, and reports the pools that cannot have it. */
export class TaskRolePools {
  private readonly roleArns = new Map<MachineSet, string>();
  private readonly poolErrors: ErrorDetails[] = [];

  public constructor(
    private readonly needs: TaskNeeds,
    private readonly identities?: string[],
  ) {
    needs.forEachPool((_, pool) => this.add(pool));
    checkLater(needs.scope, () => ({
      errors: this.poolErrors.length > 0 ? this.poolErrors : [this.countError, this.boundaryError],
    }));
  }

  /** Complete during synthesis. */
  public get trustPolicy(): string {
    return trustPolicy(this.needs, [...this.roleArns.values()], this.identities);
  }

  /** Complete during synthesis. */
  public get permissionsBoundary(): string | undefined {
    return this.boundaries[0];
  }

  /** The boundary of the defaults around the workload, or else those of its pools. */
  private get boundaries(): string[] {
    const { permissionsBoundary } = MachineDefaults.of(this.needs.scope);
    const ofPools = [...this.roleArns.keys()].flatMap(({ options }) => options.permissionsBoundary ?? []);
    return permissionsBoundary === undefined ? [...new Set(ofPools)] : [permissionsBoundary];
  }

  private add(pool: IMesosAgentPool): void {
    const { needs } = this;
    const error = poolError(needs, pool);
    if (error !== undefined) {
      this.poolErrors.push(error);
    } else if (pool._nodes !== undefined) {
      this.roleArns.set(pool._nodes._machines, TaskCredentials.on(pool._nodes, pool._facts?.dockerSocket).machineRoleArn);
      warnOnce(needs.scope, pool, () => exposureWarning(needs, pool));
    }
  }

  private get countError(): ErrorDetails | undefined {
    const { size } = this.roleArns;
    if (size === 0) {
      return {
        what: "taskRole requires a pool of this app that can run the tasks, because the role trusts only such pools",
        fix: "add a MesosAgentPool with `docker` that meets their resources and constraints",
      };
    }

    const room = MAX_TRUST_CHARACTERS - trustPolicy(this.needs, [], this.identities).length;
    const most = Math.floor(room / `"${LONGEST_ROLE_ARN}",`.length);
    if (size > most) {
      return {
        what: `taskRole allows at most ${most} pools, because IAM limits a trust policy to ${MAX_TRUST_CHARACTERS} characters`,
        got: size,
        fix: "set `pool` or `constraints`",
      };
    }
    return undefined;
  }

  private get boundaryError(): ErrorDetails | undefined {
    // References are not compared, because two tokens can stand for one value.
    const known = this.boundaries.filter((arn) => !isUnresolved(arn));
    if (known.length <= 1) {
      return undefined;
    }
    return {
      what: "taskRole requires one permissionsBoundary for all pools that can run the tasks",
      got: known.join(", "),
      fix: "set `pool`, or set the role's permissionsBoundary with MachineDefaults around this construct",
    };
  }
}
