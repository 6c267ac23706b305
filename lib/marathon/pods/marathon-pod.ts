import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { Secret } from "../../machine/secrets/secret";
import { orOpenCluster } from "../../mesos/closed/open-choice";
import type { IMesosAgentPool } from "../../mesos/cluster";
import { checkProperties } from "../../properties/check-properties";
import { readJsonFile } from "../../settings/user-file";
import { DefinitionFile, FileJson } from "../../workloads/definitions/definition-file";
import { filePartsOf, FROM_FILE } from "../../workloads/definitions/file-properties";
import { requireApi } from "../../workloads/framework-api";
import { deploy, fileOptions, MarathonDeploymentOptions, MarathonFileOptions } from "../applications/marathon-deployment";
import { checkKind } from "../files/application-file";
import { checkRoutedIds } from "../files/file-routes";
import { IMarathonService } from "../marathon-service";
import { resolvePod } from "./pod-model";

/** Properties of a pod. */
export interface MarathonPodProps extends MarathonDeploymentOptions {
  /** The Marathon service that runs the pod. Its machines need `access`, because one of them deploys the pod. */
  readonly marathon: IMarathonService;

  /** The pod in the format of `POST /v2/pods`. Unknown fields are kept with a warning. Changing the `id` replaces the pod. */
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  readonly definition: Record<string, any>;

  /**
   * The only agent pool that runs the pod. It must be defined in this app.
   *
   * If it is an autoscaling pool that is not `dedicated`, it gets the attribute `agent_pool`, which replaces its machines once.
   *
   * @default - every pool that fits, except for dedicated ones
   */
  readonly pool?: IMesosAgentPool;

  /**
   * Environment variables of all containers, with values from Parameter Store or Secrets Manager.
   * A machine of Marathon fetches the values during the deployment, so plans and the state contain only the references. Clients of its API can
   * read the values. Outside of the service's stack, its `allowedSecrets` must cover them.
   *
   * @default - none
   */
  readonly secretEnv?: Record<string, Secret>;
}

/**
 * Containers that Marathon runs together on one agent, with a shared network and shared volumes. Requires Marathon 1.4. `cdktn deploy` waits until
 * every instance is stable. Removing the construct removes the pod. With persistent volumes, that needs your consent: see `removalPolicy`.
 *
 * On agents with cgroup version 2, pods require Marathon 1.10, and cannot use `healthCheck.exec` or `legacySharedCgroups`.
 *
 * @see https://mesosphere.github.io/marathon/docs/pods.html
 * @example
 * const masters = new MesosMasters(stack, "Masters", { zooKeeper, security: ClusterSecurity.open() });
 * const marathon = new MarathonService(stack, "Marathon", { masters });
 * new MarathonPod(stack, "Pod", {
 *   marathon,
 *   definition: { id: "/pod", containers: [{ name: "main", exec: { command: { shell: "sleep infinity" } }, resources: { cpus: 0.1, mem: 32 } }] },
 * });
 */
export class MarathonPod extends Construct {
  /**
   * Deploys the pod in a JSON file.
   *
   * @param scope parent construct
   * @param id construct ID
   * @param file path of the JSON file, absolute or relative to the working directory
   * @param options the service that runs it
   */
  public static fromFile(scope: Construct, id: string, file: string, options: MarathonFileOptions): MarathonPod {
    const path = `${scope.node.path}/${id}`;
    const definition = readJsonFile(path, file) as FileJson;
    const source = new DefinitionFile(path, file, "pod");
    checkKind(source, definition, "a pod");
    checkRoutedIds(path, options, []);
    const properties = { ...fileOptions(options), definition, [FROM_FILE]: { source } };
    return source.create(() => new MarathonPod(scope, id, properties));
  }

  /** Path of the pod. */
  public readonly podId: string;

  public constructor(scope: Construct, id: string, props: MarathonPodProps) {
    super(scope, id);
    props = checkProperties(this, "MarathonPodProps", props);
    const { path } = this.node;
    const api = requireApi(this, props.marathon);
    if (api.isClosed) {
      throw new ConfigurationError(path, {
        what: "pods cannot run in a hardened cluster, because the token of their executor lets a task start containers as root",
        fix: orOpenCluster("use one MarathonApplication for each container"),
      });
    }
    const { source } = filePartsOf(props);
    const property = new DefinitionFile(path, "definition", "pod");
    const pod = resolvePod(path, source ?? property, props.definition, api, props);
    property.reportTo(this);
    this.podId = pod.id;
    api.contents.addApplication(path, pod.id);
    deploy(this, api, { ...pod, kind: "pods", parts: [pod], values: pod.definition }, props);
  }
}
