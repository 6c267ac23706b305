import { Survey } from "../survey";
import { aclDangers } from "./acls";
import { Danger } from "./danger";
import { masterDangers } from "./masters";
import { operationDangers } from "./operation";
import { securityDangers } from "./security";
import { settingDangers } from "./settings";
import { zooKeeperDangers } from "./zookeeper";

const CHECKS = [zooKeeperDangers, masterDangers, settingDangers, operationDangers, aclDangers, securityDangers];
const SEVERITIES: ReadonlyArray<Danger["severity"]> = ["high", "medium", "low"];

/** The worst come first. A danger of many machines is listed once. */
export function dangersOf(survey: Survey): Danger[] {
  const byTitle = new Map<string, { danger: Danger; machines: Set<string> }>();
  for (const danger of CHECKS.flatMap((check) => check(survey))) {
    const entry = byTitle.get(danger.title) ?? { danger, machines: new Set() };
    byTitle.set(danger.title, entry);
    danger.machines.forEach((machine) => entry.machines.add(machine));
  }
  return [...byTitle.values()]
    .map(({ danger, machines }) => ({
      ...danger,
      machines: [...machines].sort((a, b) => a.localeCompare(b, "en", { numeric: true })),
    }))
    .sort((a, b) => SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity));
}
