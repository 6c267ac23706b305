import { chmodSync } from "fs";
import { userInfo } from "os";
import { dirname } from "path";
import { Duration, JenkinsTls } from "../../lib";
import { missingGroovy } from "../fakes/jenkins/run-scripts";
import { RunningJenkins } from "../fakes/jenkins/running-jenkins";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { Certificate, certificateOf, newAuthority } from "../support/keys/certificate";
import { output, temporaryFolder } from "../support/tools";
import { machineOf, withClosedJenkins, withJenkins, withOldJenkins } from "./jenkinses";

let jenkins: RunningJenkins;

const subscribe = (user = "jenkins") => jenkins.evaluate(`plugin().subscribe('${user}')`);
/** The relay asks ZooKeeper every two seconds. */
const register = () => eventually(60, async () => expect(await subscribe()).toBe(true));
const notRegistered = (reason: string) => [expect.stringMatching(`^it is not registered with Mesos: .*${reason}`)];

describeUnless(missingGroovy, "plugin 2.0 in an open cluster", () => {
  const folder = temporaryFolder();
  beforeAll(async () => {
    jenkins = new RunningJenkins(folder, machineOf(withJenkins()));
    await jenkins.evaluate("early = MesosApi.getInstance(new MesosCloud()); null");
    await jenkins.start();
  });
  afterAll(() => jenkins.stop());

  test("connects at the start, in place of a connection that a waiting job has opened", async () => {
    expect(await jenkins.evaluate("[early.system.terminated, plugin().system.terminated]")).toEqual([true, false]);
  });

  test("is unhealthy until a master has accepted it", async () => {
    expect(await jenkins.problems()).toEqual(notRegistered("the plugin has not connected yet"));
    expect(await subscribe()).toBe(false);
    expect(await jenkins.problems()).toEqual(notRegistered("ZooKeeper"));
    await jenkins.evaluate("elect(new fake.Master(null))");
    await register();
    expect(await jenkins.problems()).toEqual([]);
  });

  test("leaves a silent master for the next leader, and asks that one for its tasks", async () => {
    await jenkins.evaluate("elect(new fake.Master(null)); plugin().awaitDisconnection()");
    expect(await jenkins.problems()).toEqual(notRegistered(""));
    await register();
    await eventually(60, async () => expect(await jenkins.evaluate("master.calls*.type*.name()")).toContain("RECONCILE"));
    expect(await jenkins.problems()).toEqual([]);
  });

  test.each([
    ["a redirect", "master.leads = false", "jenkins", "SUBSCRIBE got 307"],
    ["a removed framework", "master.hasRemovedFramework = true", "jenkins", "has been removed; set a new frameworkName$"],
    ["a changed user", "null", "builds", "FrameworkInfo.user.*; set a new frameworkName$"],
  ])("reports %s", async (_, change, user, reason) => {
    await jenkins.evaluate(change);
    expect(await subscribe(user)).toBe(false);
    expect(await jenkins.problems()).toEqual(notRegistered(reason));
    await jenkins.evaluate("master.leads = true; master.hasRemovedFramework = false");
    await register();
  });

  test("uses checkpoints, unless the framework has registered without them", async () => {
    expect(await jenkins.evaluate("master.framework.checkpoint")).toBe(true);
    await jenkins.evaluate("master.framework = master.framework.toBuilder().setCheckpoint(false).build(); null");
    // Java's client repeats the refused call, which must not succeed in a subscription that has ended.
    expect(await subscribe()).toBe(false);
    expect(await subscribe()).toBe(true);
    expect(await jenkins.problems()).toEqual([]);
  });

  test("logs no warning for a heartbeat", async () => {
    const logged = `System.gc()
      def filter = java.util.logging.Logger.getLogger('com.mesosphere.usi.core.logic.MesosEventsLogic').filter
      ['HEARTBEAT', 'ERROR'].findAll { filter.isLoggable(new java.util.logging.LogRecord(java.util.logging.Level.WARNING, 'No handler defined for event ' + it)) }`;
    expect(await jenkins.evaluate(logged)).toEqual(["ERROR"]);
  });

  const launch = (mem: number, hasImage: boolean) =>
    jenkins.evaluate<string>(`plugin().launch(${mem}, ${hasImage}, '5ec4e7')
      def command = master.calls.findAll { it.hasAccept() }.last().accept.getOperations(0).launch.getTaskInfos(0).command
      command.value + command.argumentsList.join()`);

  test("starts a build agent with a home, and without its secret in the arguments of any process", async () => {
    const java = jenkins.write("/bin/java", '#!/bin/sh\necho "$PPID $HOME $*"; cat /dev/stdin');
    chmodSync(java, 0o755);
    const env = { PATH: `${dirname(java)}:${process.env.PATH}`, MESOS_SANDBOX: "/sandbox" };
    expect(output("sh", ["-c", await launch(1024, false)], { env })).toBe(
      `${process.pid} ${userInfo().homedir} -DHUDSON_HOME=jenkins -server -Xms16m -Xmx256m -jar /sandbox/agent.jar -noReconnect -secret @/dev/stdin -jnlpUrl http://ci/a\n5ec4e7\n`,
    );
  });

  test.each([
    [64, false, 32],
    [2048, true, 512],
  ])("sizes the heap of an agent with %i MiB (image: %s)", async (mem, hasImage, heap) => {
    expect((await launch(mem, hasImage)).match(/-Xmx\w+/g)).toEqual([`-Xmx${heap}m`]);
  });

  test("removes the build agents that are spent, lost, deleted, or forgotten, and no others", async () => {
    const names = () => jenkins.evaluate("[controller.nodes*.nodeName.sort(), plugin().state.keySet().sort()]");
    await jenkins.evaluate(`agents = ['building', 'deleted', 'idle', 'lost', 'spent', 'starting', 'waiting'].collectEntries {
        def agent = plugin().stateMap[it] = new MesosJenkinsAgent(plugin(), it)
        if (it != 'deleted') controller.nodes << agent
        if (it != 'waiting') agent.currentStatus = Optional.of('TASK_RUNNING')
        agent.toComputer().online = !(it in ['starting', 'waiting'])
        agent.toComputer().acceptingTasks = !(it in ['building', 'lost', 'spent'])
        agent.toComputer().idle = !(it in ['building', 'lost'])
        [it, agent]
      }
      plugin().stateMap.remove('lost')
      tick()`);
    // So far, the deleted agent looks like a new one that is about to get its node.
    expect(await jenkins.evaluate("plugin().killed")).toEqual(["lost", "spent"]);
    await jenkins.evaluate("tick()");
    expect(await names()).toEqual(Array(2).fill(["building", "idle", "starting", "waiting"]));

    await register();
    await jenkins.evaluate("tick()");
    expect(await names()).toEqual(Array(2).fill(["building", "idle", "starting"]));
    expect(await jenkins.evaluate("plugin().killed")).toEqual(["deleted", "lost", "spent", "waiting"]);
    expect(await jenkins.evaluate("agents.waiting.waitUntilOnlineKillSwitch.aborted")).toBe(true);
    const asked =
      "master.calls.findAll { it.hasReconcile() }.takeRight(2).collect { it.reconcile.tasksList*.taskId*.value.sort() }";
    await eventually(60, async () => expect(await jenkins.evaluate(asked)).toEqual([[], ["building", "idle", "starting"]]));
  });

  test("also removes a build agent that it first sees between two subscriptions", async () => {
    await jenkins.evaluate("elect(new fake.Master(null)); plugin().awaitDisconnection()");
    await jenkins.evaluate("controller.nodes << (plugin().stateMap.late = new MesosJenkinsAgent(plugin(), 'late')); tick()");
    await register();
    await jenkins.evaluate("tick()");
    expect(await jenkins.evaluate("plugin().killed")).toContain("late");
  });

  test("reports plugins, start scripts, and configuration that have not loaded", async () => {
    await jenkins.evaluate(`controller.pluginManager.with { getPlugin('metrics').active = false; plugins.remove('mesos'); failedPlugins << [name: 'git'] }
      System.clearProperty('mesos-constructs.ran.security')
      new File('${folder}/etc/jenkins/administrator-password').delete()
      runScript('security')
      controller.tcpSlaveAgentListener = null
      controller.clouds.data.clear()`);
    expect(await jenkins.problems()).toEqual([
      "these plugins have not loaded: git, mesos, metrics",
      "these start scripts have failed: security",
      "its port for build agents is closed",
      "it is not registered with Mesos: its configuration has no Mesos cloud",
    ]);
  });
});

describeUnless(missingGroovy, "plugin 2.0 in a hardened cluster", () => {
  const SECRET = "s3:crät";
  const folder = temporaryFolder();
  let authority: Certificate;

  async function elect(signer: Certificate, name: string): Promise<void> {
    const { certificate, privateKey } = certificateOf(signer, [name]);
    const pem = jenkins.write("/master.pem", privateKey + certificate + signer.certificate);
    output("openssl", ["pkcs12", "-export", "-in", pem, "-passout", "pass:test", "-out", `${pem}.p12`]);
    await jenkins.evaluate(`elect(new fake.Master('${pem}.p12')); master.login = 'jenkins:${SECRET}'`);
  }

  beforeAll(async () => {
    // tls-relay.integ.test.ts covers the TLS of Jenkins itself.
    jenkins = new RunningJenkins(folder, machineOf(withClosedJenkins({ tls: JenkinsTls.none() })));
    authority = newAuthority();
    const { certificate, privateKey } = certificateOf(authority, ["jenkins-1"]);
    jenkins.write("/etc/jenkins/mesos-secret", SECRET);
    jenkins.write("/etc/mesos/tls/jenkins/authority.pem", newAuthority().certificate + authority.certificate);
    jenkins.write("/etc/mesos/tls/jenkins/certificate.pem", certificate);
    jenkins.write("/etc/mesos/tls/jenkins/key.pem", output("openssl", ["rsa", "-traditional"], { input: privateKey }));
    await jenkins.start();
  });
  afterAll(() => jenkins.stop());

  test.each([
    ["a different authority", () => elect(newAuthority(), "localhost"), "PKIX"],
    ["a different name", () => elect(authority, "agents-0001"), "matching localhost"],
  ])("sends no login to a server whose certificate has %s", async (_, start, reason) => {
    await start();
    await eventually(60, async () =>
      expect([await subscribe(), await jenkins.problems()]).toEqual([false, notRegistered(reason)]),
    );
    expect(await jenkins.evaluate("master.calls.size()")).toBe(0);
  });

  test("registers with TLS, its certificate, and its login", async () => {
    await elect(authority, "localhost");
    await register();
    expect([await jenkins.evaluate("master.framework.principal"), await jenkins.problems()]).toEqual(["jenkins", []]);
  });

  test("lends the login to no other client, not even in its own JVM", async () => {
    const attempt = "master.calls.clear(); [new MesosApi().subscribe('jenkins'), master.calls.any { it.hasSubscribe() }]";
    expect([await jenkins.evaluate(attempt), await jenkins.problems()]).toEqual([[false, false], []]);
  });

  test("reports a refused login without its secret", async () => {
    await jenkins.evaluate("master.login = 'jenkins:new'");
    expect([await subscribe(), await jenkins.problems()]).toEqual([false, notRegistered("SUBSCRIBE got 401 Unauthorized$")]);
    expect(jenkins.log).not.toContain("s3:cr");
  });
});

test("Jenkins starts the relay, and its plugin never gives up", () => {
  const { content } = machineOf(withJenkins()).file("/etc/systemd/system/jenkins.service.d/mesos-constructs.conf");
  expect(content).toContain("/etc/jenkins/relay.groovy /var/lib/jenkins/init.groovy.d/mesos-constructs-relay.groovy\n");
  expect(content).toContain(" -Dusi.jenkins.connection-retries=2147483647");
});

test.each([
  [0, 1, undefined],
  [5, 5, undefined],
  [15, 15, "15m"],
])("with an idleTermination of %i minutes, a build agent has %i to start", (minutes, expected, timeout) => {
  const agentTemplates = [{ label: "quick" }, { label: "slow", idleTermination: Duration.minutes(minutes) }];
  const { text } = machineOf(withJenkins({ agentTemplates }));
  expect([...text.matchAll(/idleTerminationMinutes: (\d+)/g)].map(([, value]) => Number(value))).toEqual([3, expected]);
  expect(/-Dusi\.jenkins\.agent-timeout=(\w+)/.exec(text)?.[1]).toBe(timeout);
});

test("old plugins get no relay, because Mesos' library follows the leader", () => {
  expect(machineOf(withOldJenkins("1.0.0", {})).text).not.toContain("relay.groovy");
});
