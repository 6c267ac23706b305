import { Construct } from "constructs";
import { stagesIn } from "../../contracts/voters/stages";
import { ITerraformIterator, ref, TerraformResource, Token } from "../../core/terraform";
import { ScriptOptions } from "../../in-place-update/preamble";
import { MachineAccess } from "../../remote/machine-access";
import { RemoteTarget } from "../../remote/management-host";
import { RemoteScript } from "../../remote/remote-script";
import { RemoteStep } from "../../remote/remote-step";
import type { MachineVolumes } from "../volumes/machine-volumes";

export interface BootStepProps {
  readonly access: MachineAccess;
  readonly target: RemoteTarget;
  readonly instance: TerraformResource;
  /** Reference to the ID of the instance. */
  readonly instanceId: string;
  /** The script that updates the machine. */
  readonly script: (options: ScriptOptions) => RemoteScript;
  /** They know the records of the voters on this machine. */
  readonly volumes: MachineVolumes;
  /** Iterator over machines of a pool. */
  readonly forEach?: ITerraformIterator;
}

/**
 * Waits for the first boot of an instance, and fails with its cause. The next apply runs the step again, which then sets the machine up.
 *
 * A rolling update can do neither for a new cluster: it starts with a drain that needs a leader, and each machine must be healthy before the
 * next one starts. So all boot steps run before it, and at the same time.
 */
export class BootStep extends RemoteStep {
  public constructor(scope: Construct, { access, target, instance, instanceId, script, volumes, forEach }: BootStepProps) {
    const { _healthSeconds: healthSeconds } = access;
    super(scope, "boot", {
      access,
      target,
      forEach,
      seconds: (healthSeconds ?? 0) * 10,
      run: () => script({ healthSeconds, afterBoot: { memberRecords: memberRecords(scope, volumes) } }),
      triggers: () => ({ booted: instanceId }),
      dependsOn: [instance],
    });
  }
}

/** A quorum has a record after its first successful deployment. In a move, it has data before that. */
function memberRecords(scope: Construct, { membersRecords }: MachineVolumes): string {
  const counts = [...membersRecords.values()].map(({ lookup }) => `length(${lookup.fqn}.names)`);
  if (counts.length === 0 || stagesIn(scope) !== undefined) {
    return "unknown";
  }
  return Token.asString(ref(counts.join(" + ")));
}
