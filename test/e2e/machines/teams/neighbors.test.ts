/** @needs MESOS_DEBS DCOS_INSTALLER DOCKER_DEBS */
import { shellQuote } from "../../../../lib/machine/files/formats";
import { eventually } from "../../../support/eventually";
import { describeMachines } from "../../../support/machine";
import { printFigure } from "../figures";
import { FAILING, serverWith, STEERING_VARIABLES, WORKING } from "./extremes";
import { AGENT, LAST_MASTER, Platform, REPOSITORY, withMarathon } from "./platform";
import { server, TeamProject } from "./team-project";

const PROXIED = { PATH: "/app/bin:$PATH", http_proxy: "http://proxy.invalid:3128", no_proxy: "169.254.170.2" };
const MORE = `cluster.addTeam("Blog", { ecrRepositories: ["${REPOSITORY}"], jobs: true });
cluster.addApplication("Proxied", ${serverWith(PROXIED)});`;

const STARTS = 200;
const QUICK = `cluster.addApplication("Quick", {
  image: "${REPOSITORY}:python", args: ["/opt/bin/ask-credentials"], taskRoleName: "web", instances: 10,
  cpus: 0.1, mem: mesos.Size.mebibytes(32), backoff: mesos.Duration.seconds(0), taskKillGracePeriod: mesos.Duration.seconds(0),
});`;

describeMachines("two teams on one agent, with real Mesos, Marathon, Metronome, and Docker 29", () => {
  jest.setTimeout(3_600_000);
  let platform: Platform;
  let shop: TeamProject;
  let blog: TeamProject;

  /** Runs a script as root. Its function `containers NAME` lists the containers of an application. */
  function onAgent(script: string): Promise<string> {
    const containers = `containers() { docker ps --format '{{.ID}} {{.Label "MESOS_TASK_ID"}}' | grep " $1[.]" | cut -d ' ' -f 1; }`;
    return platform.onMachine(AGENT, `sudo sh -c ${shellQuote(`set -e\n${containers}\n${script}`)}`);
  }

  const application = async (id: string) => (await platform.applications()).find((each) => each.id === id);

  beforeAll(async () => {
    platform = new Platform();
    await platform.create();
    [shop, blog] = [new TeamProject(platform), new TeamProject(platform, "blog")];
  });
  afterAll(() => platform.remove());

  test("the platform's application starts and is healthy with its own PATH and a proxy", async () => {
    await platform.boot(MORE);
    expect(await application("/proxied")).toMatchObject({ env: PROXIED, tasksHealthy: 1 });
  });

  test("a team's variables reach its container, and no program on the agent", async () => {
    await blog.deploy(WORKING);
    expect(await application("/blog/variables")).toMatchObject({ tasksHealthy: 1 });

    const inContainer = await onAgent("cat /proc/$(docker inspect -f '{{.State.Pid}}' $(containers blog_variables))/environ");
    const variables = Object.entries(STEERING_VARIABLES).map(([name, value]) => `${name}=${value}`);
    expect(inContainer.split("\0")).toEqual(expect.arrayContaining([...variables, "PORT=8000"]));

    // Only the processes of this task have its ID: the executor, Docker's client, and the loggers.
    const ofTask = "$(pgrep -f '^[^ ]*(mesos-docker-executor|mesos-logrotate-logger|docker -H).*blog_variables')";
    const read = async (file: string) => (await onAgent(`for pid in ${ofTask}; do cat /proc/$pid/${file}; done`)).split("\0");
    const onTheAgent = await read("environ");
    expect(onTheAgent).toContain(`team_LD_PRELOAD=${STEERING_VARIABLES.LD_PRELOAD}`);
    expect(onTheAgent.filter((each) => variables.includes(each))).toEqual([]);
    const ofLoggers = (await read("cmdline")).filter((each) => each.startsWith("--logrotate_options"));
    expect(ofLoggers).toEqual(["--logrotate_options=rotate 4", "--logrotate_options=rotate 4"]);
  });

  test("they also reach its job, and its command", async () => {
    const printed = new RegExp(`${STEERING_VARIABLES.CURL_HOME}$[^]*^status 0$`, "m");
    expect(await blog.command("run", "blog.print")).toMatch(printed);
    expect(await blog.command("run", "/blog/variables", "--", "/usr/bin/printenv", "CURL_HOME")).toMatch(printed);
  });

  test("its container has no raw sockets, and a limit of processes", async () => {
    const python = (code: string) =>
      onAgent(`docker exec $(containers blog_variables) /usr/bin/python3 -c ${shellQuote(code)} 2>&1 || true`);
    expect(await python("import socket as s; s.socket(s.AF_PACKET, s.SOCK_RAW)")).toContain("PermissionError");
    expect(await onAgent("docker inspect -f '{{.HostConfig.PidsLimit}}' $(containers blog_variables)")).toBe("2048\n");
  });

  test("a killed instance returns within 30 seconds, while the other team uses the extreme of each number", async () => {
    await shop.deploy(server("neighbor"));
    await expect(blog.deploy(`${WORKING}\n${FAILING}`)).rejects.toThrow(/timed\s+out/);
    // Marathon needs minutes to store so many instances.
    await eventually(600, async () => {
      const { queue } = JSON.parse(await platform.onMachine(LAST_MASTER, withMarathon("marathon /v2/queue")));
      const entryOf = (id: string) => queue.find(({ app }: { app: { id: string } }) => app.id === id);
      expect(["/blog/crash", "/blog/growing"].map((id) => entryOf(id).delay.timeLeftSeconds > 247 * 86400)).toEqual([true, true]);
      expect(entryOf("/blog/most").count).toBe(1000);
    });

    const seconds = await onAgent(`start=$(date +%s); docker kill $(containers shop_web | head -n 1) > /dev/null
      until [ "$(containers shop_web | wc -l)" = 2 ] || [ $(($(date +%s) - start)) -gt 300 ]; do sleep 0.5; done
      echo $(($(date +%s) - start))`);
    printFigure(`the killed instance returned after ${seconds.trim()} s`);
    expect(Number(seconds)).toBeLessThanOrEqual(30);
    await eventually(120, async () => expect(await application("/shop/web")).toMatchObject({ tasksHealthy: 2 }));
  });

  test("a team removes its unfinished releases", async () => {
    await blog.deploy();
    expect((await platform.applications()).map(({ id }) => id).sort()).toEqual(["/proxied", "/shop/web"]);
  });

  test(`each of ${STARTS} starts of a compiled program gets credentials at its first request, on a busy disk`, async () => {
    await shop.deploy(QUICK);
    const answers =
      await onAgent(`answers() { find /var/lib/mesos/slaves -path '*/shop_quick.*' -name stdout -exec grep -h '^credentials' {} +; }
      while :; do dd if=/dev/zero of=/var/lib/docker/busy bs=1M count=200 conv=fsync 2> /dev/null; done &
      trap "kill $!; rm -f /var/lib/docker/busy" EXIT
      before=$(answers | wc -l)
      for round in $(seq ${STARTS / 10}); do
        docker kill $(containers shop_quick) > /dev/null
        until [ "$(answers | wc -l)" -ge $((before + 10 * round)) ] && [ "$(containers shop_quick | wc -l)" = 10 ]; do sleep 1; done
      done
      answers`);

    const lines = answers.trimEnd().split("\n");
    expect(lines.length).toBeGreaterThan(STARTS);
    expect(lines.filter((line) => line !== "credentials: yes")).toEqual([]);
    await shop.deploy();
  });
});
