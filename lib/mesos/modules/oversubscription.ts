import { Duration } from "../../core/duration";
import { ConfigurationError } from "../../core/errors";
import { warningIf } from "../../core/warning-ids";
import { checkValue, ValueType } from "../../settings/check-value";
import { POSITIVE_DURATION } from "../../settings/value-types";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosResources } from "../resources/mesos-resources";
import { label } from "../resources/resource-model";
import { LoadedModule, MesosModule, shippedModule } from "./mesos-module";

/** Determines which resources agents offer a second time, as revocable resources (flag `resource_estimator`). */
export class ResourceEstimator {
  /**
   * Constant resources, in addition to the agent's own, regardless of their use (`org_apache_mesos_FixedResourceEstimator`).
   *
   * Only scalar resources of the role `*` are allowed. Ports, sets, disks of type PATH or MOUNT, and resources of other roles are an error.
   *
   * @param resources resources that tasks can safely share, such as `MesosResources.parse("cpus:4")`; oversubscribed memory can run out
   */
  public static fixed(resources: MesosResources): ResourceEstimator {
    return new ResourceEstimator(({ path, packages }) => {
      const list = resources._checked(path, packages.mesosVersion);
      const invalid = list.find(
        ({ role = "*", value, source }) => role !== "*" || value.kind !== "scalar" || source !== undefined,
      );
      if (list.length === 0 || invalid !== undefined) {
        throw new ConfigurationError(path, {
          what: "ResourceEstimator.fixed() requires scalar resources of the role *, and no disks of type PATH or MOUNT",
          got: invalid === undefined ? "no resources" : label(invalid),
          fix: 'use resources such as MesosResources.parse("cpus:4")',
        });
      }
      return shippedModule(packages, "fixed_resource_estimator", "org_apache_mesos_FixedResourceEstimator", {
        resources: resources._resolve(path, packages.mesosVersion),
      });
    });
  }

  /**
   * A custom module of the kind `ResourceEstimator`.
   *
   * @param module the module; do not add it to `modules`
   */
  public static of(module: MesosModule): ResourceEstimator {
    return new ResourceEstimator(() => module._module);
  }

  private constructor(
    /** @internal */
    public readonly _module: (context: FeatureContext) => LoadedModule,
  ) {}
}

/** Load averages that mean that a machine is overloaded. At least one is required. */
export interface LoadQosControllerProps {
  /**
   * Maximum load average of the last 5 minutes, greater than 0 (`load_threshold_5min`). A load of 1 keeps one core busy.
   *
   * @default - ignored
   */
  readonly loadThreshold5Min?: number;

  /**
   * Maximum load average of the last 15 minutes, greater than 0 (`load_threshold_15min`).
   *
   * @default - ignored
   */
  readonly loadThreshold15Min?: number;
}

/** Kills executors with revocable resources to protect other tasks (flag `qos_controller`). */
export class QosController {
  /**
   * Kills all executors that use revocable resources while the machine's load exceeds a threshold (`org_apache_mesos_LoadQoSController`).
   *
   * @param props the thresholds
   */
  public static load(props: LoadQosControllerProps): QosController {
    const { loadThreshold5Min, loadThreshold15Min } = props;
    checkValue("QosController", { loadThreshold5Min, loadThreshold15Min }, LOAD);
    if (loadThreshold5Min === undefined && loadThreshold15Min === undefined) {
      throw new ConfigurationError("QosController", {
        what: "QosController.load() requires a threshold",
        fix: "set loadThreshold5Min, loadThreshold15Min, or both",
      });
    }
    const parameters = {
      load_threshold_5min: loadThreshold5Min?.toString(),
      load_threshold_15min: loadThreshold15Min?.toString(),
    };
    return new QosController(
      ({ packages }) => shippedModule(packages, "load_qos_controller", "org_apache_mesos_LoadQoSController", parameters),
      true,
    );
  }

  /**
   * A custom module of the kind `QoSController`.
   *
   * @param module the module; do not add it to `modules`
   */
  public static of(module: MesosModule): QosController {
    return new QosController(() => module._module, false);
  }

  private constructor(
    /** @internal */
    public readonly _module: (context: FeatureContext) => LoadedModule,
    /**
     * Whether it answers immediately, and affects revocable resources only.
     * @internal
     */
    public readonly _byLoad: boolean,
  ) {}
}

/**
 * Offers resources of agents a second time, as revocable resources. Mesos can reclaim them at any time.
 *
 * Mesos offers them only to frameworks with the capability `REVOCABLE_RESOURCES`. An executor with any revocable resource is revocable as a
 * whole. With the isolator `cgroups/cpu`, revocable CPUs have a hundredth of the normal weight (flag `revocableCpuLowPriority`).
 *
 * @see https://mesos.apache.org/documentation/latest/oversubscription/
 */
export interface Oversubscription {
  /**
   * Determines the revocable resources (`resource_estimator`).
   *
   * @default - none; useful only with a custom `qosController` that also protects other tasks
   */
  readonly resourceEstimator?: ResourceEstimator;

  /**
   * Interval at which the agent reports the estimated resources to the master, longer than 0 (`oversubscribed_resources_interval`).
   *
   * @default - 15 seconds, Mesos' default
   */
  readonly oversubscribedResourcesInterval?: Duration;

  /**
   * Kills executors if the machine is overloaded (`qos_controller`).
   *
   * @default - none; Mesos never reclaims revocable resources, and synthesis shows a warning
   */
  readonly qosController?: QosController;

  /**
   * Minimum time between two corrections by the QoS controller (`qos_correction_interval_min`). With `QosController.load()`, it must be longer
   * than 0, because the agent would measure the load without a pause. Mesos' own default is 0.
   *
   * @default Duration.minutes(1)
   */
  readonly qosCorrectionIntervalMin?: Duration;
}

export function oversubscriptionFeature(context: FeatureContext, settings: Oversubscription): AgentFeature {
  checkOversubscription(context.path, settings);
  const { qosCorrectionIntervalMin = Duration.minutes(1), oversubscribedResourcesInterval } = settings;
  const estimator = settings.resourceEstimator?._module(context);
  const controller = settings.qosController?._module(context);
  const flag = (name: string, value: string | undefined) => (value === undefined ? [] : [{ name, value }]);
  return {
    property: "oversubscription",
    modules: [estimator, controller].filter((module) => module !== undefined),
    ownFlags: [
      ...flag("resource_estimator", estimator?.name),
      ...flag("oversubscribed_resources_interval", oversubscribedResourcesInterval?.toMesos()),
      ...flag("qos_controller", controller?.name),
      ...flag("qos_correction_interval_min", controller && qosCorrectionIntervalMin.toMesos()),
    ],
    warnings: warningIf(
      controller === undefined,
      "no-qos-controller",
      "Mesos never reclaims revocable resources from overloaded machines; set oversubscription.qosController",
    ),
  };
}

/** Mesos accepts these settings, but ignores them or polls without a pause. */
function checkOversubscription(path: string, settings: Oversubscription): void {
  const { resourceEstimator, qosController, oversubscribedResourcesInterval, qosCorrectionIntervalMin } = settings;
  if (resourceEstimator === undefined && qosController?._byLoad !== false) {
    throw new ConfigurationError(path, {
      what: "oversubscription requires resourceEstimator, because Mesos has no revocable resources without it",
      fix: "set oversubscription.resourceEstimator, or omit oversubscription",
    });
  }
  const unused =
    resourceEstimator === undefined && oversubscribedResourcesInterval !== undefined
      ? ["oversubscribedResourcesInterval", "resourceEstimator"]
      : qosController === undefined && qosCorrectionIntervalMin !== undefined
        ? ["qosCorrectionIntervalMin", "qosController"]
        : undefined;
  if (unused !== undefined) {
    const [interval, needed] = unused;
    throw new ConfigurationError(path, { what: `${interval} requires ${needed}`, fix: `set ${needed}, or omit ${interval}` });
  }
  checkValue(path, { oversubscribedResourcesInterval }, POSITIVE_DURATION);
  if (qosController?._byLoad === true) {
    checkValue(path, { qosCorrectionIntervalMin }, POSITIVE_DURATION);
  }
}

const LOAD: ValueType = {
  description: "a number greater than 0",
  example: "the number of cores",
  accepts: (value) => Number.isFinite(value) && (value as number) > 0,
};
