import { IConstruct } from "constructs";
import { guardOldDefault } from "./old-defaults";

interface ReadableBoot {
  /** What the user's role must allow. */
  readonly permission: string;
  /** The code with which the user confirms that. */
  readonly confirmation: string;
  /** Whether the machines come from a launch template, and the confirmation is missing. Called during synthesis. */
  readonly isUnconfirmedTemplate: () => boolean;
}

/**
 * Until 0.6.0, launch templates were smaller, so a pool that now boots from S3 may have had its whole configuration in its user data.
 * A template gets a new object with each change, so no plan shows which is the first.
 */
export function guardBootFromS3(nodes: IConstruct, { permission, confirmation, isUnconfirmedTemplate }: ReadableBoot): void {
  guardOldDefault(nodes, () => [
    isUnconfirmedTemplate() && {
      effect: `be unable to boot unless its role has ${permission}`,
      property: `${confirmation} // after you have allowed that`,
    },
  ]);
}
