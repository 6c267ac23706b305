import { readFileSync } from "node:fs";
import { FakeHost } from "../../../fakes/adopt/fake-host";
import { adoptedFrom, AGENT, FIRST, MASTER, URL } from "./one-machine";

test("an agent keeps its variables, limits, and directives, but no command that ends its tasks", async () => {
  const reset = "ExecStartPre=/bin/rm -f /var/lib/agent/meta/slaves/latest";
  const spec = {
    ...AGENT,
    environment: { JAVA_HOME: "/opt/fetcher-java" },
    limits: { "locked memory": "unlimited unlimited" },
    directives: ["ExecStartPre=/usr/local/bin/unlock-disk", reset],
  };
  const { main, section, written } = await adoptedFrom([MASTER, spec], (host) =>
    host.write({ "/etc/systemd/system/mesos-slave.service.d/oom.conf": "[Service]\nOOMScoreAdjust = -900\n" }),
  );
  const { environment, unit, flags } = written().start("agent", "mesos-slave");
  expect(environment.JAVA_HOME).toBe("/opt/fetcher-java");
  expect(main).toMatch(/limits: \{[^}]*memlock: -1/);
  expect(unit).toContain("OOMScoreAdjust=-900");
  expect(unit).not.toContain("/bin/rm");
  expect(unit).toContain("ExecStartPre=/usr/local/bin/unlock-disk");
  expect(section("What the first apply changes")).toContain(`${reset} is dropped, because it would end the agent's tasks`);
  // It listens on all addresses.
  expect(flags.ip).toBeUndefined();
  expect(section(FIRST)).toBe("");
});

test("a key without a telling name stays on its machine", async () => {
  const key = "3f9a0c7be41d58f6a2c90b7d1e4f2a10";
  const { main, report, written } = await adoptedFrom([{ ...MASTER, environment: { DD_API: key } }]);
  expect(main + report).not.toContain(key);
  expect(written().start("master", "mesos-master").environment.DD_API).toBe(key);
});

test("the commands of ZooKeeper's unit keep their variables", async () => {
  const { written } = await adoptedFrom([MASTER], undefined, {
    environment: { ZOO_LOG_DIR: "/var/log/zk" },
    directives: ["ExecStartPre=/bin/mkdir -p ${ZOO_LOG_DIR}"],
  });
  expect(written().start("zookeeper", "zookeeper").environment.ZOO_LOG_DIR).toBe("/var/log/zk");
});

test("a drop-in's start script is reported", async () => {
  const { section } = await adoptedFrom([MASTER], (host) =>
    host.write({
      "/etc/systemd/system/mesos-master.service.d/own.conf": "[Service]\nExecStart=\nExecStart=/usr/local/bin/own\n",
    }),
  );
  expect(section("Not understood")).toContain("own.conf starts the master with an unknown script");
});

test("the package of Marathon 1.4 runs a temporary jar, with its options in variables", async () => {
  const { main } = await adoptedFrom([MASTER], (host) =>
    host
      .write({
        "/var/lib/dpkg/status": `${readFileSync(`${host.root}/var/lib/dpkg/status`)}\nPackage: marathon\nStatus: install ok installed\nVersion: 1.4.13-1.0.683\n`,
      })
      .run({
        commandLine: ["/usr/bin/java", "-cp", "/tmp/marathon-1.jar", "mesosphere.marathon.Main"],
        environment: { MARATHON_CMD_HTTP_PORT: "8081", MARATHON_CMD_MASTER: MASTER.flags.zk },
      }),
  );
  expect(main).toMatch(/^(const \w+ = )?new MarathonService[^;]*MarathonPackages.mesosphere[^;]*httpPort: 8081/m);
  expect(main).not.toContain("cmd_");
});

test("a limit that the unit sets to a usual value stays", async () => {
  const { written } = await adoptedFrom([{ ...MASTER, limits: { "core file size": "0 0" }, directives: ["LimitCORE=0"] }]);
  expect(written().start("master", "mesos-master").unit).toContain("LimitCORE=0");
});

test("a command with a password gets advice that works", async () => {
  const { section } = await adoptedFrom([
    { ...MASTER, directives: ["ExecStartPre=/usr/bin/curl -u deploy:plum123 example.com"] },
  ]);
  expect(section(FIRST)).toMatch(/deploy:\(secret.* is dropped. Move the command into a script/);
});

test("a file whose content moves into the project is reported", async () => {
  const { section } = await adoptedFrom([{ ...MASTER, flags: { ...MASTER.flags, cluster: "file:///etc/site/name" } }], (host) =>
    host.write({ "/etc/site/name": "shop" }),
  );
  expect(section("What the first apply changes")).toContain("content of /etc/site/name, so later edits");
});

test("a carriage return in a directory's name stops the plan", async () => {
  const spec = { ...AGENT, flags: { master: AGENT.flags.master }, environment: { MESOS_WORK_DIR: "/data/mesos\r" } };
  const { section } = await adoptedFrom([MASTER, spec], (host) =>
    host.write({ "/etc/default/mesos-slave": "export MESOS_WORK_DIR=/data/mesos\r\n" }),
  );
  expect(section(FIRST)).toContain(String.raw`work_dir="/data/mesos\\r" becomes /data/mesos.`);
});

test("a start script with the daemon's name is unknown", async () => {
  const { section } = await adoptedFrom([{ ...MASTER, layout: "unit" }], (host) =>
    host.write({
      "/lib/systemd/system/mesos-master.service": "[Service]\nExecStart=/etc/site/mesos-master\n",
      "/etc/site/mesos-master": "#!/bin/sh\nexec /usr/sbin/mesos-master --quorum=1\n",
    }),
  );
  expect(section("Dangers")).not.toContain("no file sets it");
  expect(section("Not understood")).toContain("unknown script");
});

test("configuration management is found in timers and in cron", async () => {
  const { section } = await adoptedFrom([MASTER], (host) =>
    host
      .write({
        "/etc/systemd/system/converge.timer": "[Timer]\nOnCalendar=hourly\n",
        "/etc/systemd/system/converge.service": "[Service]\nExecStart=/opt/puppetlabs/bin/puppet agent -t\n",
        "/etc/cron.d/pull": "# chef-client\n@hourly root ansible-pull -U git.example\n",
      })
      .link("/etc/systemd/system/timers.target.wants/converge.timer", "/etc/systemd/system/converge.timer"),
  );
  expect(section("Not understood").match(/\S+ runs from [^,]*/g)).toEqual([
    "ansible-pull runs from /etc/cron.d/pull",
    "puppet runs from converge.timer",
  ]);
});

test("variables that look like settings are reported, unless a start script reads them", async () => {
  const ofMaster = { WHITELIST: "*", ULIMIT_OPEN_FILES: "100000", SITE: "north" };
  const ofAgent = { MESOS_HELPERS: "/opt/helpers", MESOS_HELPER: "/opt/helper" };
  const { section } = await adoptedFrom(
    [
      { ...MASTER, environment: ofMaster },
      { ...AGENT, layout: "variables", environment: ofAgent },
    ],
    (host) =>
      host.write({
        "/etc/systemd/system/mesos-slave.service.d/own.conf": "[Service]\nExecStart=\nExecStart=/usr/local/bin/own\n",
        "/usr/local/bin/own": "#!/bin/sh\nexec mesos-slave --launcher_dir=$MESOS_HELPERS\n",
        "/etc/cron.d/balancer": "* * * * * root /srv/lb/marathon_lb.py\n",
      }),
  );
  expect(section("Dangers").match(/\w+(?= \(\S+\) in \S+ has no effect)/g)).toEqual([
    "ULIMIT_OPEN_FILES",
    "WHITELIST",
    "MESOS_HELPER",
  ]);
  expect(section("Not understood")).toContain("marathon_lb runs from /etc/cron.d/balancer");
});

describe("a password", () => {
  const withLogin = {
    ...MASTER,
    flags: { ...MASTER.flags, credentials: "/etc/mesos/credentials", authenticate_http_readonly: "true" },
  };
  const escaped = String.raw`{"principal":"admin","secret":"Salt\u0026Lantern71"}`;
  const credentials =
    (...entries: string[]) =>
    (host: FakeHost) =>
      host.write({ "/etc/mesos/credentials": `{"credentials":[${entries.join()}]}` });

  test("that its file escapes is never read as that text", async () => {
    const alone = await adoptedFrom([withLogin], credentials(escaped));
    expect(alone.section(FIRST)).toContain("write it into /etc/mesos/operator-secret");
    expect(alone.main).not.toContain("pattern");
    const { main, section } = await adoptedFrom([withLogin], credentials(escaped, '{"secret":"Plain-71","principal":"tool"}'));
    expect(main).toMatch(/operator: \{\s+principal: "tool"/);
    expect(section(FIRST)).toBe("");
  });

  test("with spaces and without quotes is read as a whole, from its last assignment", async () => {
    const flags = { master: `${URL}/mesos`, zk: `${URL}/marathon`, http_credentials: "admin:plum pie 71" };
    const text = `# MARATHON_HTTP_CREDENTIALS=admin:old\nMARATHON_HTTP_CREDENTIALS=admin:first\nMARATHON_HTTP_CREDENTIALS=admin:plum pie 71\n`;
    const { written, files } = await adoptedFrom([MASTER, { kind: "marathon", layout: "variables", flags }], (host) =>
      host.write({ "/etc/default/marathon": text }),
    );
    expect(written().start("marathon", "marathon").environment.MESOSPHERE_HTTP_CREDENTIALS).toBe("admin:plum pie 71");
    expect(Object.values(files).join()).not.toContain("plum");
  });

  test("among the variables of executors stays, without entering the project", async () => {
    const value = '{\n  "DB_PASSWORD": "Lantern-71"\n}';
    const { written, files, section } = await adoptedFrom([
      MASTER,
      { ...AGENT, flags: { ...AGENT.flags, executor_environment_variables: value } },
    ]);
    expect(written().start("agent", "mesos-slave").flags.executor_environment_variables).toBe(value);
    expect(Object.values(files).join()).not.toContain("Lantern");
    expect(section(FIRST)).toBe("");
  });
});
