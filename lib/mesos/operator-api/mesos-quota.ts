import { Construct } from "constructs";
import { ConfigurationError } from "../../core/errors";
import { Size } from "../../core/size";
import { warn } from "../../core/warnings";
import { asciiJson } from "../../machine/files/formats";
import { checkProperties } from "../../properties/check-properties";
import { checkValue, ValueType } from "../../settings/check-value";
import { literal } from "../../settings/value-types";
import { IMesosMasters } from "../cluster";
import { isAtLeast } from "../flags/mesos-build";
import { misspelledResources } from "../resources/resource-warnings";
import { MasterApi } from "./master-api";

/** Amounts of scalar resources, with up to three decimals. */
export interface MesosResourceQuantities {
  /**
   * CPUs.
   *
   * @default - not set
   */
  readonly cpus?: number;

  /**
   * Memory, preferably in whole MiB. Mesos calls them megabytes.
   *
   * @default - not set
   */
  readonly mem?: Size;

  /**
   * Disk, preferably in whole MiB.
   *
   * @default - not set
   */
  readonly disk?: Size;

  /**
   * GPUs.
   *
   * @default - not set
   */
  readonly gpus?: number;

  /**
   * Other scalar resources, by name.
   *
   * @default - none
   */
  readonly others?: Record<string, number>;
}

/** Properties of `MesosQuota`. */
export interface MesosQuotaProps {
  /** The cluster's masters. They must be in the same stack, with `access` to their machines. */
  readonly masters: IMesosMasters;

  /** The role, without slashes. Since Mesos 1.9.0, it can be `*`, for frameworks without a role. */
  readonly role: string;

  /**
   * Maximum resources for the role, including its reservations. Resources that you omit are unlimited. Requires Mesos 1.9.0.
   *
   * @default - no limits; before Mesos 1.9.0, the guarantees are also limits
   */
  readonly limits?: MesosResourceQuantities;

  /**
   * Resources that Mesos keeps free for the role, even if it does not use them. Deprecated since Mesos 1.9.0.
   *
   * @default - none
   */
  readonly guarantees?: MesosResourceQuantities;

  /**
   * Whether to set limits that the role already exceeds, and guarantees that exceed the cluster's resources. The role then gets no further
   * resources.
   *
   * @default false: Mesos rejects such quotas, and the apply fails
   */
  readonly force?: boolean;
}

/**
 * The quota of a role in a running cluster: its maximum and guaranteed resources.
 *
 * Applying the stack updates the quota if it differs. Removing the construct removes the quota. Mesos before 1.9.0 cannot change a quota, so the
 * library removes the old one first, and restores it if Mesos rejects the new one. The masters' ACLs must allow `updateQuotas` and `toGetQuotas`
 * for `authentication.operator`.
 *
 * @see https://mesos.apache.org/documentation/latest/quota/
 * @example
 * new MesosQuota(stack, "Quota", { masters, role: "dev", limits: { cpus: 20 } });
 */
export class MesosQuota extends Construct {
  public constructor(scope: Construct, id: string, props: MesosQuotaProps) {
    super(scope, id);
    props = checkProperties(this, "MesosQuotaProps", props);
    const { path } = this.node;
    const { role, force = false } = props;
    const api = new MasterApi(this, props.masters);
    const v1 = isAtLeast(api.build, "1.9.0");

    api.checkRole(role);
    if (role.includes("/")) {
      throw new ConfigurationError(path, {
        what: "role of a quota must not contain slashes",
        got: role,
        fix: "use the role before the first slash",
      });
    }

    const limits = quantities(path, "limits", props.limits);
    const guarantees = quantities(path, "guarantees", props.guarantees);
    if (!v1 && (role === "*" || Object.keys(limits).length > 0)) {
      throw new ConfigurationError(path, {
        what: `${role === "*" ? "a quota for the role *" : "the property limits"} requires Mesos 1.9.0`,
        got: api.version,
        fix: role === "*" ? "use a different role, or newer packages" : "use guarantees, which are also limits in this version",
      });
    }
    // A guarantee of 0 has no effect, but a limit of 0 allows nothing.
    if (Object.keys(limits).length === 0 && Object.values(guarantees).every((amount) => amount === 0)) {
      throw new ConfigurationError(path, {
        what: "a quota requires limits or guarantees",
        fix: "set at least one resource, such as limits: { cpus: 10 }, or remove the construct",
      });
    }

    const above = Object.keys(guarantees).find((name) => guarantees[name] > (limits[name] ?? Infinity));
    if (above !== undefined) {
      throw new ConfigurationError(path, {
        what: `guarantees.${above} must not exceed limits.${above}`,
        got: `${guarantees[above]} and ${limits[above]}`,
        fix: "raise the limit, or lower the guarantee",
      });
    }

    (["limits", "guarantees"] as const)
      .flatMap((name) => misspelledResources(`${name}.others`, Object.keys(props[name]?.others ?? {})))
      .forEach(({ id, text }) => warn(this, id, text));

    api.apply({
      kind: "quota",
      what: `quota of role ${role}`,
      values: { role, ...shown("limit", limits), ...shown("guarantee", guarantees), ...(force ? { force: "true" } : {}) },
      input: () => ({ role, v1 }),
      described: { limits, guarantees, force },
      removal: {
        input: { role, v1 },
        manualCommand: v1
          ? `POST /api/v1 ${asciiJson({ type: "UPDATE_QUOTA", update_quota: { force: true, quota_configs: [{ role }] } })}`
          : `DELETE /quota/${role}`,
      },
      needs: [
        { action: "update_quotas", name: role },
        { action: "set_quotas", name: role },
        { action: "remove_quotas", name: api.principal },
        { action: "get_quotas", name: role },
      ],
    });
  }
}

/** The quantities by Mesos' names. */
function quantities(path: string, property: string, given: MesosResourceQuantities = {}): Record<string, number> {
  const { cpus, mem, disk, gpus, others = {} } = given;
  const typed = { cpus, mem: mem?.toMebibytes(), disk: disk?.toMebibytes(), gpus };
  const invalid = Object.keys(others).find((name) => name.trim() === "" || Object.keys(typed).includes(name));
  if (invalid !== undefined) {
    throw new ConfigurationError(path, {
      what: `${property}.others must have names of other resources`,
      got: invalid,
      fix: `use the properties cpus, mem, disk, and gpus of ${property}`,
    });
  }
  const amounts = Object.entries({ ...typed, ...others }).filter((entry): entry is [string, number] => entry[1] !== undefined);
  amounts.forEach(([name, amount]) => checkValue(path, { [`${property}.${name}`]: amount }, AMOUNT));
  return Object.fromEntries(amounts);
}

/** Mesos calculates in thousandths, up to 10^12. */
const AMOUNT: ValueType = literal({
  description: "a number of at least 0, with at most three decimals",
  example: 10,
  accepts: (value) => typeof value === "number" && value >= 0 && value <= 10 ** 12 && Number(value.toFixed(3)) === value,
});

function shown(what: string, amounts: Record<string, number>): Record<string, string> {
  return Object.fromEntries(Object.entries(amounts).map(([name, amount]) => [`${what} ${name}`, String(amount)]));
}
