import { adoptedHostsOf, DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { shortList } from "../../../cluster/names";
import { runScript } from "../../../cluster/remote";
import { Failure } from "../../../failure";
import { readStacks, Stack, StackOptions } from "../../../stacks/stacks";
import { mapConcurrently } from "../../../subprocess/subprocess";
import { print, printError } from "../../../terminal/output";
import { checkScripts, previewScript } from "./check-scripts";
import { HostPreview, previewText } from "./preview-text";

const CONNECTIONS = 20;
/** The check reads each application from Marathon. */
const SECONDS = 600;

/** Runs the checks of the first apply, and prints what it would change. Throws a `Failure` if it would refuse. */
export async function previewAdoption(options: StackOptions, names: readonly string[]): Promise<void> {
  const previews: HostPreview[] = [];
  for (const stack of readStacks(options, names)) {
    previews.push(...(await previewStack(stack)));
  }
  if (previews.length === 0) {
    throw new Failure(
      `found no adopted hosts in ${names.join(", ") || options.output}`,
      "set `adopted: true` on the ExistingHosts, and run cdktn synth",
    );
  }
  print(previewText(previews));
  const refused = previews.filter(({ refusals = [] }) => refusals.length > 0).map(({ hostname }) => hostname);
  if (refused.length > 0) {
    throw new Failure(
      `the apply would change nothing, because ${shortList(refused)} cannot be adopted`,
      "correct the stack or the hosts, run cdktn synth, and preview again",
    );
  }
  if (previews.some(({ skipped }) => skipped === undefined)) {
    print(
      "\nThe hosts can be adopted. The apply keeps a copy of each changed or deleted file below /var/lib/mesos-constructs/adopted.",
    );
  }
}

async function previewStack(stack: Stack): Promise<HostPreview[]> {
  if (stack.directory === undefined) {
    throw new Failure("the last synthesis failed", "correct its errors, and run cdktn synth again");
  }
  const deployed = new DeployedStack(stack.directory, stack.json.resource);
  const hosts = await adoptedHostsOf(stack, deployed);
  if (hosts.length > 0) {
    printError(`checking ${shortList(hosts.map(({ hostname }) => hostname))}`);
  }
  const scriptOf = await checkScripts(stack, deployed, hosts);
  return mapConcurrently(hosts, (host) => previewHost(host, scriptOf(host)), CONNECTIONS);
}

async function previewHost(host: ClusterMachine, script: string): Promise<HostPreview> {
  const { hostname } = host;
  try {
    const output = await runScript(host, previewScript(script), { seconds: SECONDS });
    return { ...JSON.parse(output.trim().split("\n").at(-1) ?? ""), hostname };
  } catch (error) {
    return { hostname, refusals: [`the check did not finish: ${(error as Error).message}`] };
  }
}
