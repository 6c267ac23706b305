import { Command } from "commander";
import { Cluster } from "../../cluster/cluster";
import { namesOf } from "../../cluster/names";
import { Failure } from "../../failure";
import { ClusterHealth } from "../../health/cluster-health";
import { connectionFailure } from "../../health/problems";
import { giveUp } from "../../operation/give-up";
import { Operation } from "../../operation/operation";
import { OperationOptions, withOperationOptions } from "../../operation/options";
import { isRepair } from "../../rolling/repairs";
import { StackOptions, STACKS_ARGUMENT } from "../../stacks/stacks";
import { confirm, YES_OPTION } from "../../terminal/confirm";
import { print } from "../../terminal/output";
import { checkChanges } from "./passwords";
import { authorityPlan, restartPlan } from "./plan";
import { runRotation } from "./procedure";
import { staleMachines } from "./rollout";
import { RunningMachines } from "./running-machines";
import { checkComplete, checkPools, findScope } from "./scope";
import { StoredCertificates } from "./stored-certificates";

interface RotateOptions extends StackOptions, OperationOptions {
  readonly certificates?: boolean;
  readonly authority?: boolean;
  readonly aclsChanged?: boolean;
}

const YEAR = 365 * 86_400_000;

export function rotateCommand(): Command {
  const command = new Command("rotate")
    .summary("renew certificates, and bring changed secrets to running machines")
    .description(
      "Renews the certificates of a hardened cluster that expire within a year, and makes machines fetch their secrets again. Restarts the " +
        "services whose files changed: voters one at a time with the leader last, and agents in batches. Tasks keep running if their framework " +
        "uses checkpoints. The plan names the other frameworks, and says if a password needs an interruption. " +
        "Exits with 2 if running tasks still need the old CA. After an interruption, run it " +
        "again. Needs Terraform, the AWS CLI, openssl, and the machines' access.",
    )
    .argument(...STACKS_ARGUMENT)
    .option("--certificates", "renew all certificates now, with new keys for masters, agents, and schedulers")
    .option("--authority", "also replace the CA, with tls/authority-next and tls/authority-next-key if they exist")
    .option("--acls-changed", "confirm that the ACLs of the znodes allow a new ZooKeeper password")
    .option(...YES_OPTION);
  return withOperationOptions(command).action(async (names: string[]) => {
    const options = command.optsWithGlobals<RotateOptions>();
    if (options.giveUp === true) {
      const remains = ["Machines can have different secrets until the next `rotate`, which also continues a change of the CA."];
      return giveUp(await Cluster.find(options, names), "rotate", options, { remains });
    }
    return rotate(names, options);
  });
}

async function rotate(
  names: readonly string[],
  { certificates = false, authority = false, aclsChanged = false, ...options }: RotateOptions,
): Promise<void> {
  const { cluster, stored } = await findScope(options, names);
  cluster.requireAccess();
  await checkPools(cluster);
  if (stored === undefined && (certificates || authority)) {
    throw new Failure(
      `--${authority ? "authority" : "certificates"} needs a hardened cluster`,
      "store your new certificates, and run the command without this option",
    );
  }

  const words = [
    ...names,
    ...(certificates ? ["--certificates"] : []),
    ...(authority ? ["--authority"] : []),
    ...(aclsChanged ? ["--acls-changed"] : []),
  ];
  const operation = await Operation.open(cluster, { name: "rotate", words }, options);
  const health = await ClusterHealth.of(cluster, { checkpoints: true });

  const changesAuthority = stored !== undefined && (authority || stored.isChanging);
  if (changesAuthority) {
    stored.checkNext();
    checkComplete(health, stored.hasExpired);
  }
  const renewed = (certificates && !changesAuthority ? stored?.all : stored?.due) ?? [];
  const changingParameters = [...renewed, ...(changesAuthority ? [stored.authority] : [])];

  const machines = new RunningMachines(health);
  const runningReports = await machines.inspect().catch((error: Error) => {
    const cause = connectionFailure(health) ?? error;
    throw cause instanceof Failure ? new Failure(`this run changed nothing: ${cause.what}`, cause.fix) : cause;
  });
  // After an interrupted run, a starting machine can be the last one with old values.
  const plannedReports =
    changingParameters.length + staleMachines(runningReports).length === 0 ? await machines.inspectStarting() : runningReports;
  checkChanges(plannedReports, aclsChanged);

  const notes = [...skippedMachineNotes(health), ...(changesAuthority ? [] : expiryNotes(stored))];
  if (changingParameters.length + staleMachines(plannedReports).length === 0 && !operation.isResumed) {
    print([...notes, "All machines have the current secrets, and no certificate is due."].join("\n"));
    return;
  }

  const goals = [
    ...operation.admit({
      isRepair: isRepair(
        operation,
        health,
        changingParameters.length > 0 ? [...plannedReports.keys()] : staleMachines(plannedReports),
      ),
    }),
    ...(renewed.length > 0 ? [`Renews ${renewed.length} of ${stored?.all.length} certificates.`] : []),
    ...(changesAuthority ? authorityPlan(stored) : []),
  ];
  await confirm(
    [...goals, ...(await restartPlan(health, plannedReports, new Set(changingParameters))), ...notes].join("\n"),
    options.yes,
  );

  const rotation = { names, health, machines, plannedReports, stored, renewed, changesAuthority, aclsChanged };
  await operation.run(() => runRotation(operation, { ...rotation, withNewKeys: certificates }));
}

function skippedMachineNotes(health: ClusterHealth): string[] {
  const skipped = health.cluster.machines.filter(
    (machine) => machine.nodes.access === undefined || (health.isOff(machine) && health.powerOf(machine) !== "pending"),
  );
  return skipped.length > 0 ? [`${namesOf(skipped)}: not running or without \`access\`. The next boot fetches the secrets.`] : [];
}

function expiryNotes(stored: StoredCertificates | undefined): string[] {
  return stored !== undefined && Number(stored.authorityExpires) < Date.now() + YEAR
    ? [`The CA expires on ${stored.authorityExpires.toISOString().slice(0, 10)}. Replace it with --authority.`]
    : [];
}
