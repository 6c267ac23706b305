import type { TerraformStack } from "cdktf";
import {
  ClusterSecurity,
  Connections,
  DefaultSetting,
  DockerEngine,
  JavaRuntime,
  JenkinsAgentTemplate,
  JenkinsMesos,
  JenkinsPackages,
  MesosAgentPool,
  MesosMasters,
  NativeJavaLibrary,
  NodeGroup,
  OperatingSystem,
  PackageRepository,
  Port,
  RepositoryKey,
  Secret,
  Size,
  SynthesizedCluster,
  ZooKeeperEnsemble,
} from "../../lib";
import { withMasters } from "../mesos/clusters";
import { newNetwork, newStack, Synthesized, warnings } from "../support/cluster";
import { ADMINISTRATOR, LEAST, machineOf, plugin, withJenkins, withOldJenkins } from "./jenkinses";

/** Allowed connections from and to Jenkins. */
const edgesOf = (cluster: SynthesizedCluster) =>
  cluster.edges.filter((edge) => edge.includes("Jenkins")).map((edge) => edge.split(":")[0]);

describe("a Jenkins", () => {
  test("runs the current release on a dedicated machine by default", () => {
    const cluster = withJenkins();
    const machine = machineOf(cluster);
    expect(cluster.jenkins.url).toBe("http://jenkins-1.mesos.example.internal:8080/");
    expect(machine.packages).toEqual(["curl", "fontconfig", "jenkins=2.580.2", "openjdk-21-jre-headless"]);
    expect(machine.services).toEqual({ jenkins: "started" });
    expect(machine.users).toEqual([]);
    expect(machine.volumes).toEqual([expect.stringMatching(/^\/var\/lib\/jenkins: 0755 jenkins:jenkins on /)]);
    expect(warnings(cluster.stack)).toEqual([]);
  });

  test("reads the administrator's password only from its secret", () => {
    const machine = machineOf(
      withJenkins({ administrator: { user: "root-2", password: Secret.fromParameter("/jenkins/admin") } }),
    );
    const secrets = JSON.parse(machine.file("/etc/mesos-constructs/secrets.json").content);
    expect(secrets).toEqual([
      { path: "/etc/jenkins/administrator-password", mode: "0400", owner: "jenkins", content: [{ secret: "/jenkins/admin" }] },
    ]);
    expect(machine.file("/etc/jenkins/security.groovy").content).toContain(
      "createAccount('root-2', new File('/etc/jenkins/administrator-password')",
    );
  });

  test("runs on existing nodes", () => {
    const { stack, network, masters } = withMasters();
    const nodes = new NodeGroup(stack, "Build", { network, size: 1 });
    const jenkins = new JenkinsMesos(stack, "Jenkins", { masters, nodes, ...LEAST, httpPort: 8081 });
    expect(jenkins.nodes).toBe(nodes);
    expect(jenkins.url).toBe("http://build-1.mesos.example.internal:8081/");
    expect(SynthesizedCluster.fromStack(stack).machine("build-1").services.jenkins).toBe("started");
  });

  test("connects to the masters without libprocess if it has plugin 2.0", () => {
    const cluster = withJenkins({ operatorCidrs: ["10.1.0.0/16"] });
    expect(edgesOf(SynthesizedCluster.fromStack(cluster.stack))).toEqual([
      "10.1.0.0/16 -> Jenkins 8080/tcp",
      "Jenkins -> 0.0.0.0/0 80/tcp",
      "Jenkins -> 0.0.0.0/0 443/tcp",
      "Jenkins -> Masters 5050/tcp",
      "Jenkins -> ZooKeeper 2181/tcp",
    ]);
  });

  test("lets masters and agents connect to libprocess of an old plugin", () => {
    const { stack, masters, os, packages } = withOldJenkins("0.14.0", { libprocessPort: 9095 });
    new MesosAgentPool(stack, "Agents", { masters, packages, ...os });
    const edges = edgesOf(SynthesizedCluster.fromStack(stack)).filter((edge) => !edge.includes("0.0.0.0"));
    expect(edges).toEqual([
      "Agents -> Jenkins 8080/tcp",
      "Agents -> Jenkins 9095/tcp",
      "Agents -> Jenkins 50000/tcp",
      "Jenkins -> Masters 5050/tcp",
      "Jenkins -> ZooKeeper 2181/tcp",
      "Masters -> Jenkins 9095/tcp",
    ]);
  });

  test("installs Mesos' library for an old plugin, and masks the daemons", () => {
    const machine = machineOf(withOldJenkins("0.14.0"));
    expect(machine.packages).toEqual(
      expect.arrayContaining(["jenkins=2.32.1", "mesos=1.1.0-*", "openjdk-8-jre-headless", "fontconfig"]),
    );
    expect(machine.services).toEqual({
      jenkins: "started",
      "mesos-master": "masked",
      "mesos-slave": "masked",
      zookeeper: "masked",
    });
  });

  test("uses nativeJavaLibrary if the masters have clusterd's packages", () => {
    const plugins = [
      plugin("mesos", "1.0.0"),
      plugin("credentials", "2.1.18"),
      plugin("metrics", "4.0.2.6"),
      plugin("bouncycastle-api", "2.26"),
      plugin("instance-identity", "3.1"),
    ];
    const nativeJavaLibrary = NativeJavaLibrary.file("/opt/mesos/libmesos.so");
    const machine = machineOf(withJenkins({ plugins, nativeJavaLibrary }));
    expect(machine.file("/etc/jenkins/mesos-cloud.xml").content).toContain(
      "<nativeLibraryPath>/opt/mesos/libmesos.so</nativeLibraryPath>",
    );
    const dropIn = machine.file("/etc/systemd/system/jenkins.service.d/mesos-constructs.conf").content;
    expect(dropIn).toContain('Environment="MESOS_NATIVE_JAVA_LIBRARY=/opt/mesos/libmesos.so"\n');
    expect(dropIn).toContain('Environment="LIBPROCESS_PORT=9092"\n');
    expect(dropIn).not.toContain("CASC");
  });

  test("supports a mirror, and a different key of the vendor", () => {
    const key = RepositoryKey.fromUrl("https://mirror.example.com/key.asc");
    const repository = PackageRepository.apt({ uri: "https://mirror.example.com/jenkins", suite: "old/", key });
    const mirror = machineOf(withJenkins({ packages: JenkinsPackages.stable({ version: "2.555.3", repository }) }));
    expect(mirror.packages).toContain("jenkins=2.555.3");
    expect(mirror.file("/etc/apt/sources.list.d/mirror-example-com-jenkins-old.list").content).toContain(
      " https://mirror.example.com/jenkins old/\n",
    );
    const vendor = machineOf(withJenkins({ packages: JenkinsPackages.stable({ key }) }));
    expect(vendor.file("/etc/apt/sources.list.d/pkg-jenkins-io-debian-stable-binary.list").content).toMatch(
      /^deb \[signed-by=\S+\] https:\/\/pkg\.jenkins\.io\/debian-stable binary\/$/m,
    );
    expect(vendor.text).toContain("download-file https://mirror.example.com/key.asc ");
  });

  test("can be imported by its URL", () => {
    const stack = newStack();
    const jenkins = JenkinsMesos.fromJenkinsMesosAttributes(stack, "Corp", {
      url: "https://ci.example.com/",
      securityGroupId: "sg-1",
    });
    expect(jenkins.url).toBe("https://ci.example.com/");
    expect(jenkins.connections.securityGroupId).toBe("sg-1");
  });
});

describe("machines of agents", () => {
  const DOCKER = { agentTemplates: [{ label: "docker", dockerImage: "maven:3" }] };

  test.each(["before", "after"])("get the agents' user and Java if the pool is defined %s Jenkins", (order) => {
    const { stack, masters } = withMasters();
    const pool = () => new MesosAgentPool(stack, "Agents", { masters });
    const jenkins = () => new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST });
    (order === "before" ? [pool, jenkins] : [jenkins, pool]).forEach((make) => make());
    const cluster = SynthesizedCluster.fromStack(stack);
    const machine = cluster.machine("agents-####");
    expect(machine.users).toEqual(["jenkins: home /var/lib/jenkins, shell /usr/sbin/nologin"]);
    expect(machine.directories).toContain("/var/lib/jenkins: 0755 jenkins:jenkins");
    expect(machine.packages).toContain("openjdk-21-jre-headless");
    expect(machine.file("/usr/local/bin/java").content).toMatch(
      /^exec \/usr\/lib\/jvm\/java-21-openjdk-amd64\/bin\/java -Djdk.lang.Process.launchMechanism=FORK "\$@"$/m,
    );
    expect(edgesOf(cluster)).toEqual(expect.arrayContaining(["Agents -> Jenkins 50000/tcp", "Agents -> Jenkins 8080/tcp"]));
  });

  test("get no Java if all agents run in Docker, and the user in agentUser", () => {
    const { stack, masters } = withJenkins({ ...DOCKER, agentUser: "builder" });
    new MesosAgentPool(stack, "Agents", { masters, docker: DockerEngine.distribution() });
    const machine = SynthesizedCluster.fromStack(stack).machine("agents-####");
    expect(machine.users).toEqual(["builder: home /var/lib/builder, shell /usr/sbin/nologin"]);
    expect(machine.text).not.toMatch(/openjdk|\/usr\/local\/bin\/java/);
  });

  test("get no user if agents run as root", () => {
    const { stack, masters } = withJenkins({ agentUser: "root" });
    new MesosAgentPool(stack, "Agents", { masters });
    expect(SynthesizedCluster.fromStack(stack).machine("agents-####").users).toEqual([]);
  });

  test("get a supported Java from their operating system", () => {
    const { stack, masters } = withJenkins({ packages: JenkinsPackages.stable({ version: "2.504.3" }), plugins: OLDER_PLUGINS });
    new MesosAgentPool(stack, "Agents", {
      masters,
      operatingSystem: OperatingSystem.DEBIAN_12,
      ignoreDefaults: [DefaultSetting.ACCESS],
    });
    const cluster = SynthesizedCluster.fromStack(stack);
    expect(cluster.machine("jenkins-1").packages).toContain("openjdk-21-jre-headless");
    expect(cluster.machine("agents-####").packages).toContain("openjdk-17-jre-headless");
  });

  test("are limited to the pools in `pools`", () => {
    const { stack, masters } = withMasters();
    const [one] = ["One", "Two"].map((id) => new MesosAgentPool(stack, id, { masters }));
    new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, pools: [one] });
    const cluster = SynthesizedCluster.fromStack(stack);
    expect(cluster.machine("one-####").users).toHaveLength(1);
    expect(cluster.machine("two-####").users).toEqual([]);
    expect(edgesOf(cluster).filter((edge) => edge.startsWith("Two"))).toEqual([]);
  });

  test("can connect to Jenkins if their pool is imported", () => {
    const { stack, masters } = withJenkins(DOCKER);
    MesosAgentPool.fromMesosAgentPoolAttributes(stack, "Corp", { masters, securityGroupId: "sg-agents" });
    expect(edgesOf(SynthesizedCluster.fromStack(stack))).toEqual(
      expect.arrayContaining(["sg-agents -> Jenkins 50000/tcp", "sg-agents -> Jenkins 8080/tcp"]),
    );
  });

  test("can include Jenkins' machine", () => {
    const { stack, network, masters } = withMasters();
    const nodes = new NodeGroup(stack, "Build", { network, size: 1 });
    new MesosAgentPool(stack, "Agents", { masters, nodes });
    new JenkinsMesos(stack, "Jenkins", { masters, nodes, ...LEAST });
    expect(SynthesizedCluster.fromStack(stack).machine("build-1").services).toMatchObject({
      jenkins: "started",
      "mesos-agent": "started",
    });
  });
});

const OLDER_PLUGINS = ["mesos@2.0", "metrics@4.2.21", "configuration-as-code@1967"].map((text) => {
  const [name, version] = text.split("@");
  return plugin(name, version);
});

describe("warns", () => {
  test.each(["2.579", "2.580", "2.581", "2.600.1"])("about Jenkins %s, which can lack a library of the plugin", (version) => {
    expect(warnings(withJenkins({ packages: JenkinsPackages.stable({ version }) }).stack)).toEqual([
      expect.stringMatching(`^test/Jenkins: Jenkins ${version} can lack a library .*Commons Lang 2`),
    ]);
  });

  test.each(["2.578", "2.580.1"])("not about Jenkins %s, which has that library", (version) => {
    expect(warnings(withJenkins({ packages: JenkinsPackages.stable({ version }) }).stack)).toEqual([]);
  });
});

describe("rejects", () => {
  test.each([
    [
      "an unsupported Java",
      { java: JavaRuntime.distribution(17) },
      /\[test\/Jenkins\] java must be a version that Jenkins 2\.580\.2 supports, got 17; use Java 21 or 25/,
    ],
    [
      "an operating system without a supported Java",
      { operatingSystem: OperatingSystem.DEBIAN_12 },
      /\[test\/Jenkins\] Jenkins 2\.580\.2 requires Java 21 or 25.*got "Debian 12"; set java to JavaRuntime\.archive\(\)/,
    ],
    [
      "old plugins without Mesos' library",
      {
        plugins: [
          plugin("mesos", "0.18.1"),
          plugin("credentials", "1"),
          plugin("metrics", "1"),
          plugin("bouncycastle-api", "2.26"),
          plugin("instance-identity", "3.1"),
        ],
      },
      /\[test\/Jenkins\] the library of clusterd's packages.*NativeJavaLibrary/,
    ],
    ["a privileged port of the web UI", { httpPort: 80 }, /\[test\/Jenkins\] httpPort must be from 1024 to 65535.*got 80/],
    ["a privileged port for agents", { slaveAgentPort: 500 }, /slaveAgentPort must be from 1024 to 65535/],
    [
      "the same port twice",
      { httpPort: 50_000 },
      /the same port of one machine: Jenkins and Jenkins' inbound agents, got 50000; .*50001/,
    ],
    ["a heap that exceeds the machine's memory", { heapSize: Size.gibibytes(4) }, /the heaps of one machine must fit/],
  ])("%s", (_, props, message) => {
    expect(() => withJenkins(props)).toThrow(message);
  });

  test("an unsupported Java for agents", () => {
    const { stack, masters } = withJenkins({ agentJava: JavaRuntime.distribution(8) });
    expect(() => new MesosAgentPool(stack, "Agents", { masters })).toThrow(/\[test\/Jenkins\] agentJava must be .*got 8/);
  });

  test("several machines", () => {
    const { stack, network, masters } = withMasters();
    const nodes = new NodeGroup(stack, "Build", { network, size: 2 });
    expect(() => new JenkinsMesos(stack, "Jenkins", { masters, nodes, ...LEAST })).toThrow(
      "[test/Jenkins] nodes must have exactly one machine, because Jenkins has one controller, got 2; use a NodeGroup with size: 1",
    );
  });

  test("options of machines in addition to nodes", () => {
    const { stack, network, masters } = withMasters();
    const nodes = new NodeGroup(stack, "Build", { network, size: 1 });
    const jenkins = () => new JenkinsMesos(stack, "Jenkins", { masters, nodes, ...LEAST, instanceType: "m6i.large" });
    expect(jenkins).toThrow(/\[test\/Jenkins\] machine options have no effect together with `nodes`.*instanceType/);
  });

  test("two frameworks with the same name", () => {
    const { stack, masters } = withJenkins();
    expect(() => new JenkinsMesos(stack, "Second", { masters, ...LEAST })).toThrow(
      /\[test\/Second\] frameworkName must be unique, and test\/Jenkins has the same name, got "jenkins"/,
    );
  });

  test("a port that another component on the machine uses", () => {
    const { stack, network } = withMasters();
    const nodes = new NodeGroup(stack, "All", { network, size: 1 });
    const zooKeeper = new ZooKeeperEnsemble(stack, "OwnZooKeeper", { nodes });
    const masters = new MesosMasters(stack, "Own", { nodes, zooKeeper, port: 8080, security: ClusterSecurity.open() });
    expect(() => new JenkinsMesos(stack, "Jenkins", { masters, nodes, ...LEAST })).toThrow(
      /two components use the same port of one machine: Mesos master and Jenkins, got 8080; .*for example 8081/,
    );
  });

  test("a different network than the masters'", () => {
    const { stack, masters } = withMasters();
    const network = newNetwork(stack, { domainName: "other.example.internal" }, "Other");
    expect(() => new JenkinsMesos(stack, "Jenkins", { masters, network, ...LEAST })).toThrow(/\[test\/Jenkins\].*VPC/);
  });

  test("templates with a Docker image if no pool has the containerizer", () => {
    const { stack, masters } = withJenkins({ agentTemplates: [{ label: "mesos" }, { label: "docker", dockerImage: "maven:3" }] });
    new MesosAgentPool(stack, "Agents", { masters });
    expect(() => Synthesized.of(stack)).toThrow(
      /\[test\/Jenkins\] the template docker has a dockerImage, but no pool .*, got "test\/Agents"/,
    );
    new MesosAgentPool(stack, "DockerAgents", { masters, docker: DockerEngine.distribution() });
    expect(() => Synthesized.of(stack)).not.toThrow();
  });

  test("a template with a Docker image if only other pools have the containerizer", () => {
    const { stack, masters } = withJenkins({
      agentTemplates: [{ label: "docker", dockerImage: "maven:3", attributes: { kind: "plain" } }],
    });
    new MesosAgentPool(stack, "Plain", { masters, attributes: { kind: "plain" } });
    new MesosAgentPool(stack, "Dock", { masters, attributes: { kind: "docker" }, docker: DockerEngine.distribution() });
    expect(() => Synthesized.of(stack)).toThrow(/the template docker has a dockerImage, but no pool .*, got "test\/Plain"; /);
  });

  test("a plain-text password", () => {
    const administrator = { ...ADMINISTRATOR, password: "hunter2" as unknown as Secret };
    expect(() => withJenkins({ administrator })).toThrow(
      /\[test\/Jenkins\] administrator\.password must be a reference to a secret/,
    );
  });
});

describe("warns about pools", () => {
  const agents = (template: Partial<JenkinsAgentTemplate>) => {
    const made = withMasters();
    const { stack, masters } = made;
    const plain = new MesosAgentPool(stack, "Plain", { masters, attributes: { kind: "plain" } });
    const jenkins = (props: object = {}) =>
      new JenkinsMesos(stack, "Jenkins", { masters, ...LEAST, agentTemplates: [{ label: "x", ...template }], ...props });
    const dock = () =>
      new MesosAgentPool(stack, "Dock", { masters, attributes: { kind: "docker" }, docker: DockerEngine.distribution() });
    return { ...made, plain, jenkins, dock };
  };
  const warned = (stack: TerraformStack) => warnings(stack).filter((text) => text.includes("can start on"));

  test("without Docker that match a template with a Docker image", () => {
    const { stack, masters, jenkins, dock } = agents({ dockerImage: "maven:3" });
    dock();
    jenkins();
    new MesosAgentPool(stack, "Later", { masters });
    expect(warned(stack)).toEqual(
      ["Plain", "Later"].map((pool) =>
        expect.stringContaining(
          `agents of the template x can start on test/${pool} and fail, because it has no Docker containerizer`,
        ),
      ),
    );
  });

  test("that are not in `pools`", () => {
    const { stack, plain, jenkins, dock } = agents({});
    dock();
    jenkins({ pools: [plain] });
    expect(warned(stack)).toEqual([expect.stringContaining("can start on test/Dock and fail, because it is not in `pools`")]);
  });

  test("only if they match the template's attributes", () => {
    const { stack, jenkins, dock } = agents({ dockerImage: "maven:3", attributes: { kind: "docker" } });
    jenkins({ pools: [dock()] });
    expect(warned(stack)).toEqual([]);
    expect(() => Synthesized.of(stack)).not.toThrow();
  });
});

test("lets you allow other connections", () => {
  const { stack, jenkins } = withJenkins();
  const proxy = Connections.fromSecurityGroupId(stack, "Proxy", "sg-proxy");
  jenkins.connections.allowFrom({ connections: proxy }, Port.tcp(8080), "proxy to Jenkins");
  expect(edgesOf(SynthesizedCluster.fromStack(stack))).toContain("sg-proxy -> Jenkins 8080/tcp");
});
