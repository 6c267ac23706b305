import { IConstruct } from "constructs";
import { WarningDetails } from "../../core/warning-ids";
import { blockedPorts } from "../../network/security-groups/blocked-ports";
import { IConnectable } from "../../network/security-groups/connections";
import { gitPort } from "./git-url";
import { JenkinsPipeline } from "./pipeline";

/** Warns about repositories on ports that security groups block. The library cannot add the rule, because it lacks the server's address. */
export function gitPortWarnings(
  scope: IConstruct,
  pipelines: readonly JenkinsPipeline[],
  clients: ReadonlyArray<IConstruct & IConnectable>,
): WarningDetails[] {
  const isBlocked = blockedPorts(scope);
  const ports = pipelines.map(({ repositoryUrl }) => gitPort(repositoryUrl));
  return [...new Set(ports)].flatMap((port) => {
    if (port === undefined) {
      return [];
    }
    const blocked = clients.filter((client) => isBlocked(client, port)).map(({ node }) => node.path);
    return blocked.length === 0
      ? []
      : {
          id: "unreachable-git-port",
          what: `pipelines[${ports.indexOf(port)}].repositoryUrl uses port ${port}, but no outbound rule of ${blocked.join(" or ")} allows it`,
          fix: `call connections.allowToCidr() of each with the Git server's network and Port.tcp(${port}), or use HTTPS on port 443`,
        };
  });
}
