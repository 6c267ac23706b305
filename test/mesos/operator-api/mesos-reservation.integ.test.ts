import {
  AclEntity,
  MesosPackages,
  MesosReservation,
  MesosReservationProps,
  MesosResource,
  MesosResources,
  MesosVolumesOnRemoval,
  OperatingSystem,
  Secret,
  Size,
} from "../../../lib";
import { FakeAgent, Resource } from "../../fakes/mesos/fake-agent";
import { FakeMesos } from "../../fakes/mesos/fake-mesos";
import { PYTHONS } from "../../support/programs/pythons";
import { printed } from "../../support/steps/descriptions";
import { partsOf, runLocally, settingScripts } from "../../support/steps/setting-scripts";
import { mastersWithAccess } from "./masters-with-access";

/** The agent of the fake master. */
const AGENT = "127.0.0.1";
const WHAT = `reservation for role db at ${AGENT}`;
const LABELS = { labels: [{ key: "mesos-constructs", value: "test" }] };

type Props = Partial<MesosReservationProps>;

function scripts(props: Props, masters: object = {}) {
  const made = mastersWithAccess(masters);
  new MesosReservation(made.stack, "Reservation", { masters: made.masters, agent: AGENT, role: "db", ...props });
  const { values, removals, triggers } = settingScripts(made.stack);
  return {
    set: values.Reservation,
    remove: Object.values(removals)[0],
    triggers: triggers.Reservation,
    keys: Object.keys(removals),
  };
}

const scalar = (name: string, value: number): Resource => ({ name, type: "SCALAR", scalar: { value } });

let mesos: FakeMesos;

beforeEach(async () => {
  const ports: Resource = { name: "ports", type: "RANGES", ranges: { range: [{ begin: 31000, end: 31099 }] } };
  const zones: Resource = { name: "zones", type: "SET", set: { item: ["a", "b", "c"] } };
  mesos = await FakeMesos.start(new FakeAgent([scalar("cpus", 4), scalar("mem", 4096), scalar("disk", 10240), ports, zones]));
});
afterEach(() => mesos.stop());

const run = (script: string, python = "python3", input: object = {}) => runLocally(script, mesos.port, { python, input });
const set = (props: Props, python?: string) => run(scripts(props).set, python);
const said = async (props: Props, python?: string) =>
  (await set(props, python)).lines.map((line) => line.replace(`${WHAT}: `, ""));

/** The reserved resources in short form. Volumes have their ID. */
const reserved = () =>
  mesos.agent.reserved
    .map(({ name, scalar: amount, ranges, set: items, disk }) => {
      const value = amount?.value ?? ranges?.range.map(({ begin, end }) => `${begin}-${end}`).join() ?? items?.item.join();
      return `${name} ${value}${disk?.persistence === undefined ? "" : ` ${disk.persistence.id}`}`;
    })
    .sort();

const volume = (id: string, gibibytes: number) => ({ id, containerPath: `${id}-path`, size: Size.gibibytes(gibibytes) });
const of = (text: string) => MesosResources.parse(text);

describe.each(PYTHONS)("with %s", (python) => {
  test("reserves and releases only the difference", async () => {
    const foreign: Resource = { ...scalar("cpus", 0.5), role: "db", reservation: { principal: "marathon" } };
    mesos.agent.resources.push(foreign);
    expect(await said({ resources: of("cpus:1.5;mem:512;ports:[31000-31009]") }, python)).toEqual([
      "cpus 1.5, mem 512, ports [31000-31009] reserved",
    ]);
    expect(mesos.agent.reserved).toContainEqual({ ...scalar("cpus", 1.5), role: "db", reservation: { labels: LABELS } });
    expect(await said({ resources: of("cpus:1.5;mem:512;ports:[31000-31009]") }, python)).toEqual(["nothing to change"]);
    expect(mesos.changes).toHaveLength(1);
    expect(await said({ resources: of("cpus:2;mem:128;ports:[31005-31011];zones:{a,c}") }, python)).toEqual([
      "mem 384, ports [31000-31004] released",
      "cpus 0.5, ports [31010-31011], zones {a,c} reserved",
    ]);
    expect(reserved()).toEqual(["cpus 0.5", "cpus 2", "mem 128", "ports 31005-31011", "zones a,c"]);
    expect(await run(scripts({ resources: of("cpus:1") }).remove, python)).toMatchObject({ status: 0 });
    expect(mesos.agent.reserved).toEqual([foreign]);
  });

  test("creates, resizes, and keeps volumes", async () => {
    const disk = of("disk:100");
    expect(await said({ resources: disk, volumes: [volume("data", 1), volume("log", 2)] }, python)).toEqual([
      "disk 3172 reserved",
      "volume data: none -> 1024",
      "volume log: none -> 2048",
    ]);
    expect(mesos.agent.reserved).toContainEqual({
      ...scalar("disk", 1024),
      role: "db",
      reservation: { labels: LABELS },
      disk: { persistence: { id: "data" }, volume: { container_path: "data-path", mode: "RW" } },
    });
    expect(await said({ resources: disk, volumes: [volume("data", 1), volume("log", 2)] }, python)).toEqual([
      "nothing to change",
    ]);
    expect(await said({ resources: disk, volumes: [volume("data", 2), volume("log", 1)] }, python)).toEqual([
      "volume log 2048 -> 1024, regardless of its contents",
      "volume data 1024 -> 2048",
    ]);
    expect(reserved()).toEqual(["disk 100", "disk 1024 log", "disk 2048 data"]);
    const stays = (id: string, size: number) =>
      `keeping volume ${id}, its data, and its ${size} MiB of reserved disk; volumesOnRemoval controls whether volumes are destroyed`;
    expect(await said({ resources: disk, volumes: [volume("data", 2)] }, python)).toEqual([
      "nothing to change",
      stays("log", 1024),
    ]);
    const { lines, status } = await run(scripts({ volumes: [volume("data", 2)] }).remove, python);
    expect(status).toBe(0);
    expect(lines.map((line) => line.replace(`${WHAT}: `, ""))).toEqual([
      "disk 100 released",
      stays("data", 2048),
      stays("log", 1024),
    ]);
    expect(reserved()).toEqual(["disk 1024 log", "disk 2048 data"]);
  });

  test("destroys volumes if volumesOnRemoval requires it", async () => {
    const props = { volumes: [volume("data", 1), volume("log", 1)], volumesOnRemoval: MesosVolumesOnRemoval.DESTROY };
    await set(props, python);
    expect(await said({ ...props, volumes: [volume("data", 1)] }, python)).toEqual([
      "volume log destroyed, including all data",
      "disk 1024 released",
    ]);
    expect((await run(scripts(props).remove, python)).lines).toHaveLength(2);
    expect(mesos.agent.reserved).toEqual([]);
  });

  test("uses the operator's principal if masters require authentication", async () => {
    mesos.login = "operator:secret";
    const authentication = { operator: { principal: "operator", secret: Secret.fromParameter("/operator") } };
    const { set: script, remove } = scripts({ resources: of("cpus:1"), volumes: [volume("data", 1)] }, { authentication });
    const masters = { operator: `${__dirname}/../../fakes/mesos/operator.json` };
    expect(await runLocally(script, mesos.port, { python, masters })).toMatchObject({ status: 0 });
    expect(mesos.agent.reserved.map(({ reservation }) => reservation?.principal)).toEqual(["operator", "operator"]);
    expect(mesos.agent.reserved.flatMap(({ disk }) => disk?.persistence ?? [])).toEqual([{ id: "data", principal: "operator" }]);
    expect(await runLocally(remove, mesos.port, { python, masters })).toMatchObject({ status: 0 });
    expect(reserved()).toEqual(["disk 1024 data"]);
  });
});

test("reserves everything again for a different principal", async () => {
  await set({ resources: of("cpus:1"), principal: "one" });
  expect(await said({ resources: of("cpus:1"), principal: "other" })).toEqual([
    "cpus 1 released (reserved by one)",
    "cpus 1 reserved",
  ]);
  expect(mesos.agent.reserved.map(({ reservation }) => reservation?.principal)).toEqual(["other"]);
});

test("reads the newer format of reservations", async () => {
  await set({ resources: of("cpus:1") });
  mesos.agent.resources = mesos.agent.resources.map((resource) =>
    resource.role === "db"
      ? ({ ...resource, reservations: [{ type: "DYNAMIC", role: "db", ...resource.reservation }] } as Resource)
      : resource,
  );
  expect(await said({ resources: of("cpus:1") })).toEqual(["nothing to change"]);
});

test("distinguishes disks of type PATH", async () => {
  const source = { type: "PATH", path: { root: "/mnt/a" } };
  mesos.agent.resources.push({ ...scalar("disk", 500), disk: { source } } as Resource);
  const resources = MesosResources.of([
    MesosResource.disk(Size.mebibytes(10)),
    MesosResource.pathDisk("/mnt/a", Size.mebibytes(500)),
  ]);
  expect(await said({ resources })).toEqual([expect.stringMatching(/^disk 10, disk 500 on \{.*"\/mnt\/a".*\} reserved$/)]);
  expect(mesos.agent.reserved).toContainEqual({
    ...scalar("disk", 500),
    role: "db",
    reservation: { labels: LABELS },
    disk: { source },
  });
});

test("reports the available resources if there are too few", async () => {
  mesos.agent.used = { cpus: 3 };
  const { status, lines } = await run(scripts({ resources: of("cpus:5") }).set, "python3", { seconds: 60 });
  expect([status, lines.length]).toEqual([1, 2]);
  expect(lines[1]).toMatch(
    /\/reserve slaveId=agent-1 resources=.*: Mesos returned 409: .* does not contain .*; the agent's unreserved resources are \{"cpus": 1\}, and tasks use \{"cpus": 3\}/,
  );
  expect(mesos.changes).toHaveLength(5);
});

test("waits until the agent shows the reservation", async () => {
  mesos.agent.reportedResources = [];
  const resources = of("cpus:1");
  const { status, lines } = await run(scripts({ resources }).set, "python3", { seconds: 3 });
  expect([status, lines.at(-1)]).toEqual([
    1,
    expect.stringMatching(
      /^the agent 127\.0\.0\.1 has not confirmed the reservation; it reports nothing; timed out after 3 seconds/,
    ),
  ]);
  mesos.agent.reportedResources = undefined;
  expect(await said({ resources })).toEqual(["nothing to change"]);
});

test("reserves resources only once if a response is lost", async () => {
  mesos.lostResponses = 2;
  expect(await said({ resources: of("cpus:1"), volumes: [volume("data", 1)] })).toEqual([
    "cpus 1, disk 1024 reserved",
    "volume data: none -> 1024",
  ]);
  expect(mesos.changes).toHaveLength(2);
});

test("waits for a missing agent, and lists the registered ones", async () => {
  const { status, lines } = await run(scripts({ resources: of("cpus:1"), agent: "db.example.com" }).set, "python3", {
    seconds: 2,
  });
  expect([status, lines]).toEqual([
    1,
    [expect.stringMatching(/^no agent db\.example\.com is registered; registered agents: 127\.0\.0\.1; timed out/)],
  ]);
});

test("cannot change the container path of a volume", async () => {
  await set({ volumes: [volume("data", 1)] });
  const { status, lines } = await set({ volumes: [{ ...volume("data", 1), containerPath: "other" }] });
  expect([status, lines]).toEqual([
    1,
    [expect.stringMatching(/the container path of volume data is data-path and cannot change/)],
  ]);
});

test("cannot resize a volume before Mesos 1.6", async () => {
  await set({ volumes: [volume("data", 1)] });
  const old = { operatingSystem: OperatingSystem.UBUNTU_16_04, packages: MesosPackages.mesosphere({ version: "1.5.3" }) };
  const { status, lines } = await run(scripts({ volumes: [volume("data", 2)] }, old).set);
  expect([status, lines]).toEqual([1, [expect.stringMatching(/volume data has 1024 MiB, and resizing requires Mesos 1\.6\.0/)]]);
});

test("shows resources and volumes in plans", () => {
  const { triggers, keys } = scripts({ resources: of("cpus:1;mem:512"), volumes: [volume("data", 1)], agent: "agents-0001" });
  expect(printed(triggers)).toEqual({
    role: "db",
    agent: "agents-0001.mesos.example.internal",
    resources: "cpus:1;mem:512",
    "volume data": "1GB at data-path",
    volumesOnRemoval: "keep",
  });
  expect(keys).toEqual(["reservation for role db at agents-0001.mesos.example.internal"]);
});

describe("rejects", () => {
  const reservation =
    (props: object, masters: object = {}) =>
    () =>
      scripts({ resources: of("cpus:1"), ...props } as Props, masters);
  const login = { authentication: { operator: { principal: "operator", secret: Secret.fromParameter("/operator") } } };
  const roles = [{ principals: AclEntity.ANY, roles: AclEntity.NONE }];
  const of_volume = (more: object) => reservation({ volumes: [{ ...volume("data", 1), ...more }] });

  test.each<[string, () => unknown, RegExp]>([
    [
      "a reservation of nothing",
      reservation({ resources: undefined }),
      /^\[test\/Reservation\] a reservation requires resources or volumes/,
    ],
    ["the role *", reservation({ role: "*" }), /role must not be \*, the role of unreserved resources/],
    ["a role with a space", reservation({ role: "a b" }), /role must be a name/],
    [
      "a resource with a role",
      reservation({ resources: of("cpus(dev):1") }),
      /resources of a reservation must not have roles, got "cpus\(dev\)"/,
    ],
    ["a negative amount", reservation({ resources: of("cpus:-1") }), /cpus/],
    ["an empty host name", reservation({ agent: "" }), /agent must be a host name, got ""/],
    [
      "an unknown agent",
      reservation({ agent: "agents-0009" }),
      /the agent must belong to a pool of these masters, got "agents-0009"/,
    ],
    [
      "a principal other than the operator",
      reservation({ principal: "me" }, login),
      /principal must be the operator operator, got "me"; omit it/,
    ],
    ["a volume without an ID", of_volume({ id: "" }), /volumes\[0\]\.id must be 1 to 255 characters .*got ""/],
    ["a volume ID with a slash", of_volume({ id: "a/b" }), /volumes\[0\]\.id must be/],
    [
      "an absolute container path",
      of_volume({ containerPath: "/data" }),
      /volumes\[0\]\.containerPath must be the name of a directory .*got "\/data"/,
    ],
    ["a container path outside the sandbox", of_volume({ containerPath: ".." }), /containerPath must be/],
    ["an empty volume", of_volume({ size: Size.bytes(0) }), /volumes\[0\]\.size must be greater than 0/],
    [
      "two volumes with the same ID",
      reservation({ volumes: [volume("data", 1), volume("data", 2)] }),
      /IDs of volumes must be unique, got "data"/,
    ],
    [
      "ACLs that deny reservations",
      reservation({}, { ...login, acls: { reserveResources: roles } }),
      /acls\.reserveResources .* must allow db/,
    ],
    [
      "ACLs that deny releasing reservations",
      reservation(
        {},
        { ...login, acls: { unreserveResources: [{ principals: AclEntity.ANY, reserverPrincipals: AclEntity.NONE }] } },
      ),
      /acls\.unreserveResources .* must allow operator/,
    ],
    [
      "ACLs that deny volumes",
      reservation({ volumes: [volume("data", 1)] }, { ...login, acls: { createVolumes: roles } }),
      /acls\.createVolumes .* must allow db/,
    ],
  ])("%s", (_, attempt, message) => {
    expect(attempt).toThrow(message);
  });

  test("a second reservation for a role on an agent", () => {
    const { stack, masters } = mastersWithAccess();
    const props = { masters, agent: "agents-0001", role: "db", resources: of("cpus:1") };
    new MesosReservation(stack, "One", props);
    new MesosReservation(stack, "Other", { ...props, agent: "agents-0002" });
    expect(() => new MesosReservation(stack, "Two", props)).toThrow(/reservation for role db at agents-0001\..*test\/One/);
  });
});

test("passes sizes of volumes in MiB", () => {
  const { input } = partsOf(scripts({ volumes: [{ ...volume("data", 1), size: Size.mebibytes(1500) }] }).set);
  expect(input.volumes).toEqual([{ id: "data", containerPath: "data-path", size: 1500 }]);
});
