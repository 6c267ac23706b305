import {
  Duration,
  JenkinsAgentMode,
  JenkinsAgentNetworking,
  JenkinsAgentTemplate,
  JenkinsMesosProps,
  JenkinsPlugins,
  Secret,
  Size,
} from "../../lib";
import { plugin, SHA256 } from "./jenkinses";
import { model, pluginsFor } from "./models";

test("sets these defaults", () => {
  const { plugins, cloud, heapSize, administrator, ...rest } = model();
  expect(rest).toEqual({
    args: [],
    process: { limits: {} },
    version: "2.580.2",
    httpPort: 8080,
    ownJavaOpts: expect.any(Array),
    slaveAgentPort: 50_000,
    jobs: [],
    url: "http://zk-1.mesos.example.internal:8080/",
    endpoint: "http://zk-1.mesos.example.internal:8080/",
    javaOpts: [
      "-Djava.awt.headless=true",
      "-Djenkins.install.runSetupWizard=false",
      "-Djenkins.model.Jenkins.slaveAgentPort=50000",
      "-Djenkins.model.Jenkins.slaveAgentPortEnforce=true",
      "-Dusi.jenkins.connection-retries=2147483647",
      "-Xms1g",
      "-Xmx1g",
    ],
    libprocessPort: 9092,
    authentication: undefined,
  });
  expect(administrator.user).toBe("admin");
  expect(heapSize.toMebibytes()).toBe(1024);
  expect(cloud).toMatchObject({ frameworkName: "jenkins", role: "*", agentUser: "jenkins", onDemandRegistration: true });
  expect(cloud.plugin).toEqual({ version: "2.0", isHttp: true });
  expect(plugins).toHaveLength(JenkinsPlugins.MESOS_2_0.length);
});

test("the default plugins are unique, complete, and have checksums", () => {
  const names = JenkinsPlugins.MESOS_2_0.map(({ name }) => name);
  expect(new Set(names).size).toBe(names.length);
  expect([...names].sort()).toEqual(names);
  for (const { version, sha256 } of JenkinsPlugins.MESOS_2_0) {
    expect(version).toMatch(/^\d/);
    expect(sha256).toMatch(/^[0-9a-f]{64}$/);
  }
  // Dependencies that these versions of configuration-as-code and metrics declare.
  const direct = [
    "caffeine-api",
    "commons-lang3-api",
    "commons-text-api",
    "json-api",
    "prism-api",
    "snakeyaml-api",
    "jackson2-api",
  ];
  expect(names).toEqual(expect.arrayContaining(direct));
});

test("downloads plugins from the update center or from their URL", () => {
  const plugins = [
    ...pluginsFor("2.0"),
    { ...plugin("git", "5.2"), sha256: SHA256.toUpperCase(), url: "http://mirror.example/git.hpi" },
  ];
  expect(model({ plugins }).plugins).toEqual([
    ...pluginsFor("2.0").map((each) => ({
      ...each,
      url: `https://updates.jenkins.io/download/plugins/${each.name}/${each.version}/${each.name}.hpi`,
    })),
    { name: "git", version: "5.2", url: "http://mirror.example/git.hpi", sha256: SHA256 },
  ]);
});

const TEMPLATE: JenkinsAgentTemplate = {
  label: "docker",
  attributes: { rack: "r1", "disk.type": "ssd" },
  cpus: 1.5,
  mem: Size.gibibytes(2),
  disk: Size.gibibytes(1),
  minExecutors: 2,
  maxExecutors: 4,
  idleTermination: Duration.hours(1),
  mode: JenkinsAgentMode.EXCLUSIVE,
  dockerImage: "registry.example.com:5000/team/maven:3-jdk@sha256",
  networking: JenkinsAgentNetworking.HOST,
  volumes: [{ containerPath: "/m2", hostPath: "/var/cache/m2" }],
  forcePullImage: true,
  privileged: true,
  jnlpArgs: ["-noReconnect", "-workDir=x"],
  additionalUris: [{ value: "/etc/docker.tar.gz" }],
};

test("applies all properties of a template", () => {
  const settings = { executorCpus: 0.5, executorMem: Size.mebibytes(64), jvmArgs: ["-Xms32m", "-XX:+UseG1GC"] };
  const { cloud } = model({ agentTemplates: [{ ...TEMPLATE, ...settings }], plugins: pluginsFor("1.0.0") });
  expect(cloud.templates).toEqual([
    {
      ...TEMPLATE,
      ...settings,
      mem: 2048,
      disk: 1024,
      executorMem: 64,
      idleTermination: 60,
      volumes: [{ containerPath: "/m2", hostPath: "/var/cache/m2", readOnly: false }],
      additionalUris: [{ value: "/etc/docker.tar.gz", executable: false, extract: false }],
    },
  ]);
});

const at = (template: Partial<JenkinsAgentTemplate>) => ({ agentTemplates: [{ label: "mesos", ...template }] });

const GOOD: Array<Partial<JenkinsMesosProps>> = [
  at({ label: "a" }),
  at({ label: "Linux-8" }),
  at({ label: "a".repeat(63) }),
  at({ label: "twelve-chars", dockerImage: "maven" }),
  at({ label: "thirteen-char", dockerImage: "maven", networking: JenkinsAgentNetworking.HOST }),
  at({ cpus: 0.01 }),
  at({ idleTermination: Duration.minutes(0) }),
  { administrator: { user: "_a-1", password: Secret.fromParameter("/x") } },
  { role: "ci.builds-1" },
  { httpPort: 1024 },
  { plugins: pluginsFor("0.18.1"), onDemandRegistration: false, libprocessPort: 9999 },
];

test.each(GOOD)("accepts %j", (settings) => {
  expect(() => model(settings)).not.toThrow();
});

const JOB = { name: "hello", label: "mesos", command: "true" };
const withPlugin = (name: string, version: string) => ({ plugins: [...pluginsFor("2.0"), plugin(name, version)] });

const BAD: Array<[Partial<JenkinsMesosProps>, string]> = [
  [{ agentTemplates: [] }, "agentTemplates must not be empty"],
  ...["", "-a", "a-", "a.b", "a_b", "ä", "two words", "a".repeat(64)].map((label): [Partial<JenkinsMesosProps>, string] => [
    at({ label }),
    `agentTemplates[0].label must be a DNS label: at most 63 letters, digits, and inner hyphens, got "${label}"`,
  ]),
  [
    at({ label: "thirteen-char", dockerImage: "maven" }),
    'longer than 63 characters, got "thirteen-char"; use at most 12 characters',
  ],
  [{ agentTemplates: [{ label: "a" }, { label: "b" }, { label: "a" }] }, 'labels of agentTemplates must be unique, got "a"'],
  [at({ cpus: 0 }), "agentTemplates[0].cpus must be a number from 0.01 to 1024, got 0"],
  [at({ cpus: NaN }), "got NaN"],
  [at({ mem: Size.bytes(1000) }), "agentTemplates[0].mem must be a Size of whole MiB, at least 1, got 1000B"],
  [at({ disk: Size.bytes(1) }), "agentTemplates[0].disk must be a Size"],
  [at({ minExecutors: 0 }), "agentTemplates[0].minExecutors must be a whole number of at least 1, got 0"],
  [at({ minExecutors: 3, maxExecutors: 2 }), "agentTemplates[0].maxExecutors must be a whole number of at least 3, got 2"],
  [
    at({ idleTermination: Duration.seconds(90) }),
    "agentTemplates[0].idleTermination must be a Duration of whole minutes, got 90secs",
  ],
  [
    at({ attributes: { rack: "a,b" } }),
    'agentTemplates[0].attributes.rack must be text of letters, digits, and . _ - /, got "a,b"',
  ],
  [at({ attributes: { "a:b": "c" } }), 'agentTemplates[0].attributes must be text of letters, digits, and . _ - /, got "a:b"'],
  [at({ dockerImage: "-v" }), 'agentTemplates[0].dockerImage must be the name of a Docker image, got "-v"'],
  [at({ dockerImage: "$(reboot)" }), "agentTemplates[0].dockerImage must be"],
  [at({ privileged: true }), "agentTemplates[0].privileged requires dockerImage; set dockerImage too"],
  [at({ volumes: [] }), "agentTemplates[0].volumes requires dockerImage"],
  [
    at({ dockerImage: "maven", volumes: [{ containerPath: "m2", hostPath: "/m2" }] }),
    'agentTemplates[0].volumes[0].containerPath must be an absolute path without spaces, quotes, and $, got "m2"',
  ],
  [
    at({ jnlpArgs: ["-a b"] }),
    'agentTemplates[0].jnlpArgs[0] must be text that starts with - and has no spaces or quotes, got "-a b"',
  ],
  [at({ jnlpArgs: ["-a;reboot"] }), "agentTemplates[0].jnlpArgs[0] must be"],
  [at({ additionalUris: [{ value: "docker.tar.gz" }] }), "agentTemplates[0].additionalUris[0] must be a URL or an absolute path"],
  [
    at({ executorCpus: 1 }),
    'agentTemplates[0].executorCpus requires the mesos plugin <2.0.0, got "2.0"; remove it, or use a supported version',
  ],
  [at({ executorMem: Size.gibibytes(1) }), "agentTemplates[0].executorMem requires the mesos plugin <2.0.0"],
  [at({ jvmArgs: ["-Xms1m"] }), "agentTemplates[0].jvmArgs requires the mesos plugin <2.0.0"],
  [
    { ...at({ attributes: { a: "b" } }), plugins: pluginsFor("0.15.1") },
    'agentTemplates[0].attributes requires the mesos plugin >=0.16.0, got "0.15.1"',
  ],
  [{ ...at({ jvmArgs: ["-Xmx1g"] }), plugins: pluginsFor("1.0.0") }, "must be text that starts with - but not with -Xmx"],
  [{ ...at({ jvmArgs: ["-XX:+UseConcMarkSweepGC"] }), plugins: pluginsFor("1.0.0") }, "a garbage collector that Java 14 removed"],
  [
    { jobs: [{ ...JOB, name: "a/b" }] },
    'jobs[0].name must be letters, digits, inner spaces, and . _ -, starting with a letter or digit, got "a/b"',
  ],
  [{ jobs: [{ ...JOB, name: ".." }] }, 'got ".."'],
  [{ jobs: [{ ...JOB, name: "a " }] }, 'got "a "'],
  [{ jobs: [JOB, { ...JOB, name: "HELLO" }] }, 'lower-case names of jobs must be unique, got "hello"'],
  [
    { jobs: [{ ...JOB, label: "docker" }] },
    'jobs[0].label must be the label of an agent template, or the job would never start, got "docker"',
  ],
  [{ jobs: [{ ...JOB, command: " " }] }, "jobs[0].command must be a shell command without control characters"],
  [{ jobs: [{ ...JOB, command: "a\u0007" }] }, "jobs[0].command must be"],
  [{ plugins: [] }, "plugins must contain a supported version of the mesos plugin; use"],
  [{ plugins: pluginsFor("0.13.1") }, 'got "0.13.1"; use a version from 0.14.0 to 0.18.1, 1.0.0, or 2.0'],
  [{ plugins: pluginsFor("2.1") }, 'got "2.1"'],
  [
    { plugins: [plugin("mesos", "2.0")] },
    "the mesos plugin 2.0 requires plugins that are missing from `plugins`: configuration-as-code, metrics",
  ],
  [{ plugins: [plugin("mesos", "0.17")] }, "credentials, metrics, bouncycastle-api, instance-identity; add them"],
  [{ plugins: [plugin("mesos", "0.16")] }, ": credentials, bouncycastle-api, instance-identity; add them"],
  [
    { plugins: pluginsFor("0.15.0") },
    "the mesos plugin 0.15.0 does not support Jenkins 2.580.2; use plugin 0.15.1 or later, or a Jenkins version before 2.102",
  ],
  [withPlugin("metrics", "1"), 'names of plugins must be unique, got "metrics"'],
  [withPlugin("a/b", "1"), 'plugins[6].name must be the short name of a plugin, as on plugins.jenkins.io, got "a/b"'],
  [withPlugin("git", "1/2"), 'plugins[6].version must be the version of a plugin, as on plugins.jenkins.io, got "1/2"'],
  [{ plugins: [...pluginsFor("2.0"), { ...plugin("git", "1"), sha256: "abc" }] }, "the SHA-256 of the plugin git must be"],
  [{ plugins: [...pluginsFor("2.0"), { ...plugin("git", "1"), url: "git.hpi" }] }, "the URL of the plugin git must be"],
  [{ libprocessPort: 9092 }, "libprocessPort requires the mesos plugin <2.0.0"],
  [{ onDemandRegistration: true }, "onDemandRegistration requires the mesos plugin <2.0.0"],
  [{ administrator: { user: "a'b", password: Secret.fromParameter("/x") } }, "administrator.user must be a user name"],
  [{ agentUser: "Jenkins" }, 'agentUser must be a user name of at most 32 lower-case letters, digits, and _ -, got "Jenkins"'],
  [{ role: "a/b" }, 'role must be * or a role of letters, digits, and . _ -, got "a/b"'],
  [{ role: ".." }, 'got ".."'],
  [{ role: "-a" }, 'got "-a"'],
  [{ frameworkName: "two words" }, "frameworkName must be"],
  [{ httpPort: 70_000 }, "httpPort must be"],
  [{ javaOpts: ["-Xmx2g"] }, 'got "-Xmx2g"'],
  [{ javaOpts: ["-Da=$(id)"] }, 'got "-Da=$(id)"'],
];

test.each(BAD)("rejects %j", (settings, message) => {
  expect(() => model(settings)).toThrow("[Stack/Jenkins] ");
  expect(() => model(settings)).toThrow(message);
});

test("rejects plugin 2.0 for an old Jenkins", () => {
  expect(() => model({ plugins: pluginsFor("2.0") }, "2.32.1", 8)).toThrow(
    "[Stack/Jenkins] the mesos plugin 2.0 does not support Jenkins 2.32.1; use Jenkins 2.164 or later, or plugin 0.14.0 to 1.0.0",
  );
});

test("requires plugins for an old Jenkins", () => {
  expect(() => model({}, "2.541.3")).toThrow(
    '[Stack/Jenkins] the default plugins require Jenkins 2.555.3 or later, got "2.541.3"; set `pluginNames`',
  );
  expect(() => model({}, "2.555.3")).not.toThrow();
});

test("accepts the removed garbage collector for agents with Java 8 or a Docker image", () => {
  const jvmArgs = ["-XX:+UseConcMarkSweepGC"];
  const plugins = pluginsFor("0.14.0");
  expect(model({ ...at({ jvmArgs }), plugins }, "2.32.1", 8).cloud.templates[0].jvmArgs).toEqual(jvmArgs);
  expect(() => model({ ...at({ jvmArgs, dockerImage: "java:8" }), plugins: pluginsFor("1.0.0") })).not.toThrow();
});

test("rejects attributes that Mesos offers as numbers", () => {
  for (const rack of ["1", "-2.5", "22.04", "1e3", "0x1f"]) {
    expect(() => model(at({ attributes: { rack } }))).toThrow("agentTemplates[0].attributes.rack must not be a number");
  }
  expect(() => model(at({ attributes: { rack: "1a", version: "1.2.3" } }))).not.toThrow();
});
