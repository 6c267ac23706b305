/** @needs MESOS_DEBS DCOS_INSTALLER */
import { setTimeout } from "timers/promises";
import { INTERNAL_NOTICE_SECONDS } from "../../../../lib/network/load-balancers/health-timing";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { APPLICATIONS, IMPORT_IMAGE } from "./additions";
import { Answer, failuresOf, recentTexts, request, requestsDuring } from "./client";
import { NewProject } from "./new-project";

/** Until it follows its health checks, the load balancer still sends requests into a lost zone. */
const NOTICE_MS = (INTERNAL_NOTICE_SECONDS + 5) * 1000;

/** A new leading master waits ten minutes for the agents of a lost zone. Marathon then asks for their tasks within two minutes. */
const MOVE_SECONDS = 15 * 60;

function report(situation: string, answers: readonly Answer[]): void {
  expect(answers.length).toBeGreaterThan(50);
  printFigure(`${situation}: ${failuresOf(answers).length} of ${answers.length} requests have failed`);
}

describeMachines("the project from init, with real Mesos, Marathon, and Traefik", () => {
  jest.setTimeout(3_600_000);
  let project: NewProject;

  const testedZones = new Set<string>();

  /** The leading master's zone comes last, so that the suite waits for a new leader's timeout only once. */
  async function nextZone(zones: Record<string, string>): Promise<string> {
    const { quorums } = await project.healthyStatus();
    const leader = String(quorums.find(({ name }) => name === "Masters")?.leader);

    const next = Object.values(zones).find((zone) => !testedZones.has(zone) && zone !== zones[leader]) ?? zones[leader];
    testedZones.add(next);
    return next;
  }

  async function expectNoLoss(situation: string, action: (answers: readonly Answer[]) => Promise<unknown>): Promise<void> {
    const answers = await requestsDuring(await project.urlOf("hello"), async (arrived) => {
      await action(arrived);
      await project.healthyStatus();
    });
    report(situation, answers);
    expect(failuresOf(answers)).toEqual([]);
  }

  beforeAll(async () => {
    project = new NewProject();
    await project.create();
  });
  afterAll(() => project.remove());

  test("boots eight machines, and serves from two agents", async () => {
    await project.boot();
    await project.healthyStatus();
    expect(Object.keys(await project.zones())).toHaveLength(8);

    const greeting = expect.stringMatching(/ from my-cluster-agents-/);
    await requestsDuring(await project.urlOf("hello"), (answers) =>
      eventually(60, async () => expect(recentTexts(answers)).toEqual([greeting, greeting])),
    );
  });

  test("keeps the addresses of its web UIs", async () => {
    const overview = await project.local("list");
    expect(overview.match(/^UI of \w+ +http/gm)).toHaveLength(3);
    expect(await project.local("list")).toBe(overview);
  });

  test("loses no request in a good release", () =>
    expectNoLoss("a release", async (answers) => {
      const release = String(Date.now());
      project.edit("hello.py", /\w+(?= from \{)/, release);
      await project.deploy();

      const greeting = expect.stringContaining(release);
      await eventually(60, async () => expect(recentTexts(answers)).toEqual([greeting, greeting]));
    }));

  test("loses no request in a broken release and its rollback", () =>
    expectNoLoss("a broken release", async () => {
      project.edit("hello.py", /send_response\(200\)/, "send_response(500)");
      const { status, output } = await project.attemptDeployment();
      project.edit("hello.py", /send_response\(500\)/, "send_response(200)");

      expect(output).toContain("rolled back /hello");
      expect(status).not.toBe(0);
      await project.healthyStatus();
      await project.deploy();
    }));

  test("loses no request in reboot --all", async () => {
    const hostnames = Object.keys(await project.zones());
    const bootIds = () => Promise.all(hostnames.map((name) => project.onMachine(name, "cat /proc/sys/kernel/random/boot_id")));
    const before = await bootIds();

    await expectNoLoss("reboot --all", () => project.command("reboot", "--all", "--yes"));
    expect((await bootIds()).filter((id) => before.includes(id))).toEqual([]);
  });

  test.each([1, 2, 3])("keeps serving without a zone, from both other zones (%d of 3)", async () => {
    const zones = await project.zones();
    const lost = await nextZone(zones);
    const others = new Set(Object.values(zones).filter((zone) => zone !== lost));
    const servingZones = (answers: readonly Answer[]) =>
      new Set(recentTexts(answers).map((text) => zones[String(/my-cluster-agents-\d+/.exec(text))] ?? text));
    let cutAt = 0;

    const answers = await requestsDuring(await project.urlOf("hello"), async (arrived) => {
      await project.local("cut-off", lost);
      cutAt = Date.now();
      try {
        await setTimeout(2 * NOTICE_MS);
        await eventually(MOVE_SECONDS, async () => expect(servingZones(arrived)).toEqual(others));
        printFigure(`both other zones serve ${Math.round((Date.now() - cutAt) / 1000)} s after the loss of ${lost}`);
      } finally {
        await project.local("reconnect", lost);
      }
      await Promise.all([project.healthyStatus(), setTimeout(NOTICE_MS)]);
    });

    report(`the loss and the return of ${lost}`, answers);
    expect(failuresOf(answers.filter(({ sentAt }) => sentAt.getTime() > cutAt + NOTICE_MS))).toEqual([]);
  });

  test("runs an image with a port, which a second application calls through the load balancer", async () => {
    const agents = Object.keys(await project.zones()).filter((hostname) => hostname.includes("agents"));
    await Promise.all(agents.map((agent) => project.onMachine(agent, IMPORT_IMAGE)));

    project.edit("main.ts", /^app\.synth\(\);/m, `${APPLICATIONS}\n\napp.synth();`);
    await project.deploy();

    const url = await project.urlOf("caller");
    await eventually(60, async () => expect((await request(url)).text).toBe("Welcome to the shop\nfirst"));
  });

  test("releases a server that exits at once, and loses at most a second of requests", async () => {
    const answers = await requestsDuring(await project.urlOf("caller"), async (arrived) => {
      project.edit("main.ts", /RELEASE: "first"/, 'RELEASE: "second"');
      await project.deploy();
      await eventually(60, async () => expect(recentTexts(arrived)).toEqual(["Welcome to the shop\nsecond"]));
    });

    report("a release of http.server", answers);
    expect(failuresOf(answers).length).toBeLessThanOrEqual(5);
  });
});
