import { program } from "../../../bundler/program";
import { systemdUnit } from "../../../machine/files/formats";
import { MachineRole } from "../../../machine/machine-fragment";
import { DISK_SANDBOX } from "../../../machine/services/sandbox";
import { requiresDropIn } from "../../../machine/services/setup-unit";

/** The mount point. No data volume has it, so a deployed machine can have both while the property changes. */
export const INSTANCE_STORE = "/var/lib/instance-store";

/** The script creates this directory again after the disks were erased. */
export const LOCAL_WORK_DIR = `${INSTANCE_STORE}/mesos`;

/** The services whose directory in /var/lib moves to the disks. Since Docker 29, containerd stores the images of a new engine. */
export const DOCKER_SERVICES = ["docker", "containerd"];

/** A failed first boot reports the messages of units with this prefix. */
const NAME = "data-volume-instance-store";

const SCRIPT = "/usr/local/sbin/mount-instance-store";

/**
 * Mounts the local disks before the agent and Docker start. It is separate from the agent's role, because an update stops the setup units of
 * a service that it restarts, and that would stop Docker too.
 */
export function instanceStoreRole(name: string, agentService: string, hasDocker: boolean): MachineRole {
  const moved = hasDocker ? DOCKER_SERVICES : [];
  const command = (action: string) => [SCRIPT, action, INSTANCE_STORE, ...moved].join(" ");
  const unit = `${NAME}.service`;
  const content = systemdUnit({
    Unit: { Description: `Instance store on ${INSTANCE_STORE}` },
    Service: {
      Type: "oneshot",
      RemainAfterExit: true,
      ExecStart: command("start"),
      ExecReload: command("start"),
      // An update that removes the property stops this unit after it has written the new flags.
      ExecStop: `/bin/sh -c 'grep -qx ${LOCAL_WORK_DIR} /etc/${agentService}/work_dir || ${command("leave")}'`,
      // mdadm loads its kernel module, and creates device nodes.
      CapabilityBoundingSet: `${DISK_SANDBOX.CapabilityBoundingSet} CAP_MKNOD CAP_SYS_MODULE`,
    },
  });
  return {
    name,
    configure: () => ({
      packages: [{ name: "mdadm" }],
      files: [{ path: SCRIPT, mode: "0755", content: `#!/bin/sh\n${program("installed/mount-instance-store.sh")}` }],
      units: [{ name: unit, content, mountsDisks: true }],
      dropIns: [agentService, ...moved].map((service) => requiresDropIn(service, unit, NAME)),
    }),
  };
}
