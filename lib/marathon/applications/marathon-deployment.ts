import { Construct } from "constructs";
import satisfies from "semver/functions/satisfies";
import type { Duration } from "../../core/duration";
import { JsonObject } from "../../frameworks/definition-catalogue";
import { ClusterSetting } from "../../remote/cluster-setting";
import { wholeSeconds } from "../../settings/value-types";
import { DEPLOY_PROGRAM, MarathonApi } from "../marathon-api";
import { comparison } from "./application-model";

/** Options for deploying an application or a group. */
export interface MarathonDeploymentOptions {
  /**
   * How long to wait until every instance is healthy, in whole seconds. After this time, the apply fails and lists unhealthy instances. The deployment
   * continues, and the next apply waits for it.
   *
   * @default Duration.minutes(5)
   */
  readonly timeout?: Duration;

  /**
   * Whether to cancel a running deployment, for example one that is stuck. Marathon does not undo its changes.
   *
   * @default false - the new deployment waits for it, up to `timeout`
   */
  readonly force?: boolean;
}

const DEFAULT_SECONDS = 300;

/** An application or a group as Marathon reads it. */
export interface DeploymentDefinition {
  readonly kind: "apps" | "groups";
  readonly id: string;
  readonly definition: JsonObject;
  /** Fields that Marathon decides, by the ID of each application. */
  readonly decided: Readonly<Record<string, readonly string[]>>;
}

/**
 * Adds the step that deploys an application or a group. Returns its address.
 *
 * @param values values that a plan shows
 * @param after addresses of steps that must run first
 */
export function deploy(
  scope: Construct,
  { host, client, cleanup, version, servicePorts }: MarathonApi,
  { kind, id, definition, decided }: DeploymentDefinition,
  { timeout, force = false }: MarathonDeploymentOptions,
  values: JsonObject,
  after: readonly string[],
): string {
  const seconds = wholeSeconds(scope.node.path, "timeout", timeout) ?? DEFAULT_SECONDS;
  const common = { ...client, kind, id, force };
  return new ClusterSetting(scope, "Deployment", {
    host: { ...host, dependsOn: [...host.dependsOn, ...after] },
    values: Object.fromEntries(
      Object.entries(values).map(([name, value]) => [name, typeof value === "string" ? value : JSON.stringify(value)]),
    ),
    program: DEPLOY_PROGRAM,
    // Before 1.4, absent fields keep their values.
    input: () => ({
      ...common,
      merges: satisfies(version, "<1.4.0"),
      definition,
      decided,
      comparison: comparison(version, servicePorts),
    }),
    seconds,
    removal: {
      settings: cleanup,
      key: `${kind === "apps" ? "application" : "group"} ${id}`,
      input: () => common,
      seconds,
      manualCommand: `DELETE ${client.endpoints[0]}/v2/${kind}${id}`,
    },
  }).address;
}
