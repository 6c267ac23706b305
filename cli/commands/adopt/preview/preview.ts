import { adoptedHostsOf, DeployedStack } from "../../../cluster/cluster";
import { ClusterMachine } from "../../../cluster/cluster-machine";
import { runScript } from "../../../cluster/remote";
import { Failure } from "../../../failure";
import { cdkCommand } from "../../../launcher";
import { readStacks, Stack, StackOptions } from "../../../stacks/stacks";
import { mapConcurrently } from "../../../subprocess/subprocess";
import { shortList } from "../../../terminal/formats";
import { print, printError } from "../../../terminal/output";
import { CHECK_SECONDS, checkScripts, previewScript } from "./check-scripts";
import { HostPreview, previewText } from "./preview-text";

const CONNECTIONS = 20;

/** A project has this variable while its report has items that must come first. */
export const BLOCKING_VARIABLE = "ready_to_adopt";

/** Runs the checks of the first apply, and prints what it would change. Throws a `Failure` if it would refuse. */
export async function previewAdoption(options: StackOptions, names: readonly string[]): Promise<void> {
  const previews: HostPreview[] = [];
  const stacks = readStacks(options, names);
  for (const stack of stacks) {
    previews.push(
      ...(await previewStack(stack, (host, script) =>
        runScript(host, script, { seconds: CHECK_SECONDS, awaits: "the preview of the adoption on" }),
      )),
    );
  }
  if (previews.length === 0) {
    throw new Failure(
      `found no adopted hosts in ${names.join(", ") || options.output}`,
      `set \`adopted: true\` on the ExistingHosts, and run ${cdkCommand("synth")}`,
    );
  }
  print(previewText(previews));
  const refused = previews.filter(({ refusals = [] }) => refusals.length > 0).map(({ hostname }) => hostname);
  if (refused.length > 0) {
    throw new Failure(
      `the apply would change nothing, because ${shortList(refused)} cannot be adopted`,
      `correct the stack or the hosts, run ${cdkCommand("synth")}, and preview again`,
    );
  }
  if (stacks.some(({ json }) => json.variable?.[BLOCKING_VARIABLE] !== undefined)) {
    throw new Failure(
      `the hosts pass their checks, but the variable ${BLOCKING_VARIABLE} stops every plan`,
      'deal with "Do this first" in REPORT.md, and then delete the variable from main.ts',
    );
  }
  if (previews.some(({ skipped }) => skipped === undefined)) {
    print(
      "\nThe hosts can be adopted. The apply keeps a copy of each changed or deleted file under /var/lib/mesos-constructs/adopted.",
    );
  }
}

/** Runs a script as root, and returns its output. */
type Runner = (host: ClusterMachine, script: string) => Promise<string>;

export async function previewStack(stack: Stack, run: Runner): Promise<HostPreview[]> {
  if (stack.directory === undefined) {
    throw new Failure("the last synthesis failed", `correct its errors, and run ${cdkCommand("synth")} again`);
  }
  const deployed = new DeployedStack(stack.directory, stack.json.resource);
  const hosts = await adoptedHostsOf(stack, deployed);
  if (hosts.length > 0) {
    printError(`checking ${shortList(hosts.map(({ hostname }) => hostname))}`);
  }
  const scriptOf = await checkScripts(stack, deployed, hosts);
  return mapConcurrently(hosts, (host) => previewHost(host, scriptOf(host), run), CONNECTIONS);
}

async function previewHost(host: ClusterMachine, script: string, run: Runner): Promise<HostPreview> {
  const { hostname, fqdn, address } = host;
  try {
    const output = await run(host, previewScript(script));
    return { ...JSON.parse(output.trim().split("\n").at(-1) ?? ""), hostname, ownValues: [fqdn, address] };
  } catch (error) {
    return { hostname, refusals: [`the check did not finish: ${(error as Error).message}`] };
  }
}
