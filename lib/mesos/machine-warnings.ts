import { Construct } from "constructs";
import { warnOnce } from "../core/check-later";
import { COMMAND } from "../core/command";
import { WarningDetails } from "../core/warning-ids";
import { OperatingSystem } from "../machine/operating-system";
import { INodes } from "../nodes/nodes";
import { unmirroredVendor } from "../nodes/unmirrored-vendor";
import { IMesosMasters } from "./cluster";

/** Warns about harmful settings of a component's machines in AWS. */
export function warnAboutMachines(component: Construct, nodes: INodes | undefined, masters: IMesosMasters): void {
  if (nodes?._machines.isInAws === true) {
    warnOnce(component, masters, () => oldSystem(nodes));
    warnOnce(component, masters, () => missingMirror(nodes));
  }
}

/** The same for the masters and their ensemble. */
export function warnAboutCluster(masters: IMesosMasters): void {
  const { zooKeeper } = masters;
  warnAboutMachines(masters, masters._nodes, masters);
  warnAboutMachines(zooKeeper, zooKeeper._nodes, masters);
}

/** The user's own image can have extended support. */
function oldSystem({ operatingSystem, _machines }: INodes): WarningDetails | undefined {
  if (operatingSystem.toString() !== OperatingSystem.UBUNTU_22_04.toString() || _machines.hasUserImage) {
    return undefined;
  }

  return {
    id: "old-operating-system",
    what: "this cluster has machines with Ubuntu 22.04, whose standard support ends in the spring of 2027",
    fix: "use OperatingSystem.UBUNTU_24_04 for new machines, or an `image` with extended support",
  };
}

function missingMirror(nodes: INodes): WarningDetails | undefined {
  const vendor = nodes._machines.scaling && unmirroredVendor(nodes);
  return (
    vendor && {
      id: "scaling-without-mirror",
      what: `autoscaling pools cannot add or replace a machine while ${vendor.packages} is down`,
      fix: `run \`${COMMAND} mirror s3://BUCKET/PREFIX\`, and add a SoftwareMirror to the stack`,
    }
  );
}
