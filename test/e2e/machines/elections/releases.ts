import { Duration, MarathonApplicationProps } from "../../../../lib";
import { daemonScript } from "../../../fakes/vendors/fake-downloads";
import { eventually } from "../../../support/eventually";
import { Scenario, Session } from "../patch-day/session";
import { PlatformSettings } from "../patch-day/stack";

const INSTANCES = 3;

/** The manual's advice for three instances: one spare instance. */
const ADVISED = { upgradeStrategy: { minimumHealthCapacity: 1, maximumOverCapacity: 0.5 } };

/** The scenarios share one platform, so each change of its machines stays for those that follow. */
let machines: PlatformSettings = { rack: "a" };

/** The release `broken` never becomes healthy. */
function release(name: string, props: Partial<MarathonApplicationProps> = {}): PlatformSettings {
  const env = { SERVER: daemonScript("web-server.py"), NAME: name, START_SECONDS: "2", STOP_SECONDS: "2" };
  return { ...machines, shop: { instances: INSTANCES, constraints: [], env, ...props } };
}

async function marathonLeader(session: Session): Promise<string> {
  return String((await session.status()).marathons[0].leader);
}

export const killedLeader: Scenario = async (session) => {
  const { running } = session.platform;
  await running.deploy(release("first", ADVISED));
  const [leader, before] = [await marathonLeader(session), await session.shopProcesses()];

  await session.losingNoRequest("a killed leader during a broken release", async () => {
    const apply = running.tryDeploy(release("broken", { ...ADVISED, rollback: true, timeout: Duration.minutes(2) }));
    await eventually(180, async () => expect(await session.shopProcesses()).toHaveLength(INSTANCES + 1));
    await session.machine(leader).run("systemctl kill --signal=KILL marathon");

    // The new leader kills one old instance, which proves that it has resumed the release.
    const survivors = async () => (await session.shopProcesses()).filter((each) => before.includes(each));
    await eventually(100, async () => expect(await survivors()).toHaveLength(INSTANCES - 1));
    expect(await apply).toEqual({ status: 1, output: expect.stringMatching(/rolled back \/shop .*, which is healthy/) });
  });
};

export const flagAndRelease: Scenario = (session) =>
  session.losingNoRequest("a new flag of the masters with a release", async () => {
    const [start, before] = [Date.now(), await session.shopProcesses()];
    machines = { ...machines, maxCompletedFrameworks: 40 };
    await session.platform.running.deploy(release("second", ADVISED));
    expect(await session.electionsSince(start)).toHaveLength(1);
    expect((await session.shopProcesses()).filter((each) => before.includes(each))).toEqual([]);
  });

/** With the default strategy, one election would kill all old instances. */
export const fixWithRestarts =
  (change: Partial<PlatformSettings>): Scenario =>
  (session) =>
    session.losingNoRequest("the fix of a failed release, with restarts", async () => {
      const { running } = session.platform;
      await running.deploy(release("broken", { timeout: Duration.seconds(30) }), 1);
      expect(await session.problems()).toContainEqual(expect.stringContaining("the release of /shop: still open"));
      expect((await session.run("restart", "marathon")).stdout).toContain("wait for the release of /shop");

      machines = { ...machines, ...change };
      const output = await running.deploy(release("fixed", { timeout: Duration.minutes(2) }));
      expect(output).toMatch(
        /the release of \/shop has exceeded its timeout[^]*: waiting for the release[^]*restarting [^]*\/shop is deployed and healthy/,
      );
    });
