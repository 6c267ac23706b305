import { utimesSync } from "fs";
import { join } from "path";
import { newCertificate } from "../../support/keys/certificate";
import { FakeApiServers } from "./fake-api-servers";
import { FakeHost } from "./fake-host";

/** Every password contains this word, so that tests can search for leaks. */
export const SECRET = "sesame";
export const ACLS = JSON.stringify({
  get_quotas: [
    { principals: { values: ["operator"] }, roles: { type: "ANY" } },
    { principals: { type: "ANY" }, roles: { type: "NONE" } },
  ],
  view_frameworks: [{ principals: { type: "NONE" }, users: { values: ["hidden"] } }],
});
export const VOLUME = { name: "disk", reservations: [{ type: "DYNAMIC", role: "db" }], disk: { persistence: { id: "a" } } };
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

/** Adds the book's master, with TLS, logins, ZooKeeper, and Marathon. Returns ZooKeeper's URL. */
async function addMaster(machine: FakeHost, servers: FakeApiServers): Promise<string> {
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
    commandLine: ["/usr/sbin/mesos-master", ...flags, "--credentials=file:///etc/mesos/credentials", "--cluster=master"],
    unit: "mesos-master",
  };
  const credentials = [
    { principal: "agent", secret: `${SECRET}-a` },
    { principal: "operator", secret: `${SECRET}-ü` },
  ];
  machine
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
    .run({ commandLine: ["logger", "-t", "mesos-master[1]"] })
    .run({
      commandLine: [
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
      commandLine: ["/usr/bin/java", "-jar", "/usr/share/marathon/lib/mesosphere.marathon.marathon-1.7.189-launcher.jar"],
      environment: marathon,
      unit: "marathon",
    })
    .listen(zkPort)
    .listen(port)
    .listen(marathonPort);
  return zk;
}

/** An agent on CentOS with its own unit, and a Metronome. */
async function addAgent(machine: FakeHost, servers: FakeApiServers, zk: string): Promise<void> {
  const port = await servers.api({ "/version": { version: "1.9.0" }, "/flags": { flags: { gc_delay: "1days" } } });
  const metronomePort = await servers.api({ "/v1/jobs": [{ id: "backup", run: { env: { S3_SECRET: SECRET } }, schedules: [] }] });
  const flags = [
    `--port=${port}`,
    "--master=file:///etc/zk",
    "--resources=cpus:1;mem:2",
    "--gc_delay=file:///etc/delay",
    "--docker_config=/etc/docker.json",
  ];
  const environment = {
    MESOS_WORK_DIR: "/work",
    MESOS_CHECKPOINT: "true",
    MESOS_EXECUTOR_ENVIRONMENT_VARIABLES: `{"API_TOKEN": "${SECRET}"}`,
  };
  const { root } = machine
    .write({
      "/answers/-qa": "mesos 1.9.0-2.0.1.el7\nbash 4-1\n",
      "/answers/-qf": "mesos",
      "/var/lib/yum/yumdb/m/0a1b-mesos-1.9.0-2.0.1.el7-x86_64/from_repo": "own",
      "/etc/yum.repos.d/own.repo": "[base]\nbaseurl=http://a\n\n[own]\nbaseurl=http://b/$basearch\ngpgcheck=0\n",
      "/etc/zk": `${zk}/mesos\n`,
      "/etc/delay": "2days",
      "/etc/docker.json": `{"auths": {"quay.io": {"auth": "${SECRET}"}}}`,
      "/etc/mesos-slave/isolation": "cgroups/cpu\n",
      "/etc/systemd/system/worker.service.d/a.conf": `[Service]\nEnvironment='MESOS_EXECUTOR_ENVIRONMENT_VARIABLES={"API_TOKEN": "${SECRET}"}' MESOS_WORK_DIR=/work PATH=/bin\nExecStart=\nExecStart=/opt/sbin/mesos-agent $FLAGS \\\n ${flags.slice(2).join(" ")}\n`,
    })
    .link("/work/meta/slaves/latest", "/work/meta/slaves/S1")
    .unit("worker", `Environment="FLAGS=${flags.slice(0, 2).join(" ")}"\nExecStart=/bin/false`)
    .run({
      commandLine: ["/opt/sbin/mesos-agent", ...flags],
      environment: { ...environment, FLAGS: flags.slice(0, 2).join(" ") },
      unit: "worker",
    })
    .run({ commandLine: ["java", "-cp", "a.jar", "mesosphere.marathon.Main"], environment: { MESOS_EXECUTOR_ID: "task" } })
    .run({
      commandLine: [
        "/usr/bin/java",
        `-Dhttp.port=${metronomePort}`,
        "-cp",
        "/opt/m/lib/dcos.metronome-0.6.33.jar:/opt/m/lib/marathon_2.12-1.7.202.jar",
        "play.core.server.ProdServerStart",
      ],
      environment: { METRONOME_PLAY_CRYPTO_SECRET: SECRET },
    })
    .run({ commandLine: ["/usr/bin/puppet", "agent"] })
    .listen(port)
    .listen(metronomePort);
  const later = Date.now() / 1000 + 7200;
  utimesSync(join(root, "/etc/delay"), later, later);
}

/** A standby with clusterd's wrapper, an old Marathon whose login has changed, and a daemon in a container. */
async function addStandby(machine: FakeHost, servers: FakeApiServers): Promise<void> {
  const port = await servers.api({ "/version": { version: "1.11.0" }, "/flags": 403, GET_HEALTH: 307 });
  const marathonPort = await servers.api({}, { logins: ["admin:other"] });
  machine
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
      "/etc/marathon/conf/?no_logger": "",
      "/etc/marathon/conf/http_credentials": `admin:${SECRET}\n`,
      "/proc/3/root/etc/hostname": "container",
    })
    .link("/etc/mesos-master/roles", "/etc/roles")
    .unit("mesos-master", "ExecStart=/usr/bin/mesos-init-wrapper master")
    .unit("marathon", "ExecStart=/usr/bin/marathon")
    .run({ commandLine: ["/usr/bin/mesos-master", `--port=${port}`], unit: "mesos-master" })
    .run({
      commandLine: [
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
    .run({ commandLine: ["/usr/sbin/mesos-slave"] })
    .listen(port)
    .listen(marathonPort);
}

/** Three machines that were set up in different ways, each with mistakes. */
export async function fakeMixedCluster(folder: string, servers: FakeApiServers): Promise<FakeHost[]> {
  const machines = ["master", "agent", "standby"].map((name, index) => new FakeHost(join(folder, name), `10.0.0.${index + 1}`));
  await addAgent(machines[1], servers, await addMaster(machines[0], servers));
  await addStandby(machines[2], servers);
  return machines;
}
