import { IConstruct } from "constructs";
import { lastingPath } from "../../core/lasting-path";
import { StackRecord } from "../../record/stack-record";
import { terraformAddress } from "../../terraform/dependencies";
import { INamedNodes } from "../nodes";
import { describeMachines } from "../volumes/volume-assets";

/**
 * Keeps a plan from replacing several voters at once, and from changing the members of a renamed quorum, whose `QuorumGuard`
 * sees a first deployment.
 *
 * @param membership changes with the members and the quorum
 */
export function protectVoters(owner: IConstruct, nodes: INamedNodes, service: string, membership: string): void {
  const { aws, networkContext } = nodes._machines;
  const path = lastingPath(owner);
  StackRecord.of(nodes).protect(() => [
    {
      rule: "replacesSeveral",
      kind: `instances of ${service}`,
      owner,
      loss: `replace several of ${describeMachines(nodes._machines)} at once, which stops ${path}; change one machine at a time`,
      parts: (aws?.machines ?? []).map(({ resource, networkInterface, volumes }) => ({
        resource,
        // The library never sets this argument. It is null for a planned instance, and false after the provider has read one.
        isPlanned: `${terraformAddress(resource)}.hibernation == null`,
        follows: [networkInterface, ...[...volumes.values()].map(({ volume }) => volume)],
      })),
    },
    {
      rule: "changesUnderNewPath",
      kind: `members of ${service}`,
      owner,
      place: owner,
      hint: networkContext.domainName,
      loss: `change the members of ${path} under a new path, where nothing protects their quorum`,
      parts: [`${networkContext.domainName} ${membership}`],
    },
  ]);
}
