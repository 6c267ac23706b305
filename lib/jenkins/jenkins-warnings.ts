import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { warn, warnAll } from "../core/warnings";
import { IMesosAgentPool } from "../mesos/cluster";
import { blockedPorts } from "../network/security-groups/blocked-ports";
import { INodes } from "../nodes/nodes";
import { warnAboutDiscontinuedRepository } from "../packages/package-repository";
import { imageTagWarning } from "../settings/image-tags";
import { javaOptsWarnings } from "../settings/overridden-options";
import { refusedUser } from "../workloads/placement/placement-checks";
import { closedPortWarnings } from "../workloads/tcp-servers";
import {
  dedicatedPoolErrors,
  ecrWarnings,
  firewallWarnings,
  roleWarnings,
  sharedSecretsWarnings,
  templateWarnings,
  unplacedTemplates,
} from "./agents/template-placement";
import { configurationWarnings } from "./casc/warnings";
import { managedOptions } from "./controller/jenkins-java-options";
import type { JenkinsMesos } from "./jenkins-mesos";
import { ResolvedJenkins } from "./jenkins-setup";
import { gitPortWarnings } from "./jobs/git-ports";
import { isAtLeast } from "./plugins/jenkins-plugins";

export function warnAboutSettings(jenkins: Construct, nodes: INodes, { model, props }: ResolvedJenkins): void {
  warnAll(jenkins, javaOptsWarnings(managedOptions(model, nodes._machines.outbound), props.javaOpts));
}

/** Finds what would keep builds from running on the pools. Certain failures are errors. */
export function warnAboutBuilds(
  jenkins: JenkinsMesos,
  { model, props }: ResolvedJenkins,
  pools: readonly IMesosAgentPool[],
): void {
  const { masters } = props;
  const { _machines } = jenkins.nodes;
  const { templates } = model.cloud;
  masters._pools.forEach(jenkins, (_, pool) =>
    warnAll(jenkins, templateWarnings(templates, pool, props.pools?.includes(pool) !== false, masters)),
  );

  checkLater(jenkins, () => ({
    errors: [refusedUser(masters, "agentUser", model.cloud.agentUser, model.authentication?.principal)],
  }));

  checkLater(jenkins, () => {
    const isBlocked = blockedPorts(jenkins);
    return { warnings: configurationWarnings(model, _machines.builders[0].original, (port) => isBlocked(jenkins, port)) };
  });

  checkLater(jenkins, () => unplacedTemplates(templates, pools, masters));
  checkLater(jenkins, () => ({ errors: dedicatedPoolErrors(templates, pools, masters, model.cloud.role) }));

  checkLater(jenkins, () => ({
    warnings: [
      ...gitPortWarnings(jenkins, props.pipelines ?? [], [jenkins, ...pools]),
      ...closedPortWarnings(jenkins, "environment", Object.values(props.environment ?? {}), () => [jenkins]),
      ...sharedSecretsWarnings(jenkins.nodes, pools),
      ...templates.map(({ label, dockerImage }) => imageTagWarning(`dockerImage of the template ${label}`, dockerImage)),
      ...ecrWarnings(templates, pools),
      ...firewallWarnings(templates, masters),
      ...roleWarnings(templates, pools, masters, model.cloud.role),
    ],
  }));
}

export function warnAboutSoftware(jenkins: JenkinsMesos, { model, props }: ResolvedJenkins): void {
  // The masters already warn about their own packages.
  if (props.nativeJavaLibrary !== undefined) {
    warnAboutDiscontinuedRepository(jenkins, props.nativeJavaLibrary);
  }

  // The stable releases 2.580.x got the library back.
  if (isAtLeast(model.version, "2.579") && !model.version.startsWith("2.580.")) {
    warn(
      jenkins,
      "untested-jenkins",
      `Jenkins ${model.version} can lack a library that the mesos plugin requires (Commons Lang 2); use 2.580.2, or test this version first`,
    );
  }
}
