import { TerraformStack } from "cdktf";
import { ExistingHosts, NodeGroup, NodePool } from "../../../lib";
import { renderScript } from "../../../lib/in-place-update/render-script";
import { AutoScalingNodes } from "../../../lib/nodes/auto-scaling/auto-scaling-nodes";
import { asRoot } from "../../../lib/remote/remote-script";
import { runcmdScript } from "../formats/cloud-config";
import { filledIn } from "../stacks/machine-configs";

/** The script that completes the first boot of each machine in a stack, or that sets up an existing host. */
export function firstBootScripts(stack: TerraformStack): Array<{ hostname: string; text: string }> {
  return stack.node
    .findAll()
    .filter(
      (each) =>
        each instanceof NodeGroup ||
        each instanceof NodePool ||
        each instanceof AutoScalingNodes ||
        each instanceof ExistingHosts,
    )
    .flatMap((nodes) =>
      nodes._machines.builders.map(({ config }) => {
        const machine = filledIn(config);
        const text =
          nodes instanceof ExistingHosts
            ? asRoot({ text: renderScript(machine, { isFirstSetup: true }) }).text
            : runcmdScript(machine);
        return { hostname: machine.hostname, text };
      }),
    );
}
