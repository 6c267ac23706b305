/** The operators, by Marathon's names. */
export type ConstraintOperator = "UNIQUE" | "CLUSTER" | "GROUP_BY" | "LIKE" | "UNLIKE" | "MAX_PER" | "IS";

/**
 * A rule for the agents that can run instances of an application. It compares a field: `hostname`, an attribute in `MesosAgentPool.attributes`, or,
 * since Marathon 1.6.322, `@region` or `@zone`.
 *
 * @see https://mesosphere.github.io/marathon/docs/constraints.html
 */
export class MarathonConstraint {
  /**
   * Runs each instance at a different value of the field (UNIQUE).
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   */
  public static unique(field: string): MarathonConstraint {
    return new MarathonConstraint(field, "UNIQUE");
  }

  /**
   * Runs all instances at the same value of the field (CLUSTER).
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param value the value; by default, that of the first instance
   */
  public static cluster(field: string, value?: string): MarathonConstraint {
    return new MarathonConstraint(field, "CLUSTER", value);
  }

  /**
   * Spreads instances evenly across the values of the field (GROUP_BY). If all agents with one value are drained or lost, their instances
   * cannot move to the other values. `maxPer` can leave room for that.
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param values number of different values; by default, those of the matching agents. After Marathon 1.10.26, the library must count them,
   * and a new value restarts the application
   */
  public static groupBy(field: string, values?: number): MarathonConstraint {
    return new MarathonConstraint(field, "GROUP_BY", values);
  }

  /**
   * Runs instances where the whole value matches a regular expression (LIKE).
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param expression a regular expression of Java, such as `rack-[1-3]`
   */
  public static like(field: string, expression: string): MarathonConstraint {
    return new MarathonConstraint(field, "LIKE", expression);
  }

  /**
   * Runs instances where the value does not match a regular expression (UNLIKE).
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param expression a regular expression of Java, such as `rack-[1-3]`
   */
  public static unlike(field: string, expression: string): MarathonConstraint {
    return new MarathonConstraint(field, "UNLIKE", expression);
  }

  /**
   * Limits the number of instances at each value of the field (MAX_PER).
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param instances maximum number of instances
   */
  public static maxPer(field: string, instances: number): MarathonConstraint {
    return new MarathonConstraint(field, "MAX_PER", instances);
  }

  /**
   * Runs instances where the field has this value (IS). Since Marathon 1.6.322; before, use `like`.
   *
   * @param field `hostname`, an attribute, `@region`, or `@zone`
   * @param value a string or a number of letters, digits, and . _ - /
   */
  public static is(field: string, value: string): MarathonConstraint {
    return new MarathonConstraint(field, "IS", value);
  }

  private constructor(
    /** @internal */
    public readonly _field: string,
    /** @internal */
    public readonly _operator: ConstraintOperator,
    /** @internal */
    public readonly _value?: string | number,
  ) {}
}
