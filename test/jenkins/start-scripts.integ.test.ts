import { Secret } from "../../lib";
import { JenkinsStart, missingGroovy, runStartScripts } from "../fakes/jenkins/run-scripts";
import { describeUnless } from "../support/describe-unless";
import { readXml } from "../support/formats/py-xml";
import { machineOf, withOldJenkins } from "./jenkinses";

const SECRETS = { "/etc/jenkins/administrator-password": "päß'w\\rd ", "/etc/jenkins/mesos-secret": "s3cret" };

/** Starts a fake Jenkins with the files of its machine. */
function start(version: string, props: object, more: Partial<JenkinsStart> = {}) {
  const machine = machineOf(withOldJenkins(version, props));
  const file = (name: string) => machine.file(`/etc/jenkins/${name}`).content;
  return runStartScripts({
    mesosVersion: version,
    files: { ...SECRETS, "/etc/jenkins/mesos-cloud.xml": file("mesos-cloud.xml") },
    scripts: [file("cloud.groovy"), file("security.groovy")],
    configuration: file("config.xml"),
    ...more,
  });
}

const TEMPLATE = {
  label: "docker",
  dockerImage: "maven:3",
  volumes: [{ containerPath: "/m2", hostPath: "/var/cache/m2", readOnly: true }],
  additionalUris: [{ value: "file:///etc/docker.tar.gz", extract: true }],
};

describeUnless(missingGroovy, "the start scripts", () => {
  test("secure a new Jenkins and create the administrator", () => {
    expect(start("0.18.1", {})).toMatchObject({
      numExecutors: 0,
      realm: "HudsonPrivateSecurityRealm",
      signup: false,
      accounts: { admin: "päß'w\\rd " },
      strategy: "FullControlOnceLoggedInAuthorizationStrategy",
      anonymous: false,
      killSwitch: false,
      saves: 1,
      url: "http://jenkins-1.mesos.example.internal:8080/",
    });
  });

  test("report a stopped driver, unless the plugin registers on demand", () => {
    const machine = machineOf(withOldJenkins("1.0.0", {}));
    const check = `
def cloud = new org.jenkinsci.plugins.mesos.MesosCloud()
def look = { Health.registrationProblem(cloud, expected) }
Jenkins.instance.items.stopped = look()
cloud.onDemandRegistration = true
Jenkins.instance.items.onDemand = look()
cloud.onDemandRegistration = false
cloud.restartMesos()
Jenkins.instance.items.running = look()`;
    const files = { "/etc/jenkins/health.json": machine.file("/etc/jenkins/health.json").content };
    const { items } = runStartScripts({
      mesosVersion: "1.0.0",
      files,
      scripts: [machine.file("/etc/jenkins/health.groovy").content + check],
    });
    expect(items).toEqual({ stopped: "its driver has stopped", onDemand: "", running: "" });
  });

  test("keep the commands of agents, which contain their secrets, out of the log", () => {
    const messages = ["Launching TaskInfo: java -jar agent.jar -secret 123", "Received offers"];
    expect(start("1.0.0", {}, { messages })).toMatchObject({ logged: ["Received offers"] });
  });

  test("secure an open Jenkins that has its own configuration", () => {
    expect(start("0.18.1", {}, { configuration: undefined })).toMatchObject({
      realm: "HudsonPrivateSecurityRealm",
      signup: false,
      strategy: "FullControlOnceLoggedInAuthorizationStrategy",
      anonymous: false,
    });
  });

  test("keep security settings and clouds of users", () => {
    const before = `
      controller.securityRealm = new hudson.security.LdapRealm()
      controller.authorizationStrategy = new hudson.security.MatrixStrategy()
      controller.clouds.data << new hudson.slaves.OtherCloud()`;
    const after = start("0.18.1", {}, { before, starts: 2 });
    expect(after).toMatchObject({ realm: "LdapRealm", strategy: "MatrixStrategy" });
    expect((after.clouds as Array<{ name: string }>).map(({ name }) => name)).toEqual(["other", "MesosCloud"]);
  });

  test("are preceded by a configuration that denies access", () => {
    expect(start("0.18.1", {}, { scripts: [] })).toMatchObject({
      realm: "HudsonPrivateSecurityRealm",
      signup: false,
      accounts: null,
      anonymous: false,
    });
  });

  test.each(["0.14.0", "0.18.1", "1.0.0"])("configure the cloud for plugin %s", (version) => {
    const later = version === "0.14.0" ? {} : { attributes: { rack: "r1", disk: "ssd" } };
    const templates = [{ label: "mesos", ...later }, TEMPLATE];
    const { clouds } = start(version, { agentTemplates: templates, onDemandRegistration: false }, { starts: 2 });
    const [docker, plain] = [{ dockerImage: "maven:3", networking: "BRIDGE" }, null];
    expect(clouds).toEqual([
      expect.objectContaining({
        name: "MesosCloud",
        nativeLibraryPath: "/usr/lib/libmesos.so",
        master: expect.stringMatching(/^zk:\/\/zookeeper-1.*\/mesos$/),
        frameworkName: "jenkins",
        role: "*",
        slavesUser: "jenkins",
        cloudID: "jenkins",
        credentialsId: null,
        checkpoint: true,
        onDemandRegistration: false,
        restarts: 1,
        jenkinsURL: "http://jenkins-1.mesos.example.internal:8080/",
        slaveInfos: [
          expect.objectContaining({
            labelString: "mesos",
            mode: "NORMAL",
            slaveCpus: 0.1,
            slaveMem: 512,
            executorCpus: 0.1,
            executorMem: 128,
            minExecutors: 1,
            maxExecutors: 1,
            idleTerminationMinutes: 3,
            remoteFSRoot: "jenkins",
            jvmArgs: "-Xms16m -Djava.net.preferIPv4Stack=true",
            jnlpArgs: "-noReconnect",
            containerInfo: plain,
            ...(version === "0.14.0" ? {} : { diskNeeded: 0, slaveAttributesString: '{"rack":"r1","disk":"ssd"}' }),
          }),
          expect.objectContaining({
            labelString: "docker",
            containerInfo: expect.objectContaining({
              ...docker,
              type: "DOCKER",
              volumes: [{ class: "Volume", containerPath: "/m2", hostPath: "/var/cache/m2", readOnly: true }],
            }),
            additionalURIs: [{ class: "URI", value: "file:///etc/docker.tar.gz", executable: false, extract: true }],
          }),
        ],
      }),
    ]);
  });

  test("create missing jobs once", () => {
    const job = { name: "a new-job.1", label: "mesos", command: "echo '<&>' \"$HOME\"\n\texit 0" };
    const other = { ...job, name: "other" };
    const machine = machineOf(withOldJenkins("0.18.1", { jobs: [job, other] }));
    const paths = ["a new-job.1", "other"].map((name) => `/etc/jenkins/jobs/${name}.xml`);
    const { items } = runStartScripts({
      mesosVersion: "0.18.1",
      files: Object.fromEntries(paths.map((path) => [path, machine.file(path).content])),
      scripts: [machine.file("/etc/jenkins/jobs.groovy").content],
      before: "controller.items['Other'] = 'existing'",
      starts: 2,
    });
    const { Other: kept, "a new-job.1": made, ...more } = items as Record<string, string>;
    expect([kept, more]).toEqual(["existing", {}]);
    const [{ name, children }] = readXml([made]);
    const [assignedNode, canRoam, builders] = children;
    expect([name, assignedNode.text, canRoam.text]).toEqual(["project", "mesos", "false"]);
    expect(builders.children).toEqual([
      expect.objectContaining({ name: "hudson.tasks.Shell", children: [expect.objectContaining({ text: job.command })] }),
    ]);
  });

  test("keep one credential for the masters, with the current secret", () => {
    const authentication = { principal: "o'jenkins", secret: Secret.fromParameter("/mesos/jenkins") };
    const { clouds, credentials, credentialsSaved } = start("0.18.1", { authentication }, { starts: 2 });
    expect(clouds).toEqual([expect.objectContaining({ credentialsId: "mesos-masters", restarts: 0 })]);
    expect(credentials).toEqual([
      expect.objectContaining({ id: "mesos-masters", scope: "SYSTEM", username: "o'jenkins", password: "s3cret" }),
    ]);
    expect(credentialsSaved).toBe(2);
  });
});
