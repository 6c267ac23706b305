import { poolSizeMath, ruleWithoutTarget, statusCheckMath } from "./alarms";
import { hourlyBackups, restore, scheduledBackup } from "./backups";
import { Check } from "./check";
import { dashboard, docker, moreFeatures } from "./features";
import { loadBalancer } from "./load-balancer";
import { dns, instanceData, weightedRecords } from "./names";
import { laterPool, roleRenewal, taskNeeds, taskRoles } from "./needs";
import { emptyPlan, job, logs, reboot, replacement, rollback, rollingUpdate, status, upgrade } from "./operations";
import { morePools, poolRemoval, schedule, spotNotice, targetTracking } from "./pools";
import { failedLaunch, hooks, protectedMachines, refreshOrder, renewal } from "./renewal";
import { role } from "./role";
import { deployment, destruction, prerequisites } from "./setup";

/** The scenario, in its order. */
export const CHECKS: readonly Check[] = [
  role,
  prerequisites,
  deployment,
  status,
  emptyPlan,
  hourlyBackups,
  loadBalancer,
  logs,
  job,
  instanceData,
  dns,
  rollingUpdate,
  rollback,
  reboot,
  upgrade,
  replacement,
  restore,
  // These come early, so that their containers can outlive their first credentials before role-renewal.
  taskNeeds,
  taskRoles,
  laterPool,
  renewal,
  refreshOrder,
  protectedMachines,
  hooks,
  // The pool with a schedule needs over half an hour to wake and to shrink. The next checks use that time.
  morePools,
  spotNotice,
  targetTracking,
  poolRemoval,
  weightedRecords,
  ruleWithoutTarget,
  statusCheckMath,
  moreFeatures,
  dashboard,
  docker,
  // No deployment can follow this check.
  failedLaunch,
  schedule,
  poolSizeMath,
  scheduledBackup,
  roleRenewal,
  destruction,
];
