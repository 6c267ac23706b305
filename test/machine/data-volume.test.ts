import { dataVolumeUnit, volumeMountUnit, MOUNT_SCRIPT } from "../../lib/machine/data-volume";
import { placeholder, volumeIdPlaceholder } from "../../lib/machine/placeholders";
import { readUnit, settingsOf } from "../support/formats/unit-file";

const VOLUME = { name: "zookeeper", mountPoint: "/var/lib/zookeeper", mode: "0750", owner: "zookeeper", before: "zookeeper" };

test("mounts a volume with a unit that stays active", () => {
  const { unit } = volumeMountUnit(VOLUME);
  expect(unit.name).toBe("data-volume-zookeeper.service");
  expect(unit.name).toBe(dataVolumeUnit(VOLUME));
  const disk = `/dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_${placeholder(volumeIdPlaceholder("zookeeper"))}`;
  expect(Object.fromEntries(readUnit(unit.content).Service)).toMatchObject({
    Type: "oneshot",
    RemainAfterExit: "yes",
    ExecStart: `${MOUNT_SCRIPT.path} ${disk} /var/lib/zookeeper zookeeper 0750`,
  });
});

test("sets no time limit for the script", () => {
  // Only units of this type have no timeout by default.
  expect(settingsOf(volumeMountUnit(VOLUME).unit.content, "Service", "Type")).toEqual(["oneshot"]);
  expect(settingsOf(volumeMountUnit(VOLUME).unit.content, "Service", "TimeoutStartSec")).toEqual([]);
});

test("makes the service require its volume", () => {
  const [dropIn] = volumeMountUnit(VOLUME).dropIns;
  expect(dropIn.unit).toBe("zookeeper.service");
  expect(dropIn.name).toMatch(/\.conf$/);
  expect(readUnit(dropIn.content)).toEqual({
    Unit: [
      ["Requires", "data-volume-zookeeper.service"],
      ["After", "data-volume-zookeeper.service"],
    ],
  });
});

test("writes a drop-in for each volume of a service", () => {
  const log = volumeMountUnit({ ...VOLUME, name: "zookeeper-log", mountPoint: "/var/log/zookeeper" });
  expect(log.dropIns[0].unit).toBe("zookeeper.service");
  expect(log.dropIns[0].name).not.toBe(volumeMountUnit(VOLUME).dropIns[0].name);
});
