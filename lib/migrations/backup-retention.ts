import { IConstruct } from "constructs";
import { daysOf, Duration } from "../core/duration";
import { TerraformStack } from "../core/terraform";
import { UpgradeGuard } from "./upgrade-guard";

interface BackupSettings {
  readonly retention?: Duration;
}

const FORMER_RETENTION = Duration.days(7);

/**
 * Until 0.4.0, the innermost `backup` replaced the outer ones, instead of only the fields that it sets.
 *
 * @param scope any construct that has machine options. Only one with a snapshot policy is affected
 */
export function guardRetention(scope: IConstruct, innermost: BackupSettings = {}, { retention }: BackupSettings = {}): void {
  const formerDays = daysOf(innermost.retention ?? FORMER_RETENTION);
  const days = retention === undefined ? formerDays : daysOf(retention);
  if (days < formerDays && scope.node.scopes.some(TerraformStack.isStack)) {
    UpgradeGuard.of(scope).add(scope, () => [
      scope.node.tryFindChild("Backup")?.node.tryFindChild("policy") !== undefined && {
        effect: `keep its snapshots for ${days === 1 ? "one day" : `${days} days`} instead of ${formerDays}`,
        property: `retention: Duration.days(${formerDays}) // in backup`,
      },
    ]);
  }
}
