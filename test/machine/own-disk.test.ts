import { volumesAsDirectories } from "../../lib/machine/data-volume";
import { machineFiles } from "../../lib/machine/machine-contents";
import { mergeRoles } from "../../lib/machine/merge";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { MACHINE } from "../support/stacks/one-machine";

test("replaces data volumes with directories", () => {
  const role = {
    name: "Stack/ZooKeeper",
    configure: () => ({
      directories: [{ path: "/var/log/zookeeper", mode: "0750", owner: "zookeeper" }],
      volumes: [
        { name: "zookeeper", mountPoint: "/var/lib/zookeeper", mode: "0750", owner: "zookeeper", before: "zookeeper" },
        { name: "mesos", mountPoint: "/srv/mesos", mode: "0755", owner: "root", before: "mesos-master" },
      ],
    }),
  };
  const machine = volumesAsDirectories(mergeRoles("Stack/Nodes/a", OperatingSystem.UBUNTU_24_04, MACHINE, [role]));
  expect(machine.directories).toEqual([
    { path: "/srv/mesos", mode: "0755", owner: "root" },
    { path: "/var/lib/zookeeper", mode: "0750", owner: "zookeeper" },
    { path: "/var/log/zookeeper", mode: "0750", owner: "zookeeper" },
  ]);
  expect(machineFiles(machine)).toEqual([]);
});
