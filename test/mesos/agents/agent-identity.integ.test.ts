import { spawnSync } from "child_process";
import { lstatSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from "fs";
import { dirname, join } from "path";
import { OperatingSystem } from "../../../lib/machine/operating-system";
import { agentIdentity } from "../../../lib/mesos/agents/agent-identity";
import { describeUnless } from "../../support/describe-unless";
import { pythonNamed, PYTHONS } from "../../support/programs/pythons";
import { inFolder } from "../../support/tools";

type Flags = Record<string, string>;

const REGISTERED: Flags = {
  hostname: "a.example.com",
  ip: "10.0.0.1",
  port: "5051",
  "attributes/disk": "ssd",
  "attributes/rack": "1",
};
const ADDITIVE = { reconfiguration_policy: "additive" };
const PROGRAM = agentIdentity(OperatingSystem.DEBIAN_12, "mesos-agent", "/var/lib/mesos").files?.[0].content as string;

describe.each(PYTHONS)("the agent identity program with %s", (command) => {
  const python = pythonNamed(command);

  describeUnless(python === undefined ? [command] : [], "after a first start", () => {
    /** Whether its id is kept, and what is said, when it starts with flags on a work_dir. */
    const start = (folder: string, flags: Flags) => {
      const [given, latest] = [mkdtempSync(join(folder, "flags-")), join(folder, "work/meta/slaves/latest")];
      for (const [name, value] of Object.entries(flags)) {
        mkdirSync(dirname(join(given, name)), { recursive: true });
        writeFileSync(join(given, name), `${value}\n`);
      }
      mkdirSync(dirname(latest), { recursive: true });
      const { status, stdout, stderr } = spawnSync(python as string, ["-c", PROGRAM, given, join(folder, "work")], {
        encoding: "utf8",
      });
      expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
      const kept = lstatSync(latest, { throwIfNoEntry: false }) !== undefined;
      if (!kept) {
        symlinkSync("some-id", latest);
      }
      return { kept, said: stdout };
    };
    const starts = (...all: Flags[]) => inFolder((folder) => all.map((flags) => start(folder, flags)));
    const last = (...all: Flags[]) => starts(...all).at(-1);
    const KEPT = { kept: true, said: "" };
    const lost = (what: string) => ({
      kept: false,
      said: `the agent's configuration changed (${what}); it registers with a new ID and loses its tasks\n`,
    });

    test("keeps the ID without a change of the registered configuration", () => {
      expect(last(REGISTERED, REGISTERED)).toEqual(KEPT);
      expect(last(REGISTERED, { ...REGISTERED, isolation: "posix/cpu,posix/mem" })).toEqual(KEPT);
    });

    test.each([
      ["hostname", "b.example.com", "hostname a.example.com -> b.example.com"],
      ["ip", "10.0.0.2", "ip 10.0.0.1 -> 10.0.0.2"],
      ["port", "5052", "port 5051 -> 5052"],
      ["advertise_port", "80", "port 5051 -> 80"],
      ["attributes/disk", "hdd", "attribute disk: ssd -> hdd"],
      ["attributes/größe", "ü", "attribute gr\\xf6\\xdfe: none -> \\xfc"],
    ])("drops the ID after a change of %s", (name, value, why) => {
      expect(last(REGISTERED, { ...REGISTERED, [name]: value })).toEqual(lost(why));
    });

    describe("after its file system has grown", () => {
      const afterGrowth = (flags: Flags, disk: number | undefined) =>
        inFolder((folder) => {
          start(folder, flags);
          const record = join(folder, "work/identity.json");
          writeFileSync(record, JSON.stringify({ ...JSON.parse(readFileSync(record, "utf8")), disk }));
          return { ...start(folder, flags), disk: JSON.parse(readFileSync(record, "utf8")).disk };
        });

      test("drops the ID, because Mesos detects a different disk", () => {
        const { disk, ...outcome } = afterGrowth(REGISTERED, 100);
        expect(outcome).toEqual(lost(`file system 100 MB -> ${disk} MB`));
      });

      test.each<Flags>([{ resources: "disk:50" }, ADDITIVE])("keeps the ID with %j", (flags) => {
        expect(afterGrowth({ ...REGISTERED, ...flags }, 100)).toMatchObject(KEPT);
      });

      test("keeps the ID and records the size if an older record lacks it", () => {
        expect(afterGrowth(REGISTERED, undefined)).toEqual({ ...KEPT, disk: expect.any(Number) });
      });
    });

    test("supports names and values outside of ASCII", () => {
      const flags = { ...REGISTERED, "attributes/größe": "ü" };
      expect(last(flags, flags)).toEqual(KEPT);
    });

    test("keeps the new ID", () => {
      const changed = { ...REGISTERED, port: "5052" };
      expect(starts(REGISTERED, changed, changed).map(({ kept }) => kept)).toEqual([false, false, true]);
    });

    test("keeps the ID after each addition that the policy allows", () => {
      const more = { ...REGISTERED, ...ADDITIVE, "attributes/zone": "a" };
      expect(last(REGISTERED, more, { ...more, "attributes/other": "b" })).toEqual(KEPT);
      expect(last({ ...REGISTERED, ...ADDITIVE }, { ...REGISTERED, ...ADDITIVE, domain: "{}" })).toEqual(KEPT);
      // What was added is not what it has registered with at first.
      expect(last(REGISTERED, more, { ...REGISTERED, ...ADDITIVE })).toEqual(KEPT);
    });
  });
});
