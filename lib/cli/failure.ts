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

/** Programs on machines use this advice instead of "apply again" if a command runs them. */
export const TRY_AGAIN = "try again";
