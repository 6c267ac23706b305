/** @needs MESOS_DEBS JENKINS_FILES */
import { FakeDownloads } from "../../../fakes/vendors/fake-downloads";
import { describeWithTerraform } from "../../../support/embedded-aws";
import { eventually } from "../../../support/eventually";
import { describeMachines, vendorRepository } from "../../../support/machine";
import { temporaryFolder } from "../../../support/tools";
import { Operator, PARAMETER_STORE } from "../operator";
import { Platform, startWithSecrets } from "../patch-day/platform";
import { Scenario, Session } from "../patch-day/session";
import { DOMAIN } from "../security/closed-cluster";
import { placesWithSecret } from "../security/secret-search";
import { JenkinsClient } from "./client";
import { jenkinsStack, PASSWORD, realJenkins, RELEASE, TEAM_SECRET, TEAM_URL } from "./stack";

const TEST_TIMEOUT = 1_800_000;

describeWithTerraform("a real Jenkins", () => {
  describeMachines("in an open cluster", () => describeJenkins(false));
  describeMachines("in a hardened cluster", () => describeJenkins(true));
});

function describeJenkins(isClosed: boolean): void {
  const folder = temporaryFolder();
  let platform: Platform;
  let operator: Operator;
  let jenkins: JenkinsClient;

  const onJenkins = (script: string) => platform.running.machine("jenkins-1").run(script);

  beforeAll(async () => {
    const fakes = new FakeDownloads();
    const files = realJenkins(fakes);
    const vendor = await vendorRepository({ more: fakes.folder }).finally(() => fakes.remove());
    platform = await startWithSecrets(folder, vendor, jenkinsStack(isClosed, vendor, files), {
      [PASSWORD.parameter]: PASSWORD.value,
      [TEAM_SECRET.parameter]: TEAM_SECRET.value,
    });
    operator = new Operator(platform.running, PARAMETER_STORE);
    const url = isClosed ? `https://jenkins-1.${DOMAIN}:8080` : "http://127.0.0.1:8080";
    jenkins = new JenkinsClient(onJenkins, url, PASSWORD.value, isClosed ? "--cacert /etc/mesos/tls/jenkins/authority.pem" : "");
    await platform.running.bench.keepingLogs("first update", () => platform.running.deploy({ rack: "a" }));
    // Jenkins takes nodes with less than 1 GiB offline, and the bench's volumes are smaller.
    await jenkins.script("ComputerSet.monitors.replaceBy(ComputerSet.monitors.toList().collect { it.ignored = true; it })");
  }, TEST_TIMEOUT);
  afterAll(async () => {
    operator?.remove();
    await platform?.running.stop();
    await platform?.secrets.stop();
  });

  const observe = (name: string, scenario: Scenario) =>
    test(
      name,
      () => platform.running.bench.keepingLogs(name, () => operator.work((run) => scenario(new Session(platform, run)))),
      TEST_TIMEOUT,
    );

  /** The state of the leading master. */
  async function state() {
    const login = isClosed ? `-u 'admin:${platform.parameters["/c/principals/admin"]}' https` : "http";
    const ask = (name: string) => `curl -fskL -m 10 --location-trusted ${login}://${name}.${DOMAIN}:5050/state`;
    return JSON.parse(await onJenkins(`${ask("node-1")} || ${ask("node-2")}`));
  }

  const expectNoBuildAgents = (seconds = 150) =>
    eventually(seconds, async () => {
      expect((await state()).frameworks).toMatchObject([{ id: "jenkins", connected: true, tasks: [] }]);
      expect((await jenkins.read("/computer")).computer).toHaveLength(1);
    });

  async function startLongBuild() {
    await Promise.all(platform.running.bench.machines.map((machine) => machine.run(`rm -f ${RELEASE}`)));
    const build = await jenkins.start("long");
    const host = await eventually(600, async () => (/running on (\S+)\n/.exec(await jenkins.log(build)) as string[])[1]);
    const agent = platform.running.machine(host);
    const finish = () => agent.run(`touch ${RELEASE}`).then(() => jenkins.result(build));
    return { build, agent, finish };
  }

  const problems = async (session: Session) =>
    (await session.problems()).filter((problem) => /jenkins/i.test(problem) && !problem.includes("no scheduled backup"));

  observe("is registered when the apply ends, runs a job, and then ends its build agent", async (session) => {
    expect((await state()).frameworks).toMatchObject([{ id: "jenkins", connected: true }]);
    expect(await problems(session)).toEqual([]);
    const build = await jenkins.start("hello");
    expect(await jenkins.result(build)).toBe("SUCCESS");
    expect(await jenkins.log(build)).toContain(`\nHello from ${isClosed ? "tasks" : "jenkins"}\n`);
    expect(await jenkins.log(build)).toContain("\nHOME=/var/lib/");
    await expectNoBuildAgents();
  });

  observe("shows a build agent's secret in no process list and no log", async () => {
    const { build, agent, finish } = await startLongBuild();
    const secret = await jenkins.script(`print Jenkins.get().getComputer('${(await jenkins.read(build)).builtOn}').jnlpMac`);
    expect(secret).toMatch(/^[0-9a-f]{64}$/);
    expect(await agent.run("ps axeww")).not.toContain(secret);
    expect(await finish()).toBe("SUCCESS");
    await expectNoBuildAgents();
    const view = await jenkins.script(
      "Jenkins.get().log.getLogRecorder('Mesos Cloud').logRecords.each { println it.message }; null",
    );
    expect([view.includes("jenkins-agent-mesos"), view.includes(secret)]).toEqual([true, false]);
    expect(await placesWithSecret(platform.running.bench.machines, secret)).toEqual([]);
    expect(await placesWithSecret([agent], PASSWORD.value)).toEqual([]);
  });

  if (!isClosed) {
    observe("runs a job without a label", async () => {
      // Saving the form clears the label too. Until then, a Jenkins without nodes binds a new job to itself.
      await jenkins.script("Jenkins.get().createProject(FreeStyleProject, 'anywhere').setAssignedLabel(null)");
      expect(await jenkins.result(await jenkins.start("anywhere"))).toBe("SUCCESS");
    });

    observe("lets a build finish before a restart, and starts a queued one afterward", async () => {
      const { finish } = await startLongBuild();
      const processId = () => onJenkins("systemctl show --property=MainPID jenkins");
      const before = await processId();
      await onJenkins("systemctl restart --no-block jenkins");
      // Without a build, the stop would begin after ten seconds.
      await onJenkins("sleep 20");
      const queued = await jenkins.start("hello");

      expect(await processId()).toBe(before);
      expect(await finish()).toBe("SUCCESS");
      expect(await jenkins.result(queued)).toBe("SUCCESS");
      expect(await processId()).not.toBe(before);
    });

    observe("keeps its history through a crash, and reports a plugin that has not loaded", async (session) => {
      const { build } = await startLongBuild();
      await onJenkins("touch /var/lib/jenkins/plugins/instance-identity.jpi.disabled; systemctl kill --signal=KILL jenkins");
      expect(await jenkins.result("/job/hello/1")).toBe("SUCCESS");
      expect(await jenkins.result(build)).toMatch(/^(FAILURE|ABORTED)$/);
      await expectNoBuildAgents();
      // Jenkins writes its report every five seconds, so the last one can be from its start.
      await eventually(30, () => onJenkins("! grep 'still starting' /var/lib/jenkins/mesos-constructs-health.json"));
      expect(await problems(session)).toEqual([expect.stringContaining("these plugins have not loaded: instance-identity")]);
    });
    return;
  }

  observe("loads the team's file with its secret, and keeps the team's URL through a restart", async () => {
    await jenkins.script("JenkinsLocationConfiguration.get().url = 'http://changed/'");
    await onJenkins("systemctl restart jenkins");
    const { description, url } = await eventually(600, () => jenkins.read(""));
    expect({ description, url }).toEqual({ description: `Builds of the team ${TEAM_SECRET.value}`, url: TEAM_URL });
    expect(await jenkins.script("print JenkinsLocationConfiguration.get().adminAddress")).toBe("ci@example.com");
    const build = await jenkins.start("hello");
    expect(await jenkins.result(build)).toBe("SUCCESS");
    expect(await jenkins.log(build)).toContain(`\nJENKINS_URL=${TEAM_URL}\n`);
  });

  observe("answers only over TLS, also to a load balancer's health check, which sends no name", async () => {
    const status = (scheme: string) =>
      `curl -sk -m 30 -o /dev/null -w '%{http_code} ' ${scheme}://127.0.0.1:8080/tcpSlaveAgentListener/ || :`;
    expect(await onJenkins(`${status("https")}\n${status("http")}`)).toBe("200 000 ");
  });

  observe("runs builds with a new certificate", async (session) => {
    const certificate = () => onJenkins("openssl s_client -connect 127.0.0.1:8080 < /dev/null 2> /dev/null | openssl x509");
    const before = await certificate();
    await session.succeed("rotate", "--certificates", "--yes");
    expect(await certificate()).not.toBe(before);
    expect(await jenkins.result(await jenkins.start("hello"))).toBe("SUCCESS");
  });

  observe("keeps its login and its secrets from other users and from builds", async (session) => {
    const status = (user: string, url: string) =>
      `runuser -u ${user} -- curl -sk -m 5 -o /dev/null -w '%{http_code} ' ${url} || :`;
    expect(await onJenkins(status("nobody", "-d x http://127.0.0.1:5049/api/v1/scheduler"))).toBe("403 ");
    const secrets = "/etc/jenkins/mesos-secret /etc/jenkins/*-password /etc/mesos/tls/jenkins/key.pem /var/lib/jenkins/secrets/*";
    expect(await onJenkins(`ls ${secrets} > /dev/null && ! runuser -u nobody -- cat ${secrets} 2> /dev/null`)).toBe("");
    const attempts = [
      status("tasks", `http://jenkins-1.${DOMAIN}:5049/`),
      ...["script", "api/json"].map((path) => status("tasks", `https://jenkins-1.${DOMAIN}:8080/${path}`)),
    ];
    expect(await session.machine("agents-0001").run(attempts.join("\n"))).toBe("000 403 403 ");
  });

  observe("continues a build when the leading master loses power", async (session) => {
    const { finish } = await startLongBuild();
    const leader = session.machine((await state()).hostname.split(".")[0]);
    await leader.cutPower();
    try {
      expect(await jenkins.result(await jenkins.start("hello"))).toBe("SUCCESS");
      expect(await finish()).toBe("SUCCESS");
      await expectNoBuildAgents();
    } finally {
      await leader.powerOn();
      await leader.settled();
    }
  });

  observe("continues a build when its Mesos agent restarts", async (session) => {
    const { agent, finish } = await startLongBuild();
    await agent.run("systemctl restart mesos-agent");
    await eventually(120, async () => expect(await session.agent(agent.hostname)).toMatchObject({ active: true }));
    expect(await jenkins.result(await jenkins.start("hello"))).toBe("SUCCESS");
    expect(await finish()).toBe("SUCCESS");
  });

  observe("finishes a build before a drain, and starts new builds elsewhere", async (session) => {
    const { agent, finish } = await startLongBuild();
    const draining = session.succeed("drain", agent.hostname, "--yes");
    await Promise.race([
      draining,
      eventually(300, async () => expect((await session.agent(agent.hostname)).deactivated).toBe(true)),
    ]);
    expect(await jenkins.result(await jenkins.start("hello"))).toBe("SUCCESS");
    expect(await finish()).toBe("SUCCESS");
    expect(await draining).toContain("waiting for jobs to finish: jenkins-agent-mesos-");
    await session.succeed("drain", "--undo", agent.hostname, "--yes");
  });

  observe("keeps its history on a new machine, and ends the orphaned build agent", async (session) => {
    const { build } = await startLongBuild();
    // The stop would wait ten minutes for this build.
    const folder = "/run/systemd/system/jenkins.service.d";
    await onJenkins(`mkdir -p ${folder}; printf '[Service]\\nExecStop=\\n' > ${folder}/no-wait.conf; systemctl daemon-reload`);
    await session.succeed("replace", "jenkins-1", "--yes");
    await expectNoBuildAgents(60);
    expect(await jenkins.result(build)).toMatch(/^(FAILURE|ABORTED)$/);
    expect(await jenkins.log("/job/hello/1")).toContain("Finished: SUCCESS");
    expect(await jenkins.result(await jenkins.start("hello"))).toBe("SUCCESS");
  });

  observe("fails a build whose machine loses power", async () => {
    const { build, agent } = await startLongBuild();
    await agent.cutPower();
    await expectNoBuildAgents(240);
    expect(await jenkins.result(build)).toMatch(/^(FAILURE|ABORTED)$/);
  });
}
