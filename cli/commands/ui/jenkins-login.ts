import { isAdministratorPassword, readPasswordCommand } from "../../../lib/contracts/secrets/jenkins-password";
import { Cluster } from "../../cluster/cluster";
import { secretsOf } from "../../secrets/generated";
import { readStacks, StackOptions } from "../../stacks/stacks";

/** Returns the lines that say how to read the administrator's password, if the deployment has generated it. */
export function jenkinsLoginAdvice(cluster: Cluster, options: StackOptions): string[] {
  const jenkins = cluster.machines.find(({ manifest }) => manifest.started.includes("jenkins"));
  if (jenkins?.location === undefined) {
    return [];
  }

  const { region } = jenkins.location;
  return readStacks(options, [jenkins.nodes.stack.name])
    .flatMap(({ json }) => [...secretsOf(json).keys()])
    .filter(isAdministratorPassword)
    .map((parameter) => `to read the administrator's password, run: ${readPasswordCommand(parameter, region)}`);
}
