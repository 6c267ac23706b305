/** Finds addresses in the variables and the command of a task that the security groups keep it from reaching. */
import { IConstruct } from "constructs";
import { WarningDetails } from "../../core/warning-ids";
import { INodes } from "../../nodes/nodes";
import { withLazyText, withoutConcatenations } from "../../terraform/reference-sources";
import { sharedByChecks } from "../../terraform/shared-by-checks";
import { DefinitionEditor } from "../needs/definition-editor";
import { TaskNeeds } from "../needs/task-needs";
import { poolsFor } from "../placement/matching-agents";
import { AppRules } from "./app-rules";
import { databasesIn } from "./database-addresses";
import { PrivateProxies } from "./private-proxies";

/** An address that a task has. */
interface Call {
  readonly target: string;
  readonly fix: string;
  isBlocked(rules: AppRules, agents: INodes): boolean;
}

/** A host name alone, as in a list of allowed hosts, is no sign of a call. */
const URL_START = /\b(?:http|ws)(s?):\/\/(?:[^\s/@]*@)?([a-z0-9.-]+)(?::(\d+))?/g;

/** Variables with addresses that only browsers use. */
const FOR_BROWSERS = /CORS|ORIGINS|(ALLOW|ALLOWED|TRUSTED)_ORIGIN|REDIRECT/i;

/** Call it during synthesis. */
export function closedAddressWarnings(needs: TaskNeeds): WarningDetails[] {
  const { scope, masters, requirements } = needs;
  const calls = [...databaseCalls(needs), ...httpCalls(needs)];
  if (calls.length === 0) {
    return [];
  }

  const rules = sharedByChecks(scope, findRules);
  const pools = poolsFor(masters, requirements);
  return calls.flatMap(({ target, fix, isBlocked }) => {
    const blocked = pools.filter(({ _nodes }) => _nodes !== undefined && isBlocked(rules, _nodes));
    const paths = blocked.map(({ node }) => node.path).join(" and ");
    const what = `${requirements.subject} has the address of ${target}, but no security group rule connects ${paths} to it`;
    return blocked.length === 0 ? [] : { id: "address-without-connection", what, fix };
  });
}

function findRules(stack: IConstruct): AppRules {
  return new AppRules(stack);
}

function textsOf({ commands, variables }: DefinitionEditor): string[] {
  const values = variables.filter(([name]) => !FOR_BROWSERS.test(name)).map(([, value]) => value);
  return [...commands, ...values.filter((value) => typeof value === "string")];
}

function databaseCalls({ scope, definition }: TaskNeeds): Call[] {
  return databasesIn(textsOf(definition)).map((database) => {
    const port = database.port === undefined ? "port" : `Port.tcp(${database.port})`;
    // Pods and groups have no `connections`.
    const call =
      "connections" in scope
        ? `its connections.allowTo(group, ${port}, "database")`
        : `Connections.fromSecurityGroupId(...).allowFrom(pool, ${port}, "database")`;
    return {
      target: database.name,
      fix: `call ${call} with the database's security group`,
      isBlocked: (rules, agents) => rules.blocksOutbound(agents, database),
    };
  });
}

function httpCalls(needs: TaskNeeds): Call[] {
  const { kind, id, masters } = needs;
  return urlsOf(needs).flatMap(({ host, port }) =>
    PrivateProxies.of(masters).all.flatMap(({ nodes, group, ports, applicationsAt }): Call | [] => {
      const servers = ports.includes(port) ? applicationsAt(host) : [];
      // Applications need their own address for links.
      if (servers.length === 0 || (kind === "application" && servers.includes(id))) {
        return [];
      }
      return {
        target: `the application ${servers[0]}`,
        fix:
          kind === "application"
            ? `add ${servers[0]} to its dependencies`
            : `call traefik.connections.allowFrom(pool, Port.tcp(${port}), "clients of ${servers[0]}") for each of these pools`,
        // Security groups do not filter the traffic within a machine.
        isBlocked: (rules, agents) =>
          agents._machines.whole !== nodes._machines.whole &&
          (rules.blocksInbound(agents, group, port) || rules.blocksOutbound(agents, { port, groups: [group] })),
      };
    }),
  );
}

function urlsOf({ scope, definition }: TaskNeeds): Array<{ readonly host: string; readonly port: number }> {
  // The `url` of an application is a lazy value.
  const texts = textsOf(definition).map((text) => withLazyText(scope, withoutConcatenations(text)));
  return texts
    .flatMap((text) => [...text.matchAll(URL_START)])
    .map(([, secure, host, port]) => ({ host, port: Number(port ?? (secure === "" ? 80 : 443)) }));
}
