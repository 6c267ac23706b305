import { Construct } from "constructs";
import { asciiJson } from "../../machine/files/formats";
import { checkProperties } from "../../properties/check-properties";
import { checkValue, ValueType } from "../../settings/check-value";
import { IMesosMasters } from "../cluster";
import { MasterApi } from "./master-api";

/** Properties of `MesosRoleWeight`. */
export interface MesosRoleWeightProps {
  /** The cluster's masters. They must be in the same stack, with `access` to their machines. */
  readonly masters: IMesosMasters;

  /** The role, or `*` for frameworks without a role. A role can contain slashes (a hierarchy) since Mesos 1.3.0. */
  readonly role: string;

  /** Share of resource offers relative to other roles on the same level, greater than 0. The default weight of a role is 1. */
  readonly weight: number;
}

/**
 * The weight of a role in a running cluster. Mesos offers twice as many resources to a role with weight 2 as to one with weight 1.
 *
 * Applying the stack updates the weight if it differs. Removing the construct resets it to 1. The masters' ACLs must allow `updateWeights` and
 * `viewRoles` for `authentication.operator`.
 *
 * @see https://mesos.apache.org/documentation/latest/weights/
 * @example
 * new MesosRoleWeight(stack, "Weight", { masters, role: "services", weight: 2 });
 */
export class MesosRoleWeight extends Construct {
  public constructor(scope: Construct, id: string, props: MesosRoleWeightProps) {
    super(scope, id);
    props = checkProperties(this, "MesosRoleWeightProps", props);
    const { masters, role, weight } = props;
    const api = new MasterApi(this, masters);
    api.checkRole(role);
    checkValue(this.node.path, { weight: weight ?? null }, WEIGHT);
    api.apply({
      kind: "weight",
      what: `weight of role ${role}`,
      values: { role, weight: String(weight) },
      input: () => ({ role }),
      described: { weight: String(weight) },
      removal: { input: { role }, manualCommand: `PUT /weights ${asciiJson([{ role, weight: 1 }])}` },
      needs: [
        { action: "update_weights", name: role },
        { action: "view_roles", name: role },
      ],
    });
  }
}

const WEIGHT: ValueType = {
  description: "a number greater than 0",
  example: 2,
  accepts: (value) => Number.isFinite(value) && (value as number) > 0,
};
