import { Construct } from "constructs";
import { attach } from "../../core/attach";
import type { ConnectionRule, ConnectionRuleProps } from "./connection-rule";

export type RuleVisitor = (scope: Construct, props: ConnectionRuleProps) => void;

const STATE = Symbol("AppConnections");

/** The connections that an app allows. Only `ConnectionRule` uses this class, and chooses the keys. */
export class AppConnections {
  public static of(scope: Construct): AppConnections {
    return attach(scope.node.root, STATE, () => new AppConnections());
  }

  /** Each request for a connection between two components, including repeated ones. */
  public readonly rules: Array<Parameters<RuleVisitor>> = [];

  /** The keys of `rules`. */
  public readonly keys = new Set<string>();

  /** The rules of `ConnectionRule.byDefault()`, by their keys. */
  public readonly defaults = new Map<string, Parameters<RuleVisitor>>();

  /** The constructs with the resources, by their ends and their port. */
  public readonly edges = new Map<string, ConnectionRule>();

  public readonly visitors: RuleVisitor[] = [];
}
