import { poolSizeMath, ruleWithoutTarget, statusCheckMath } from "./alarms";
import { restore, scheduledBackup } from "./backups";
import { Check } from "./check";
import { dashboard, docker, loadBalancer, moreFeatures } from "./features";
import { dns, instanceData, weightedRecords } from "./names";
import { emptyPlan, job, logs, reboot, replacement, rollback, rollingUpdate, status, upgrade } from "./operations";
import { morePools, poolRemoval, schedule, spotNotice, targetTracking } from "./pools";
import { failedLaunch, hooks, protectedMachines, refreshOrder, renewal } from "./renewal";
import { role } from "./role";
import { deployment, destruction, prerequisites, secrets } from "./setup";

/** The scenario, in its order. */
export const CHECKS: readonly Check[] = [
  role,
  secrets,
  prerequisites,
  deployment,
  status,
  emptyPlan,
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
  failedLaunch,
  ruleWithoutTarget,
  statusCheckMath,
  // The only Traefik restarts for its load balancer, so this comes after all checks that must lose no request.
  moreFeatures,
  loadBalancer,
  dashboard,
  docker,
  schedule,
  poolSizeMath,
  scheduledBackup,
  destruction,
];
