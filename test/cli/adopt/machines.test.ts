import { readdirSync, statSync, utimesSync } from "fs";
import { join } from "path";
import { surveyOf } from "../../../lib/cli/adopt/reading/assemble";
import { MachineReport } from "../../../lib/cli/adopt/reading/machine-report";
import { Daemon, DaemonKind, Survey } from "../../../lib/cli/adopt/survey";
import { MadeUpMachine, reportsOf } from "../../support/adopt/made-up-machine";
import { MadeUpServers } from "../../support/adopt/made-up-servers";
import { newCertificate } from "../../support/certificate";
import { PYTHONS } from "../../support/pythons";
import { temporaryFolder } from "../../support/tools";

const folder = temporaryFolder();
const servers = new MadeUpServers();
const machines: MadeUpMachine[] = [];
const machine = (name: string) =>
  machines[machines.push(new MadeUpMachine(join(folder, name), `10.0.0.${machines.length + 1}`)) - 1];

/** Every password has this word. */
const SECRET = "sesame";
const ACLS = JSON.stringify({
  get_quotas: [
    { principals: { values: ["operator"] }, roles: { type: "ANY" } },
    { principals: { type: "ANY" }, roles: { type: "NONE" } },
  ],
  view_frameworks: [{ principals: { type: "NONE" }, users: { values: ["hidden"] } }],
});
const VOLUME = { name: "disk", reservations: [{ type: "DYNAMIC", role: "db" }], disk: { persistence: { id: "a" } } };
const AGENT = {
  ...{ id: "S1", hostname: "agent", pid: "slave(1)@10.0.0.2:5051", active: true },
  reserved_resources_full: { db: [VOLUME, { name: "cpus", reservations: [{ type: "STATIC", role: "db" }] }] },
};
const FRAMEWORKS = [
  { id: "F1", name: "services", hostname: "master", pid: "scheduler@10.0.0.1:4000", active: true, role: "*" },
  { id: "F2", name: "spark", hostname: "laptop", pid: "scheduler@10.9.9.9:4000", active: true, role: "*" },
];
const dpkgStatus = (packages: Record<string, string>) =>
  Object.entries(packages)
    .map(([name, version]) => `Package: ${name}\nStatus: install ok installed\nVersion: ${version}\n`)
    .join("\n");

/** The book's master, with TLS, logins, ZooKeeper, and Marathon. */
async function addMaster(): Promise<string> {
  const zkPort = await servers.zookeeper(
    { srvr: "Zookeeper version: 3.4.8-1--1, built\nMode: leader\n", conf: "tickTime=2000\nmaxClientCnxns=60\nserverId=1\n" },
    {
      "/mesos/json.info_01": '{"hostname": "other-master", "pid": "master@10.0.0.9:5050"}',
      "/mesos/log_replicas/1": "",
      "/apps/leader-curator/a": "master:8080",
      "/apps/leader-curator/b": "standby:8080",
    },
  );
  const zk = `zk://mesos:${SECRET}@127.0.0.1:${zkPort}`;
  const tls = newCertificate(["master"]);
  const quota = { configs: [{ role: "db", limits: { cpus: { value: 4 }, gpus: {} } }] };
  const port = await servers.api(
    {
      "/version": { version: "1.9.0" },
      "/flags": { flags: { zk: `${zk}/mesos`, authenticate_slaves: "true", registry: "replicated_log" } },
      GET_HEALTH: {},
      "/slaves": { slaves: [AGENT] },
      "/frameworks": { frameworks: FRAMEWORKS },
      "/weights": [
        { role: "db", weight: 2 },
        { role: "plain", weight: 1 },
      ],
      GET_QUOTA: (user: string) => ({ get_quota: { status: user === "operator" ? quota : {} } }),
      "/maintenance/schedule": {},
    },
    { logins: [`agent:${SECRET}-a`, `operator:${SECRET}-ü`], tls },
  );
  const marathonPort = await servers.api(
    {
      "/v2/info": { frameworkId: "F1", marathon_config: { master: `${zk}/mesos` } },
      "/v2/deployments": [{ affectedApps: ["/web/a"] }],
      "/v2/apps": { apps: [{ id: "/web/a", user: null, tasksRunning: 1, env: { DB_PASSWORD: SECRET, NAME: "ü" } }] },
      "/v2/groups": { id: "/", groups: [{ id: "/web", apps: [], groups: [{ id: "/web/inner" }] }] },
    },
    { logins: [`admin:${SECRET} m`] },
  );
  const ssl = {
    LIBPROCESS_SSL_ENABLED: "1",
    LIBPROCESS_SSL_CERT_FILE: "/etc/ssl/c.pem",
    LIBPROCESS_SSL_KEY_FILE: "/etc/ssl/k.pem",
  };
  const marathon = {
    MARATHON_ZK: `${zk}/apps`,
    MARATHON_HTTP_PORT: `${marathonPort}`,
    MARATHON_HTTP_CREDENTIALS: `admin:${SECRET} m`,
    MARATHON_MESOS_AUTHENTICATION: "",
    MARATHON_MESOS_AUTHENTICATION_SECRET_FILE: "/etc/marathon/secret",
  };
  const assignments = (variables: object) =>
    Object.entries(variables)
      .map(([name, value]) => `${name}="${value}"\n`)
      .join("");
  const flags = [
    `--zk=${zk}/mesos`,
    `--port=${port}`,
    "--quorum=1",
    "--authenticate_slaves",
    "--no-quiet",
    "--acls=file:///etc/mesos/acls",
  ];
  const master = {
    words: ["/usr/sbin/mesos-master", ...flags, "--credentials=file:///etc/mesos/credentials", "--cluster=master"],
    unit: "mesos-master",
  };
  const credentials = [
    { principal: "agent", secret: `${SECRET}-a` },
    { principal: "operator", secret: `${SECRET}-ü` },
  ];
  machine("master")
    .write({
      "/var/lib/dpkg/status": dpkgStatus({ mesos: "1.9.0-2.0.1", bash: "4" }),
      "/var/lib/dpkg/info/mesos.list": "/usr/sbin/mesos-master\n/lib/systemd/system/mesos-master.service\n",
      "/etc/apt/sources.list": "deb http://archive.example.com/ubuntu xenial main\n",
      "/etc/apt/sources.list.d/own.list": `deb [trusted=yes] http://apt:${SECRET}@own.example.com/a_b xenial main # ours\n`,
      "/var/lib/apt/lists/archive.example.com_ubuntu_dists_xenial_main_binary-amd64_Packages": "Package: mesos\nVersion: 0.2\n",
      "/var/lib/apt/lists/own.example.com_a%5fb_dists_xenial_main_binary-amd64_Packages":
        "Package: mesos\nVersion: 1.9.0-2.0.1\n",
      "/etc/mesos/zk": `${zk}/mesos\n`,
      "/etc/mesos/acls": ACLS,
      "/etc/mesos/credentials": JSON.stringify({ credentials }),
      "/etc/mesos/logging_level": "WARNING\n",
      "/etc/ssl/c.pem": tls.certificate,
      "/etc/ssl/k.pem": tls.privateKey,
      "/etc/default/mesos": `# ZK=other\n${assignments(ssl)}export MESOS_QUORUM=3 MESOS_WORKDIR='/a b'\nCLUSTER=$(hostname)\n`,
      "/etc/default/mesos-master": `PORT=${port}; ZK=\`cat /etc/mesos/zk\`\n`,
      "/etc/mesos-master/quorum": "2\n",
      "/etc/mesos-master/quorum.dpkg-dist": `${SECRET}\n`,
      "/etc/mesos-master/port": `${port}\n`,
      "/etc/mesos-master/authenticate_slaves": "",
      "/etc/mesos-master/?no-quiet": "",
      "/etc/mesos-master/acls": "file:///etc/mesos/acls\n",
      "/etc/mesos-master/credentials": "/etc/mesos/credentials\n",
      "/etc/zookeeper/conf/zoo.cfg": `tickTime=4000\nclientPort=1\nclientPort = ${zkPort}\ndataDir=/data\nserver.1=10.0.0.1:2888:3888\nserver.2=zk-2:2888:3888\nssl.keyStore.password=${SECRET}\n`,
      "/data/myid": "1\n",
      "/etc/default/marathon": `${assignments(marathon)}export MARATHON_HA=\n`,
      "/etc/marathon/secret": `${SECRET}-a`,
      "/etc/marathon/conf/ssl_keystore_password": SECRET,
    })
    .unit("mesos-master", "ExecStart=/usr/bin/mesos-init-wrapper master")
    .unit("mesos-slave", "ExecStart=/usr/bin/mesos-init-wrapper slave")
    .unit("marathon", "EnvironmentFile=-/etc/default/marathon\nExecStart=/usr/share/marathon/bin/marathon")
    .run({ ...master, environment: { ...ssl, PORT: `${port}`, MESOS_QUORUM: "3", MESOS_WORKDIR: "/a b" } })
    .run({ ...master, parent: 1 })
    .run({ words: ["logger", "-t", "mesos-master[1]"] })
    .run({
      words: [
        "/usr/bin/java",
        "-Xmx1g",
        `-Dzookeeper.superDigest=${SECRET}`,
        "-cp",
        "/opt/zookeeper-3.4.6.jar",
        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
        "/etc/zookeeper/conf/zoo.cfg",
      ],
    })
    .run({
      words: ["/usr/bin/java", "-jar", "/usr/share/marathon/lib/mesosphere.marathon.marathon-1.7.189-launcher.jar"],
      environment: marathon,
      unit: "marathon",
    })
    .listen(zkPort)
    .listen(port)
    .listen(marathonPort);
  return zk;
}

/** An agent on CentOS with its own unit, and a Metronome. */
async function addAgent(zk: string): Promise<void> {
  const port = await servers.api({ "/version": { version: "1.9.0" }, "/flags": { flags: { gc_delay: "1days" } } });
  const metronomePort = await servers.api({ "/v1/jobs": [{ id: "backup", run: { env: { S3_SECRET: SECRET } }, schedules: [] }] });
  const flags = [
    `--port=${port}`,
    "--master=file:///etc/zk",
    "--resources=cpus:1;mem:2",
    "--gc_delay=file:///etc/delay",
    "--docker_config=/etc/docker.json",
  ];
  const environment = { MESOS_WORK_DIR: "/work", MESOS_EXECUTOR_ENVIRONMENT_VARIABLES: `{"API_TOKEN": "${SECRET}"}` };
  const { root } = machine("agent")
    .write({
      "/answers/-qa": "mesos 1.9.0-2.0.1.el7\nbash 4-1\n",
      "/answers/-qf": "mesos",
      "/var/lib/yum/yumdb/m/0a1b-mesos-1.9.0-2.0.1.el7-x86_64/from_repo": "own",
      "/etc/yum.repos.d/own.repo": "[base]\nbaseurl=http://a\n\n[own]\nbaseurl=http://b/$basearch\ngpgcheck=0\n",
      "/etc/zk": `${zk}/mesos\n`,
      "/etc/delay": "2days",
      "/etc/docker.json": `{"auths": {"quay.io": {"auth": "${SECRET}"}}}`,
      "/etc/mesos-slave/isolation": "cgroups/cpu\n",
      "/etc/systemd/system/worker.service.d/a.conf": `[Service]\nEnvironment='MESOS_EXECUTOR_ENVIRONMENT_VARIABLES={"API_TOKEN": "${SECRET}"}' MESOS_WORK_DIR=/work\nExecStart=\nExecStart=/opt/sbin/mesos-agent $FLAGS \\\n ${flags.slice(2).join(" ")}\n`,
    })
    .link("/work/meta/slaves/latest", "/work/meta/slaves/S1")
    .unit("worker", `Environment="FLAGS=${flags.slice(0, 2).join(" ")}"\nExecStart=/bin/false`)
    .run({
      words: ["/opt/sbin/mesos-agent", ...flags],
      environment: { ...environment, FLAGS: flags.slice(0, 2).join(" ") },
      unit: "worker",
    })
    .run({ words: ["java", "-cp", "a.jar", "mesosphere.marathon.Main"], environment: { MESOS_EXECUTOR_ID: "task" } })
    .run({
      words: [
        "/usr/bin/java",
        `-Dhttp.port=${metronomePort}`,
        "-cp",
        "/opt/m/lib/dcos.metronome-0.6.33.jar:/opt/m/lib/marathon_2.12-1.7.202.jar",
        "play.core.server.ProdServerStart",
      ],
      environment: { METRONOME_PLAY_CRYPTO_SECRET: SECRET },
    })
    .run({ words: ["/usr/bin/puppet", "agent"] })
    .listen(port)
    .listen(metronomePort);
  const later = Date.now() / 1000 + 7200;
  utimesSync(join(root, "/etc/delay"), later, later);
}

/** A standby with clusterd's wrapper, an old Marathon whose login has changed, and a daemon in a container. */
async function addStandby(): Promise<void> {
  const port = await servers.api({ "/version": { version: "1.11.0" }, "/flags": 403, GET_HEALTH: 307 });
  const marathonPort = await servers.api({}, { logins: ["admin:other"] });
  machine("standby")
    .write({
      "/var/lib/dpkg/status": dpkgStatus({ marathon: "1.4.13-1.0.683.ubuntu1604" }),
      "/var/lib/dpkg/info/marathon.list": "/usr/bin/marathon\n",
      "/usr/bin/mesos-init-wrapper": "find ! -name '*.dpkg-dist'",
      "/etc/default/mesos": `if [ -f /a ]; then\n  MESOS_CLUSTER=${SECRET}\nfi\n`,
      "/etc/mesos-master/port": `${port}`,
      "/etc/mesos-master/port.dpkg-dist": "1",
      "/etc/roles": "a",
      "/etc/marathon/conf/http_port": `${marathonPort}\n`,
      "/etc/marathon/conf/?disable_ha": "",
      "/etc/marathon/conf/http_credentials": `admin:${SECRET}\n`,
      "/proc/3/root/etc/hostname": "container",
    })
    .link("/etc/mesos-master/roles", "/etc/roles")
    .unit("mesos-master", "ExecStart=/usr/bin/mesos-init-wrapper master")
    .unit("marathon", "ExecStart=/usr/bin/marathon")
    .run({ words: ["/usr/bin/mesos-master", `--port=${port}`], unit: "mesos-master" })
    .run({
      words: [
        "/usr/bin/java",
        "-jar",
        "/usr/bin/marathon",
        "--http_port",
        `${marathonPort}`,
        "--disable_ha",
        "--http_credentials",
        `admin:${SECRET}`,
      ],
      unit: "marathon",
    })
    .run({ words: ["/usr/sbin/mesos-slave"] })
    .listen(port)
    .listen(marathonPort);
}

const fileTimes = () =>
  readdirSync(folder, { recursive: true }).map((path) => [
    path,
    statSync(join(folder, `${path}`), { throwIfNoEntry: false })?.ctimeMs,
  ]);

beforeAll(async () => {
  await addAgent(await addMaster());
  await addStandby();
});
afterAll(() => servers.close());

describe.each(PYTHONS)("with %s, the reading", (python) => {
  let before: unknown;
  let reports: MachineReport[];
  let survey: Survey;
  const daemon = (hostname: string, kind: DaemonKind) =>
    survey.machines.find((each) => each.hostname === hostname)?.daemons.find((each) => each.kind === kind) as Daemon;
  const notes = (hostname: string, list = survey.notUnderstood) =>
    list.filter((note) => note.machine === hostname).map(({ text }) => text);
  const marker = expect.stringMatching(/^\(secret \d+\)$/);

  beforeAll(async () => {
    before = fileTimes();
    reports = await reportsOf(python, machines);
    const visits = reports.map((report) => ({
      report,
      ssh: { user: "root", host: report.hostname, port: 22, hostKeys: report.hostKeys },
    }));
    survey = surveyOf({ visits, leads: [], unreachable: [] });
  });

  test("writes no file, and only reads from APIs and from ZooKeeper", () => {
    expect(fileTimes()).toEqual(before);
    expect(servers.requests.filter((request) => !/^(GET \/|POST GET_|ZooKeeper (4|8|100|-11)$)/.test(request))).toEqual([]);
  });

  test("sends no password, and numbers equal passwords equally", () => {
    expect(JSON.stringify(reports)).not.toMatch(new RegExp(`${SECRET}|PRIVATE KEY`));
    expect(JSON.stringify(survey)).not.toMatch(/\(secret \w{24}/);
    const [agent, operator] =
      daemon("master", "master").files.find(({ namedBy }) => namedBy === "credentials")?.credentials?.entries ?? [];
    expect([agent, operator]).toEqual([
      { principal: "agent", secret: marker },
      { principal: "operator", secret: marker },
    ]);
    expect(operator.secret).not.toBe(agent.secret);
    expect(daemon("master", "marathon").files).toContainEqual(
      expect.objectContaining({ path: "/etc/marathon/secret", secret: agent.secret }),
    );
  });

  test("finds the daemons, but not their children, tasks, or containers", () => {
    expect(
      survey.machines.map(({ address, daemons }) => [
        address,
        ...daemons.map(({ kind, version, unit }) => `${kind} ${version} ${unit?.name}`),
      ]),
    ).toEqual([
      ["10.0.0.1", "master 1.9.0 mesos-master", "zookeeper 3.4.8 undefined", "marathon 1.7.189 marathon"],
      ["10.0.0.2", "agent 1.9.0 worker", "metronome 0.6.33 undefined"],
      ["10.0.0.3", "master 1.11.0 mesos-master", "marathon 1.4.13 marathon"],
    ]);
    expect(survey.machines[0]).toMatchObject({
      fqdn: "master.example.internal",
      system: { id: "ubuntu", version: "16.04", init: "systemd", memoryMiB: 4096, cpus: 2 },
      ssh: { hostKeys: ["ssh-ed25519 AAAAmaster"] },
      idleUnits: [{ kind: "agent", name: "mesos-slave", isEnabled: true }],
    });
  });

  test("finds the repositories of apt and yum", () => {
    expect(survey.machines[0].packages).toMatchObject([
      { name: "mesos", repository: { file: "/etc/apt/sources.list.d/own.list", suite: "xenial", isSigned: false } },
    ]);
    expect(survey.machines[1].packages).toEqual([
      {
        name: "mesos",
        version: "1.9.0-2.0.1.el7",
        repository: { file: "/etc/yum.repos.d/own.repo", url: "http://b/$basearch", isSigned: false },
      },
    ]);
  });

  test("takes the flags from the process, and names their files", () => {
    const { settings, environment, files, reportedFlags } = daemon("master", "master");
    expect(settings).toMatchObject({
      zk: { value: expect.stringMatching(/^zk:\/\/mesos:\(secret \d+\)@127/), file: "/etc/default/mesos-master", variable: "ZK" },
      authenticate_agents: { value: "true", file: "/etc/mesos-master/authenticate_slaves" },
      quiet: { value: "false", file: "/etc/mesos-master/?no-quiet" },
      acls: { value: ACLS, valueFile: "/etc/mesos/acls" },
      credentials: { value: "/etc/mesos/credentials" },
      cluster: { value: "master", variable: "CLUSTER" },
    });
    expect(reportedFlags).toMatchObject({ authenticate_agents: "true", zk: settings.zk.value });
    expect(Object.keys(environment)).toEqual(["CERT_FILE", "ENABLED", "KEY_FILE"].map((name) => `LIBPROCESS_SSL_${name}`));
    expect(files.filter(({ isSecret }) => isSecret).map(({ path }) => path)).toEqual([
      "/etc/ssl/k.pem",
      "/etc/mesos/credentials",
      "/etc/mesos/zk",
    ]);
    expect(files.find(({ path }) => path === "/etc/ssl/c.pem")?.text).toMatch(/^-----BEGIN CERTIFICATE/);
  });

  test("reports files that disagree, that would stop the next start, or that have no effect", () => {
    const { disagreements, startFailures, ignored } = daemon("master", "master");
    expect(disagreements).toEqual([{ setting: "quorum", running: "1", configured: "2", file: "/etc/mesos-master/quorum" }]);
    expect(startFailures).toEqual([
      "port is set twice, by /etc/default/mesos-master and /etc/mesos-master/port",
      "/etc/mesos-master/quorum.dpkg-dist sets the unknown flag quorum.dpkg-dist",
    ]);
    expect(ignored.map(({ name, value }) => `${name}=${value}`)).toEqual([
      "/etc/mesos/logging_level=WARNING",
      "MESOS_QUORUM=3",
      "MESOS_WORKDIR=/a b",
    ]);
    expect(notes("master")).toEqual(["/etc/default/mesos computes cluster at each start; the project has its current value"]);
  });

  test("follows a unit's own command, and trusts /flags over a file that has changed", () => {
    expect(daemon("agent", "agent")).toMatchObject({
      agentId: "S1",
      settings: {
        resources: { value: "cpus:1;mem:2", file: "/etc/systemd/system/worker.service.d/a.conf" },
        work_dir: { source: "environment", variable: "MESOS_WORK_DIR" },
        docker_config: { valueFile: "/etc/docker.json" },
      },
      disagreements: [{ setting: "gc_delay", running: "1days", configured: "2days", file: "/etc/delay" }],
      ignored: [{ name: "/etc/mesos-slave/isolation", value: "cgroups/cpu" }],
    });
  });

  test("knows what clusterd's wrapper skips", () => {
    expect(daemon("standby", "master")).toMatchObject({
      startFailures: [],
      disagreements: [],
      ignored: [{ name: "/etc/mesos-master/roles" }],
    });
  });

  test("prefers what ZooKeeper reports to its file", () => {
    expect(daemon("master", "zookeeper")).toMatchObject({
      zookeeper: { myid: 1, mode: "leader", configFile: "/etc/zookeeper/conf/zoo.cfg" },
      settings: { tickTime: { value: "2000" }, "ssl.keyStore.password": { value: marker } },
      disagreements: [{ setting: "tickTime", running: "2000", configured: "4000" }],
      ignored: [{ name: "clientPort", value: "1" }],
      javaOptions: ["-Xmx1g", expect.stringContaining("superDigest=(secret")],
    });
  });

  test("reads the options of Marathon from the places that its version uses", () => {
    expect(daemon("master", "marathon")).toMatchObject({
      settings: {
        mesos_authentication: { value: "true" },
        http_credentials: { value: expect.stringMatching(/^admin:\(secret \d+\)$/) },
      },
      ignored: [{ name: "MARATHON_HA" }, { name: "/etc/marathon/conf/ssl_keystore_password", value: "" }],
      disagreements: [],
    });
    expect(daemon("standby", "marathon")).toMatchObject({
      settings: { disable_ha: { file: "/etc/marathon/conf/?disable_ha" } },
      disagreements: [],
    });
  });

  test("reads the leader's state over TLS, with the login that its ACLs allow", () => {
    expect(survey.mesos).toMatchObject({
      leader: "10.0.0.1",
      agents: [{ id: "S1", address: "10.0.0.2", port: 5051, reservations: [VOLUME] }],
      quotas: [{ role: "db", guarantees: {}, limits: { cpus: 4, gpus: 0 } }],
    });
    expect(survey.mesos?.weights).toEqual({ db: 2 });
    expect(survey.mesos?.frameworks.map(({ kind }) => kind)).toEqual(["marathon", undefined]);
  });

  test("keeps definitions as they are, without counters and passwords", () => {
    expect(survey.marathons).toMatchObject([{ machines: ["10.0.0.1"], pods: [], deploying: ["/web/a"] }]);
    expect(survey.marathons[0].applications).toEqual([{ id: "/web/a", user: null, env: { DB_PASSWORD: marker, NAME: "ü" } }]);
    expect(survey.marathons[0].groups).toEqual([{ id: "/web" }, { id: "/web/inner" }]);
    expect(survey.metronomes).toEqual([
      { machines: ["10.0.0.2"], jobs: [{ id: "backup", run: { env: { S3_SECRET: marker } }, schedules: [] }] },
    ]);
  });

  test("finds masters and instances in ZooKeeper, but does not follow other frameworks", () => {
    const peers = reports[0].daemons.flatMap((each) => each.peers.map(({ kind, name }) => `${kind} ${name}`));
    expect([...new Set(peers)].sort()).toEqual([
      ...["marathon master", "marathon standby", "master other-master"],
      ...["zookeeper 10.0.0.1", "zookeeper 127.0.0.1", "zookeeper zk-2"],
    ]);
  });

  test("says what it could not read or understand", () => {
    expect(survey.gaps.map(({ machine: name, text }) => `${name}: ${text}`)).toEqual([
      expect.stringMatching(/^master: the ACLs can hide some frameworks .*view_frameworks/),
      "standby: the agent runs in a container, which the library cannot take over",
      "standby: cannot read Marathon's applications: /v2/info refuses the logins on this machine (status 401)",
    ]);
    expect(notes("agent")).toEqual([expect.stringContaining("application.conf"), expect.stringMatching(/^puppet runs here/)]);
    expect(notes("standby")).toEqual(
      expect.arrayContaining([
        expect.stringMatching(/^\/etc\/default\/mesos has commands of the shell, in line 1, 2, 3/),
        expect.stringContaining("/flags needs a login"),
      ]),
    );
  });
});
