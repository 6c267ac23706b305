import { IConstruct } from "constructs";
import { DEDICATED_ATTRIBUTE, POOL_ATTRIBUTE } from "../../../contracts/stack/pool-attributes";
import { ConfigurationError } from "../../../core/errors";
import { lastingPath } from "../../../core/lasting-path";
import { escapeRegExp } from "../../../core/regular-expressions";
import { INodes } from "../../../nodes/nodes";
import type { IMesosAgentPool } from "../../cluster";
import type { MesosAgentPoolProps } from "../mesos-agent-pool-props";
import type { PoolSettings } from "../pool-settings";

/** The field and the regular expression of a constraint LIKE that matches exactly the agents of one pool. */
export interface PoolSelector {
  readonly field: string;
  readonly expression: string;
}

export function isDedicated({ _facts }: IMesosAgentPool): boolean {
  return _facts?.isDedicated === true;
}

/** Checks `dedicated`, and returns the properties that follow from it. */
export function dedicatedSettings(pool: IConstruct, props: MesosAgentPoolProps): Partial<MesosAgentPoolProps> {
  if (props.dedicated !== true) {
    return {};
  }
  if (props.adoptedSettings?.some(({ flags }) => flags?.attributes !== undefined) === true) {
    throw new ConfigurationError(pool.node.path, {
      what: "dedicated cannot add its attribute, because adoptedSettings has the flag attributes",
      fix: "move these attributes to the property `attributes`",
    });
  }
  return { attributes: withName(pool, DEDICATED_ATTRIBUTE, props) };
}

/** Prefers host names, because agents with a new attribute get new IDs, and lose their tasks. */
export function selectPool(pool: IConstruct, nodes: INodes, { late }: PoolSettings, props: MesosAgentPoolProps): PoolSelector {
  const machines = nodes._machines;
  if (props.dedicated === true) {
    return { field: DEDICATED_ATTRIBUTE, expression: nameOf(pool) };
  }
  if (machines.scaling !== undefined) {
    late.change({ attributes: withName(pool, POOL_ATTRIBUTE, props) });
    return { field: POOL_ATTRIBUTE, expression: nameOf(pool) };
  }

  const expression =
    machines.pool === undefined
      ? [...nodes.fqdns].sort().map(escapeRegExp).join("|")
      : `${machines.pool.prefix}-[0-9]{4}${escapeRegExp(`.${machines.networkContext.domainName}`)}`;
  return { field: "hostname", expression };
}

function withName(pool: IConstruct, attribute: string, { attributes = {} }: MesosAgentPoolProps): Record<string, string> {
  const name = nameOf(pool);
  if ((attributes[attribute] ?? name) !== name) {
    throw new ConfigurationError(pool.node.path, {
      what: `attributes.${attribute} must be ${name}, because tasks find the pool by it`,
      got: attributes[attribute],
      fix: "remove it, because the pool sets it",
    });
  }
  return { ...attributes, [attribute]: name };
}

/** Unique in an app, and without characters that Mesos or a regular expression would interpret. */
function nameOf(pool: IConstruct): string {
  return lastingPath(pool).replace(/[^A-Za-z0-9/-]/gu, (character) => `_${character.codePointAt(0)?.toString(16)}_`);
}
