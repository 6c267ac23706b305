/** A problem that the user can fix. */
export class Failure extends Error {
  /** @param fix starts with a verb */
  public constructor(
    public readonly what: string,
    public readonly fix: string,
  ) {
    super(`${what}; ${fix}`);
  }
}

/** A problem that machines would certainly have too. A firewall, a proxy, or a missing permission of this computer cannot cause it. */
export class Fault extends Failure {}

/** Why a command must wait, and what the user can do if it lasts. */
export type Obstacle = Pick<Failure, "what" | "fix">;

/** Programs on machines use this advice instead of "apply again" if a command runs them. */
export const TRY_AGAIN = "try again";
