import { IConstruct } from "constructs";
import { attach } from "../../core/attach";
import { VendorKeys } from "../../packages/vendor-keys";
import type { MachineDefaults, MachineDefaultsProps } from "./machine-defaults";

/** The values of one `MachineDefaults`. */
export interface ScopeDefaults {
  readonly owner: IConstruct;
  /** The values without those of outer scopes. */
  readonly values: MachineDefaultsProps;
  readonly keys: VendorKeys;
}

const STATE = Symbol("ScopeSettings");

/** The settings that one construct passes on to the components in it. It can be the app, a stack, or a user's construct. */
export class ScopeSettings {
  public static of(scope: IConstruct): ScopeSettings {
    return attach(scope, STATE, () => new ScopeSettings());
  }

  public defaults?: ScopeDefaults;

  /** Path of the first construct in or below the scope that has read its defaults. */
  public firstReader?: string;

  /** For a component with dedicated machines, its masters. */
  public masters?: IConstruct;

  /** For masters, the defaults that `applyTo()` has given to the components of their cluster. */
  public clusterDefaults?: MachineDefaults;

  /** Set by `ComponentOutputs.disable()`. */
  public hidesOutputs = false;
}
