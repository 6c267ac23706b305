import { Construct } from "constructs";
import { checkLater } from "../../core/check-later";
import { MachineSpec } from "./machine-spec";

/** The name of the agent's package, snap, and service. Every way to install it has to mention it. */
const AGENT = "amazon-ssm-agent";

/**
 * Warns if Systems Manager could never reach machines. It is no error, because a script that the library cannot read can install the agent.
 *
 * @param contents returns the machines' own content, without the library's drop-ins for a proxy
 */
export function checkSystemsManagerAgent(nodes: Construct, spec: MachineSpec, contents: () => readonly object[]): void {
  const { access } = spec.options;
  if (access === undefined || access._ssh !== undefined || !spec.image._lacksSystemsManager) {
    return;
  }
  checkLater(nodes, () => ({
    warnings: contents().every((content) => JSON.stringify(content).includes(AGENT))
      ? []
      : [
          {
            id: "no-systems-manager-agent",
            what: `access with Systems Manager needs ${AGENT}, which the image of ${spec.operatingSystem.toString()} lacks, so a deployment to AWS will fail`,
            fix: "use Ubuntu, set `image` to one with the agent, install it with MachineContent, or use MachineAccess.ssh()",
          },
        ],
  }));
}
