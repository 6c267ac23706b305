import { checkLater } from "../../core/check-later";
import { warnAll } from "../../core/warnings";
import { uncomparedTypesWarning } from "../../nodes/auto-scaling/capacity";
import { warnAboutDiscontinuedRepository } from "../../packages/package-repository";
import { checkFaultDomain, keepsTls, roleErrors, warnAboutOneSidedTls } from "../cluster-checks";
import { warnAboutMachines } from "../machine-warnings";
import { warnAboutSlowPlans } from "./agent-limit";
import { missingPrograms } from "./isolator-programs";
import type { MesosAgentPool } from "./mesos-agent-pool";
import { MesosAgentPoolProps } from "./mesos-agent-pool-props";
import { PoolSettings } from "./pool-settings";
import { addVerboseAgents } from "./verbose-agents";

/** Also rejects roles and fault domains that do not fit the masters. */
export function checkAndWarnAboutPool(pool: MesosAgentPool, { model, warnings }: PoolSettings, props: MesosAgentPoolProps): void {
  const { masters, nodes } = pool;
  warnAll(pool, warnings);
  warnAboutMachines(pool, nodes, masters);
  warnAboutSlowPlans(pool, nodes);
  warnAboutDiscontinuedRepository(pool, model.packages, nodes.operatingSystem);

  checkLater(pool, () => ({
    errors: roleErrors(model.roles, masters._security),
    warnings: [uncomparedTypesWarning(props.capacity), ...missingPrograms(nodes, model)],
  }));
  checkFaultDomain(pool, nodes, masters, props.flags?.domain !== undefined);

  if (!keepsTls(model.kept)) {
    warnAboutOneSidedTls(pool, masters, props.libprocess);
  }
  if ((props.libprocess?.glogV ?? 0) !== 0) {
    addVerboseAgents(masters, `libprocess.glogV of ${pool.node.path}`);
  }
}
