import { OldRole } from "../../../../core/stages";
import { HEALTH_RECORD } from "../../../../in-place-update/health";
import type { HealthCheck } from "../../../../machine/health-check";
import type { MoveManifest } from "../../../../move/manifest";
import { DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { CONNECTIONS } from "../../../cluster/update-script";
import { oldNodes } from "../../../move/machines";
import { askOn } from "../../../move/programs";
import { mapConcurrently } from "../../../subprocess/subprocess";

/** What `programs/cli/move/survey.py` reports. */
export interface Survey {
  /** Those of its last update. They stay during the move, also for daemons that have stopped. */
  readonly checks: readonly HealthCheck[];
  /** By service. Null if it is unknown. */
  readonly versions: Readonly<Record<string, string | null>>;
  /** The values of the `server.ID` lines in its `zoo.cfg`, by ID. */
  readonly servers: Readonly<Record<string, string>>;
  /** Whether each boot writes `zoo.cfg` again, because it contains a secret. */
  readonly hasSecretConfig: boolean;
  /** In base64, by parameter. */
  readonly secrets: Readonly<Record<string, string>>;
}

/** An old host. Its machine has the checks of the survey. */
export interface OldHost extends Survey {
  readonly machine: ClusterMachine;
}

export async function surveyOf({ from, secrets }: MoveManifest, stack: DeployedStack): Promise<OldHost[]> {
  const ask = (machine: ClusterMachine) => askOn<Survey>(machine, ["survey"], { record: HEALTH_RECORD, secrets });
  const machines = from.flatMap((group) => oldNodes(group, stack).machines);
  const surveys = new Map(
    await mapConcurrently(machines, async (each) => [each.hostname, await ask(each)] as const, CONNECTIONS),
  );
  return from
    .flatMap((group) => oldNodes(group, stack, (hostname) => surveys.get(hostname)?.checks).machines)
    .map((machine) => ({ ...(surveys.get(machine.hostname) as Survey), machine }));
}

export function roleOf({ kind }: HealthCheck): OldRole {
  const roles: Partial<Record<HealthCheck["kind"], OldRole>> = {
    zookeeper: "zooKeeper",
    "mesos-master": "masters",
    "mesos-agent": "agents",
  };
  return roles[kind] ?? "services";
}

export function hostsWith(role: OldRole, hosts: readonly OldHost[]): OldHost[] {
  return hosts.filter(({ checks }) => checks.some((check) => roleOf(check) === role));
}

/** The names of a host's systemd services in a role. */
export function servicesOf(role: OldRole, { checks }: Survey): string[] {
  return checks.filter((check) => roleOf(check) === role).map(({ service }) => service);
}
