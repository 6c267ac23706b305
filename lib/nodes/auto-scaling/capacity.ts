import { AWS } from "../../core/command";
import { ConfigurationError } from "../../core/errors";
import { isListToken } from "../../core/tokens";
import { WarningDetails } from "../../core/warning-ids";
import { architectureOf, cpusOf, hasAccelerators, memoryOf } from "../../machine/instance-type";
import { checkUnique, checkValue } from "../../settings/check-value";
import { integer, literal, text } from "../../settings/value-types";
import { INSTANCE_TYPE } from "../aws/machine-spec";

/** Options of `Capacity.spot()`. */
export interface SpotCapacityOptions {
  /**
   * 1 to 40 instance types of the Nitro generation, with the same architecture, CPUs, memory, and GPUs. With more types, AWS takes fewer machines
   * back at once. On-demand machines get the first type that is available.
   */
  readonly instanceTypes: string[];

  /**
   * Number of machines that are on-demand, which AWS never takes back.
   *
   * If you change it, AWS replaces running machines until they match, and nothing waits for applications. Plans show the pool's size, base,
   * and instance types in the resource `on-demand-base`, because the AWS provider cannot create such a group. A manual change of these values
   * stays until the pool's next change.
   *
   * @default 0
   */
  readonly onDemandBase?: number;
}

const PATH = "Capacity.spot()";
const MAX_TYPES = 40;
const NAME = literal(text(/^[a-z][a-z\d-]*\.[a-z\d-]+$/, "names of instance types", "m6i.2xlarge"));

/** How an autoscaling pool buys its machines. */
export class Capacity {
  /**
   * Spot instances, which cost less. AWS can take one back with a notice of two minutes.
   *
   * @param options instance types, and the number of on-demand machines
   */
  public static spot(options: SpotCapacityOptions): Capacity {
    const { instanceTypes, onDemandBase = 0 } = options;
    if (instanceTypes.length === 0 || instanceTypes.length > MAX_TYPES || isListToken(instanceTypes)) {
      throw new ConfigurationError(PATH, {
        what: `instanceTypes must be a literal list of 1 to ${MAX_TYPES} types`,
        got: isListToken(instanceTypes) ? undefined : `${instanceTypes.length} types`,
        fix: 'use a list such as ["m6i.2xlarge", "m5.2xlarge", "m6a.2xlarge"]',
      });
    }
    checkValue(PATH, { instanceTypes }, NAME);
    checkValue(PATH, { instanceTypes }, INSTANCE_TYPE);
    checkUnique(PATH, "instanceTypes", instanceTypes);
    checkAlike(instanceTypes);
    checkValue(PATH, { onDemandBase }, integer({ min: 0, example: 3 }));
    return new Capacity([...instanceTypes], onDemandBase);
  }

  private constructor(
    /** @internal */
    public readonly _instanceTypes: readonly string[],
    /** @internal */
    public readonly _onDemandBase: number,
  ) {}
}

/** All machines boot one image. Scaling and placement checks count each as the same capacity. */
function checkAlike(instanceTypes: readonly string[]): void {
  const traits: Readonly<Record<string, (type: string) => unknown>> = {
    architecture: architectureOf,
    "number of CPUs": cpusOf,
    memory: (type) => memoryOf(type)?.toMebibytes(),
    accelerators: hasAccelerators,
  };
  for (const [name, traitOf] of Object.entries(traits)) {
    const [first, ...others] = instanceTypes.filter((type) => traitOf(type) !== undefined);
    const odd = others.find((type) => traitOf(type) !== traitOf(first));
    if (odd !== undefined) {
      throw new ConfigurationError(PATH, {
        what: `instanceTypes must have the same ${name}`,
        got: `${first} and ${odd}`,
        fix: "put one of them into a separate pool",
      });
    }
  }
}

/** The warning for types that `checkAlike()` cannot compare, because their names do not tell their hardware. */
export function uncomparedTypesWarning(capacity: Capacity | undefined): WarningDetails | undefined {
  const types = capacity?._instanceTypes ?? [];
  const unknown = types.filter((type) => memoryOf(type) === undefined);
  if (types.length < 2 || unknown.length === 0) {
    return undefined;
  }
  return {
    id: "uncompared-instance-types",
    what: `instanceTypes of capacity must have the same CPUs, memory, and GPUs, which the library does not know for ${unknown.join(" and ")}`,
    fix: `compare them with \`${AWS} ec2 describe-instance-types\`, and then acknowledge this warning, or use separate pools`,
  };
}
