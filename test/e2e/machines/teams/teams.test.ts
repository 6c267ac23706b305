/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { TEAM_PROGRAM } from "../../../../lib/teams/team-program";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { AGENT, FIRST_MASTER, Platform } from "./platform";
import { releasesByTurns } from "./release-times";
import { addWeb, server, teamProgram, TeamProject } from "./team-project";

const URL = "http://shop-web.teams.apps.internal";

describeMachines("a team in its own project, with real Mesos, Marathon, and Docker 29", () => {
  jest.setTimeout(3_600_000);
  let platform: Platform;
  let team: TeamProject;

  async function expectAnswer(release: string): Promise<void> {
    const answer = () => platform.onMachine(AGENT, `curl -fsS -m 10 ${URL}`);
    await eventually(120, async () => expect((await answer()).trim()).toBe(release));
  }

  async function releaseRollBackAndRemove(): Promise<void> {
    expect(await team.deploy(server("good"))).toContain(URL);
    await expectAnswer("good");
    expect(await platform.applications()).toMatchObject([{ id: "/shop/web", instances: 2, cpus: 0.25, mem: 512 }]);

    await expect(team.deploy({ ...server("broken"), cmd: "echo no database; exit 1" })).rejects.toThrow(
      /\|\s+no\s+database[^]*rolled\s+back/,
    );
    expect(await platform.applications()).toMatchObject([{ env: { team_RELEASE: "good" }, tasksHealthy: 2 }]);
    await expectAnswer("good");

    expect(await team.deploy()).toContain("removed /shop/web");
    expect(await platform.applications()).toEqual([]);
  }

  beforeAll(async () => {
    platform = new Platform();
    await platform.create();
    team = new TeamProject(platform);
  });
  afterAll(() => platform.remove());

  test("boots five machines", async () => {
    await platform.boot();
    expect(Object.keys(await platform.zones())).toHaveLength(5);
  });

  test("has the team's program on a master, where only root can change it", async () => {
    const permissions = await platform.onMachine(FIRST_MASTER, `stat -c '%U %G %a' ${TEAM_PROGRAM}`);
    expect(permissions.trim()).toBe("root root 755");
  });

  test("releases, rolls back, and removes an application from ten lines", async () => {
    expect(teamProgram("shop", addWeb(server("good"))).split("\n")).toHaveLength(10);
    await releaseRollBackAndRemove();
  });

  test("reads the logs, and runs a migration with the application's role", async () => {
    await team.deploy(server("with logs"));
    await eventually(60, async () => expect(await team.command("logs", "/shop/web", "-n", "all")).toContain("| with logs"));

    const migration = "import boto3; print(boto3.client('sts').get_caller_identity()['Arn']); exit(3)";
    expect(await team.command("run", "/shop/web", "--", "python3", "-c", migration)).toMatch(/:assumed-role\/[^]*^status 3$/m);
    expect(await platform.applications()).toMatchObject([{ id: "/shop/web" }]);
  });

  test("refuses a host name outside of the share in its plan, and changes nothing", async () => {
    const versions = async () => (await platform.applications()).map(({ version }) => version);
    const before = await versions();
    const foreign = { ...server("foreign"), routes: [{ host: "billing.teams.apps.internal" }] };

    await expect(team.deploy(foreign)).rejects.toThrow(/precondition failed[^]*routes\[0\]\.host/);
    expect(await versions()).toEqual(before);
  });

  test("releases after a change by hand, as in the benchmark", async () => {
    const { ours, byHand, crashing } = await releasesByTurns(platform, 1);
    printFigure(`a team's release took ${Math.round(ours[0])} ms, and one null_resource ${Math.round(byHand[0])} ms`);
    printFigure(`a release that crashes took ${Math.round(crashing[0])} ms with its rollback`);
    expect(await platform.applications()).toMatchObject([{ env: { team_RELEASE: expect.stringContaining("of the team") } }]);
  });

  test("releases, rolls back, and removes while one master is down", async () => {
    await platform.local("power-off", FIRST_MASTER);
    try {
      await releaseRollBackAndRemove();
    } finally {
      await platform.local("power-on", FIRST_MASTER);
    }
    await platform.healthyStatus();
  });
});
