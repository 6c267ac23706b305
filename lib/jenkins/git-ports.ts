import { IConstruct } from "constructs";
import { VpcSecurityGroupEgressRule } from "../core/aws";
import { WarningDetails } from "../core/warning-ids";
import { Connections, IConnectable } from "../network/connections";
import { gitPort } from "./git-url";
import { JenkinsPipeline } from "./pipeline";

/** Warns about repositories on ports that security groups block. The library cannot add the rule, because it lacks the server's address. */
export function gitPortWarnings(
  scope: IConstruct,
  pipelines: readonly JenkinsPipeline[],
  clients: ReadonlyArray<IConstruct & IConnectable>,
): WarningDetails[] {
  const ports = pipelines.map(({ repositoryUrl }) => gitPort(repositoryUrl));
  return [...new Set(ports)].flatMap((port) => {
    if (port === undefined || port === 80 || port === 443) {
      return [];
    }
    const rules = scope.node.root.node.findAll().filter((each) => each instanceof VpcSecurityGroupEgressRule);
    const blocked = clients.filter(({ connections }) => isBlocked(connections, port, rules)).map(({ node }) => node.path);
    return blocked.length === 0
      ? []
      : {
          id: "unreachable-git-port",
          what: `pipelines[${ports.indexOf(port)}].repositoryUrl uses port ${port}, but no outbound rule of ${blocked.join(" or ")} allows it`,
          fix: `call connections.allowToCidr() of each with the Git server's network and Port.tcp(${port}), or use HTTPS on port 443`,
        };
  });
}

function isBlocked({ _peer }: Connections, port: number, rules: readonly VpcSecurityGroupEgressRule[]): boolean {
  return (
    "securityGroupId" in _peer &&
    !rules.some(
      ({ securityGroupIdInput, ipProtocolInput, fromPortInput = port, toPortInput = port }) =>
        securityGroupIdInput === _peer.securityGroupId &&
        ipProtocolInput !== "udp" &&
        fromPortInput <= port &&
        port <= toPortInput,
    )
  );
}
