import { setTimeout } from "timers/promises";
import { Duration, MarathonApplication, MarathonConstraint, MarathonService, Size } from "../../../../lib";
import { daemonScript } from "../../../fakes/vendors/fake-downloads";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { printFigure } from "../figures";
import { Operator } from "../operator";
import { Platform, startPlatform } from "../patch-day/platform";
import { Session } from "../patch-day/session";
import { AGENTS, platformStack } from "../patch-day/stack";
import { Traffic } from "../patch-day/traffic";
import { PUBLIC_DOMAIN } from "./shipping-stacks";

const TEST_TIMEOUT = 3_600_000;

/** A new master gives up a missing agent after ten minutes. With real services, `LONG_RUN` shows what happens then. */
const LEADER_CUT_SECONDS = process.env.LONG_RUN ? 900 : 0;

/** Requests that start this soon after the loss may fail. */
const GRACE_SECONDS = 10;

/** The platform, with an application that has one instance in each zone. */
const stackWithSite: typeof platformStack = (vendor, files) => (settings, ssh) => {
  const stack = platformStack(vendor, files)(settings, ssh);
  if (ssh.access !== undefined) {
    new MarathonApplication(stack, "Site", {
      marathon: stack.node.findChild("Marathon") as MarathonService,
      id: "/site",
      cmd: 'exec python3 -c "$SERVER"',
      env: { SERVER: daemonScript("keep-alive-server.py") },
      cpus: 0.1,
      mem: Size.mebibytes(64),
      instances: AGENTS.length,
      constraints: [MarathonConstraint.unique("hostname")],
      healthChecks: [{ path: "/", delay: Duration.seconds(1), interval: Duration.seconds(5), timeout: Duration.seconds(4) }],
      routes: [{ internetFacing: true }],
    });
  }
  return stack;
};

describeWithTerraform("with Terraform", () => describeMachines("a platform in three zones", describePlatform));

function describePlatform(): void {
  const folder = temporaryFolder();
  const tried: string[] = [];
  let platform: Platform;
  let operator: Operator;

  beforeAll(async () => {
    platform = await startPlatform(folder, stackWithSite);
    operator = new Operator(platform.running);
    await platform.running.bench.keepingLogs("first update", () => platform.running.deploy({ rack: "a" }));
  }, TEST_TIMEOUT);
  afterAll(async () => {
    operator?.remove();
    await platform?.running.stop();
    await platform?.secrets.stop();
    jest.restoreAllMocks();
  });

  test.each(["the zone of the leading master", "a second zone", "the third zone"])(
    "serves requests without %s, names that zone as the one cause, and recovers by itself",
    (name) => platform.running.bench.keepingLogs(name, () => operator.work((run) => loseNextZone(new Session(platform, run)))),
    TEST_TIMEOUT,
  );

  async function loseNextZone(session: Session): Promise<void> {
    const { running } = platform;
    const before = await session.status("--wait");
    expect({ healthy: before.healthy, zoneProblems: before.problems.filter(({ subject }) => /^zone/.test(subject)) }).toEqual({
      healthy: true,
      zoneProblems: [],
    });
    const single = before.machines.flatMap(({ name, zones = [] }) => (zones.length === 1 ? { name, zone: zones[0] } : []));
    const leader = before.quorums.find(({ name }) => name === "Masters")?.leader;
    const [voter] = [...single.filter(({ name }) => name === leader), ...single].filter(({ zone }) => !tried.includes(zone));
    tried.push(voter.zone);
    const [traefik] = single.filter(({ name, zone }) => name.startsWith("traefik") && zone !== voter.zone);

    const traffic = await Traffic.start(running, `site.${PUBLIC_DOMAIN}`, session.machine(traefik.name));
    const agentsSince = (time: number) =>
      new Set(traffic.requests.filter(({ start = 0 }) => start > time).map(({ answer }) => answer)).size;
    let lostAt = Infinity;
    try {
      await eventually(60, async () => expect(agentsSince(0)).toBe(AGENTS.length));
      running.bench.cutOffZoneOf(session.machine(voter.name));
      lostAt = Date.now() / 1000;
      await eventually(420, () => expectOneCause(session, voter.zone));
      const seconds = tried.length === 1 ? lostAt + LEADER_CUT_SECONDS - Date.now() / 1000 : 0;
      await setTimeout(Math.max(seconds, 0) * 1000);
      printFigure(
        `after ${Math.round(Date.now() / 1000 - lostAt)} s without ${voter.zone}:\n${(await session.run("status")).stdout}`,
      );
      running.bench.cutOffZoneOf();
      await session.succeed("status", "--wait");
      const returnedAt = Date.now() / 1000;
      await eventually(60, async () => expect(agentsSince(returnedAt)).toBe(AGENTS.length));
    } finally {
      running.bench.cutOffZoneOf();
      await traffic.stop();
    }

    const isLate = ({ start = 0 }) => start > lostAt + GRACE_SECONDS;
    const times = traffic.requests.filter(isLate).map(({ seconds = 0 }) => seconds);
    const slow = times.filter((seconds) => seconds >= 2);
    const lastTrouble = traffic.requests
      .filter((each) => Number(each.seconds) >= 1 || traffic.failures.includes(each))
      .map(({ start = 0 }) => start - lostAt);
    printFigure(
      `${voter.zone}: ${traffic.failures.length} of ${traffic.requests.length} requests failed, and the last one that failed or took a second ` +
        `started after ${Math.max(0, ...lastTrouble).toFixed(1)} s. Of the ${times.length} after ${GRACE_SECONDS} s, the slowest took ${Math.max(...times)} s`,
    );
    expect(traffic.failures.filter(isLate).slice(0, 20)).toEqual([]);
    expect(slow.length).toBeLessThan(times.length / 100);
  }
}

async function expectOneCause(session: Session, zone: string): Promise<void> {
  const { problems, zones, marathons } = await session.status();
  expect({
    failures: problems.filter(({ severity }) => severity === "failed").map(({ subject }) => subject),
    lost: zones?.filter(({ lost }) => lost).map(({ name }) => name),
    site: marathons[0].listed?.find(({ id }) => id === "/site"),
  }).toEqual({ failures: [`zone ${zone}`], lost: [zone], site: expect.objectContaining({ healthy: 2, wanted: 3 }) });
}
