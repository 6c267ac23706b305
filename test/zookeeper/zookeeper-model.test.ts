import * as fc from "fast-check";
import { Duration, Size } from "../../lib/core";
import { ZooKeeperEnsembleProps } from "../../lib/zookeeper/zookeeper-ensemble";
import { ensemble } from "../support/stacks/ensemble";

test("has defaults for all settings", () => {
  const { heapSize, installed, kept, ...model } = ensemble();
  const members = [1, 2, 3].map((n) => ({ hostname: `zk-${n}`, fqdn: `zk-${n}.mesos.example.internal`, myId: n }));
  expect(model).toEqual({
    dataDir: "/var/lib/zookeeper",
    extraConfig: [],
    javaOpts: [],
    process: { limits: {} },
    members,
    voters: members,
    leaving: [],
    clientPort: 2181,
    settings: [
      ["tickTime", "2000"],
      ["initLimit", "10"],
      ["syncLimit", "5"],
      ["maxClientCnxns", "60"],
      ["autopurge.snapRetainCount", "3"],
      ["autopurge.purgeInterval", "24"],
    ],
    fourLetterWords: ["mntr", "ruok", "srvr"],
    connectString: "zk-1.mesos.example.internal:2181,zk-2.mesos.example.internal:2181,zk-3.mesos.example.internal:2181",
  });
  expect(kept.entries).toEqual([]);
  expect(heapSize.toMebibytes()).toBe(512);
  expect(installed.packages.length).toBeGreaterThan(0);
});

const MAX_INT = 2_147_483_647;

const GOOD: ZooKeeperEnsembleProps[] = [
  { clientPort: 1024 },
  { clientPort: 65_535 },
  { tickTime: Duration.milliseconds(1) },
  { tickTime: Duration.seconds(2.3) },
  { tickTime: Duration.milliseconds(MAX_INT) },
  { initLimit: 1 },
  { syncLimit: 1 },
  { maxClientCnxns: 0 },
  { maxClientCnxns: MAX_INT },
  { autopurgeSnapRetainCount: 3 },
  { autopurgePurgeInterval: Duration.hours(1) },
  { autopurgePurgeInterval: Duration.days(7) },
  { fourLetterWordWhitelist: [] },
  { fourLetterWordWhitelist: ["srvr", "conf", "srvr"] },
  { heapSize: Size.mebibytes(64) },
  { heapSize: Size.gibibytes(4) },
  { myIds: [1, 128, 255] },
];

test.each(GOOD)("accepts %j", (settings) => {
  expect(() => ensemble(settings)).not.toThrow();
});

test("a setting without a default is written only if it has a value", () => {
  expect(ensemble({ snapCount: 50_000 }).settings.at(-1)).toEqual(["snapCount", "50000"]);
  expect(ensemble().settings.map(([name]) => name)).not.toContain("snapCount");
});

test("converts settings to the units of zoo.cfg", () => {
  expect(
    ensemble({
      clientPort: 2182,
      tickTime: Duration.seconds(2.3),
      initLimit: 20,
      syncLimit: 7,
      maxClientCnxns: 0,
      autopurgeSnapRetainCount: 5,
      autopurgePurgeInterval: Duration.days(2),
      fourLetterWordWhitelist: ["srvr", "conf", "srvr"],
      heapSize: Size.gibibytes(1),
    }),
  ).toMatchObject({
    clientPort: 2182,
    settings: [
      ["tickTime", "2300"],
      ["initLimit", "20"],
      ["syncLimit", "7"],
      ["maxClientCnxns", "0"],
      ["autopurge.snapRetainCount", "5"],
      ["autopurge.purgeInterval", "48"],
    ],
    fourLetterWords: ["conf", "srvr"],
    heapSize: Size.gibibytes(1),
    connectString: expect.stringMatching(/^zk-1\.[a-z.]+:2182,zk-2\.[a-z.]+:2182,zk-3\.[a-z.]+:2182$/),
  });
});

const mustBe = (name: string, expected: string, got: number | string) => `the setting ${name} must be ${expected}, got ${got};`;
const TICK = `a Duration from 1ms to ${MAX_INT}ms in whole milliseconds`;
const PURGE = `a Duration from 0hrs to ${MAX_INT}hrs in whole hours`;
const wholeNumber = (min: number) => `a whole number from ${min} to ${MAX_INT}`;
const BAD: Array<[ZooKeeperEnsembleProps, string]> = [
  [
    { clientPort: 443 },
    "clientPort must be from 1024 to 65535, because ZooKeeper does not run as root, got 443; put a load balancer in front",
  ],
  ...[0, -1, 65_536, 1.5, NaN].map((clientPort): [ZooKeeperEnsembleProps, string] => [
    { clientPort },
    `clientPort must be a TCP port, got ${clientPort}; use a whole number from 1 to 65535`,
  ]),
  ...[
    [Duration.milliseconds(0), "0secs"] as const,
    [Duration.milliseconds(1.5), "1500000ns"] as const,
    [Duration.milliseconds(MAX_INT + 1), `${MAX_INT + 1}ms`] as const,
  ].map(([tickTime, got]): [ZooKeeperEnsembleProps, string] => [
    { tickTime },
    mustBe("tickTime", `${TICK}, such as Duration.seconds(30)`, got),
  ]),
  ...[30, 90].map((minutes): [ZooKeeperEnsembleProps, string] => [
    { autopurgePurgeInterval: Duration.minutes(minutes) },
    mustBe("autopurgePurgeInterval", `${PURGE}, such as Duration.hours(1)`, `${minutes}mins`),
  ]),
  ...(["initLimit", "syncLimit"] as const).flatMap((name) =>
    [0, -1, MAX_INT + 1, 0.5, NaN].map((got): [ZooKeeperEnsembleProps, string] => [
      { [name]: got },
      mustBe(name, wholeNumber(1), got),
    ]),
  ),
  [{ maxClientCnxns: -1 }, mustBe("maxClientCnxns", wholeNumber(0), -1)],
  [{ maxClientCnxns: 1e21 }, mustBe("maxClientCnxns", wholeNumber(0), 1e21)],
  [{ autopurgeSnapRetainCount: 2 }, mustBe("autopurgeSnapRetainCount", wholeNumber(3), 2)],
  [{ autopurgeSnapRetainCount: 3.5 }, mustBe("autopurgeSnapRetainCount", wholeNumber(3), 3.5)],
  ...["", "srv", "srvrs", "SRVR", "a,bc", "mntr\n"].map((word): [ZooKeeperEnsembleProps, string] => [
    { fourLetterWordWhitelist: ["srvr", word] },
    `fourLetterWordWhitelist[1] must be a four-letter command, or * for all, got ${JSON.stringify(word)}; use a value such as srvr`,
  ]),
  [
    { heapSize: Size.bytes(64 * 1024 ** 2 - 1) },
    "heapSize must be at least 64 MiB, got 67108863B; use a value such as Size.mebibytes(512)",
  ],
  [{ myIds: [1, 2] }, "myIds must have one ID for each member, got 2; use 3 IDs, in the order of the members"],
  [{ myIds: [1, 2, 3, 4] }, "myIds must have one ID for each member, got 4; use 3 IDs, in the order of the members"],
  ...[0, 256, -1, 1.5, NaN].map((id): [ZooKeeperEnsembleProps, string] => [
    { myIds: [1, id, 2] },
    `myIds[1] must be a whole number from 1 to 255, got ${id}; use a value such as 1`,
  ]),
  [{ myIds: [7, 8, 7] }, "myIds must be unique, got 7"],
];

test.each(BAD)("rejects %j", (settings, message) => {
  expect(() => ensemble(settings)).toThrow(`[Stack/Zk] ${message}`);
});

test.each([0, 2, 4, 11])("rejects %p members", (size) => {
  expect(() => ensemble({}, size)).toThrow("[Stack/Zk] the number of ZooKeeper members must be odd and at most 9");
});

test("assigns the given IDs in order, and rejects duplicates", async () => {
  const ids = fc
    .constantFrom(1, 3, 5, 7, 9)
    .chain((n) => fc.array(fc.integer({ min: 1, max: 255 }), { minLength: n, maxLength: n }));
  await fc.assert(
    fc.property(ids, (myIds) => {
      if (new Set(myIds).size < myIds.length) {
        expect(() => ensemble({ myIds }, myIds.length)).toThrow("myIds must be unique");
      } else {
        expect(ensemble({ myIds }, myIds.length).members.map(({ myId }) => myId)).toEqual(myIds);
      }
    }),
  );
});

test("assigns unique IDs by default", () => {
  for (const size of [1, 3, 5, 7, 9]) {
    const ids = ensemble({}, size).members.map(({ myId }) => myId);
    expect(new Set(ids).size).toBe(size);
    expect(Math.min(...ids)).toBe(1);
  }
});
