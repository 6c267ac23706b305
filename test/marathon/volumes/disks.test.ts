import {
  MarathonApplication,
  MarathonDiskType,
  MarathonPersistentVolume,
  MarathonPod,
  MesosResource,
  MesosResources,
  MetronomeJob,
  MetronomeService,
  Size,
} from "../../../lib";
import { archive } from "../../metronome/metronomes";
import { findings, platform } from "./platform";

const GIB = (amount: number) => Size.gibibytes(amount);
const DISK = { deviceName: "/dev/sdp", mountPoint: "/mnt/db", size: GIB(100) };

const mount = (size: number, more = {}) => ({ type: MarathonDiskType.MOUNT, size: GIB(size), ...more });
const path = (size: number) => ({ type: MarathonDiskType.PATH, size: GIB(size) });

/** Its agents offer 40 GiB in the work directory, one MOUNT disk of 90 GiB, and two PATH disks of 10 GiB. */
const cluster = platform({
  mountDisks: [DISK],
  resources: MesosResources.of(["/mnt/a", "/mnt/b"].map((root) => MesosResource.pathDisk(root, GIB(10)))),
});
let count = 0;

function placed(persistents: MarathonPersistentVolume[], disk = 0, { stack, marathon } = cluster) {
  const id = `db${count++}`;
  const volumes = persistents.map((persistent, index) => ({ containerPath: `data${index}`, persistent }));
  return findings(
    new MarathonApplication(stack, id, { marathon, id: `/${id}`, cmd: "db", disk: GIB(disk), container: { volumes } }),
  );
}

test.each<[string, MarathonPersistentVolume[], number, RegExp]>([
  ["the nominal size of a disk", [mount(100)], 0, /^persistent.size of the volume data0 .* at most 92160 MiB/],
  ["a large volume without a type", [{ size: GIB(80) }], 0, /at most 40960 MiB.*MarathonDiskType.MOUNT.*`workDirVolume`/],
  ["a different path", [mount(10, { pathLike: "/ssd/.*" })], 0, /^persistent.pathLike .* such as \/mnt\/db$/],
  ["a part of the path", [mount(10, { pathLike: "db" })], 0, /^persistent.pathLike/],
  ["a maxSize below the disk", [mount(10, { maxSize: GIB(20) })], 0, /^persistent.maxSize .* at least 92160 MiB/],
  ["two volumes on one MOUNT disk", [mount(1), mount(1)], 0, /must each have their own disk/],
  ["a volume across two PATH disks", [path(15)], 0, /at most 10240 MiB/],
  ["three volumes that fit only in the sum", [path(6), path(6), path(6)], 0, /must fit together/],
  ["volumes above the sum", [path(10), path(10), path(1)], 0, /must fit together/],
  ["a sandbox on a separate disk", [], 41, /^disk of .* at most 40960 MiB/],
  ["a sandbox and a volume that fit only alone", [{ size: GIB(30) }], 30, /^disk plus persistent.size of/],
])("refuses %s", (_, volumes, disk, message) => {
  expect(placed(volumes, disk).errors).toMatch(message);
});

test("accepts volumes that fill every disk, and one of a resource provider", () => {
  const volumes = [mount(90, { pathLike: "/mnt/.*" }), path(10), path(5), path(5), { size: GIB(30) }];
  expect(placed([...volumes, { size: GIB(500), profileName: "fast" }], 10)).toEqual({ errors: "", warnings: "" });
});

test("warns if the only disk that fits belongs to a different role", () => {
  const reserved = platform({
    mountDisks: [
      { ...DISK, role: "kafka" },
      { deviceName: "/dev/sdq", mountPoint: "/mnt/small" },
    ],
  });
  expect(placed([mount(30)], 0, reserved).warnings).toContain("mount disk that it needs in the role kafka");
  expect(placed([mount(10)], 0, reserved).warnings).toBe("");
});

test.each([
  [{ size: 80_000 }, 'set persistent.type to "mount"'],
  [{ size: 1, type: "mount", constraints: [["path", "UNLIKE", "/mnt/.*"]] }, "persistent.constraints of the volume db"],
])("checks the volume %j of a pod", (persistent, message) => {
  const containers = [{ name: "db", resources: { cpus: 1, mem: 64 }, volumeMounts: [{ name: "db", mountPath: "db" }] }];
  const definition = { id: `db${count++}`, containers, volumes: [{ name: "db", persistent }] };
  const { stack, marathon } = cluster;
  expect(findings(new MarathonPod(stack, definition.id, { marathon, definition })).errors).toContain(message);
});

test("compares the disk of a job with the work directory", () => {
  const { stack, masters, nativeJavaLibrary } = cluster;
  const metronome = new MetronomeService(stack, "Metronome", { masters, archive: archive(), nativeJavaLibrary });
  const job = new MetronomeJob(stack, "Job", { metronome, id: "dump", cmd: "dump", disk: GIB(80) });
  expect(findings(job).errors).toContain("disk of the job dump must be at most 40960 MiB");
});
