import { Setting } from "../../../../cli/commands/adopt/inventory";
import { filesIn, generated, projectOf } from "./generated";
import { agent, inventory, machine, marathon, master, metronome, SERVERS, settingsOf, zooKeeper } from "./inventories";

describe("a usual cluster", () => {
  const acls = {
    register_frameworks: [
      { principals: { values: ["marathon"] }, roles: { values: ["services"] } },
      { principals: { type: "NONE" }, roles: { type: "ANY" } },
    ],
  };
  const cluster = inventory({
    master: master({
      cluster: "Production 1",
      acls: JSON.stringify(acls),
      logging_level: "WARNING",
      registry_store_timeout: "20secs",
    }),
    agents: [
      agent({ containerizers: "docker,mesos", executor_registration_timeout: "300secs" }),
      agent({ containerizers: "docker,mesos", executor_registration_timeout: "300secs" }),
      agent({ attributes: "disk:ssd", resources: "ports:[80-80,31000-32000]", isolation: "cgroups/cpu,cgroups/mem" }),
    ],
    mesos: {
      weights: { services: 2.5 },
      quotas: [{ role: "services", guarantees: { cpus: 2, mem: 2048 }, limits: { cpus: 4 } }],
    },
  });

  test("becomes the code that a person would write", async () => {
    const { main, files, isSafe } = await generated(cluster);
    expect(`${main}\n${files["hosts.ts"]}`).toMatchSnapshot();
    expect(isSafe).toBe(true);
  });

  test("keeps the daemons' own defaults where the library has different ones", async () => {
    const project = await generated(cluster);
    expect(filesIn(project, "agent-1", "/etc/mesos-slave")).toMatchObject({
      isolation: "posix/cpu,posix/mem",
      cgroups_enable_cfs: "false",
      http_command_executor: "false",
    });
    expect(filesIn(project, "master-1", "/etc/zookeeper/conf")["zoo.cfg"]).toContain("autopurge.purgeInterval=0\n");
    expect(JSON.parse(filesIn(project, "master-1", "/etc/mesos-master").acls)).toEqual({ permissive: true, ...acls });
  });
});

test("the frameworks get none of the defaults that would change them", async () => {
  const { main, cluster } = await generated(inventory({ frameworks: [marathon(), metronome()] }));
  expect(main).toMatch(/new MarathonService[^;]*readyForSecrets: false,[^;]*resilientApplications: false/);
  expect(main).toMatch(/new MetronomeService[^;]*readyForSecrets: false,[^;]*protectJobs: false/);
  expect(JSON.stringify(cluster.machine("master-1").files)).not.toMatch(/task_killing|MARATHON_MESOS_ROLE|nginx/);
});

describe("machines", () => {
  test("services on some machines of others share their hosts", async () => {
    const cluster = inventory({ frameworks: [marathon({}, { user: "marathon" }), agent({ work_dir: "/var/lib/agent" })] });
    const { main, cluster: synthesized, isSafe } = await generated(cluster);
    expect(main.match(/nodes: masterNodes\.select\(\["master-1"\]\)/g)).toHaveLength(2);
    expect(main).toContain('mesosUser: "marathon"');
    expect(synthesized.machine("master-1").services).toMatchObject({ marathon: "started", "mesos-slave": "started" });
    expect(synthesized.machine("master-2").services.marathon).toBeUndefined();
    expect(isSafe).toBe(true);
  });

  test("agents keep the names that they are registered with", async () => {
    const cluster = inventory({ agents: [agent({ hostname: "10.0.0.21" }), agent({ hostname: "Short_1" })] });
    const project = await generated(cluster);
    expect(["agent-1", "agent-2"].map((name) => filesIn(project, name, "/etc/mesos-slave").hostname)).toEqual([
      "10.0.0.21",
      "Short_1",
    ]);
    expect(project.main.match(/new MesosAgentPool/g)).toHaveLength(1);
  });

  test("agents on an unsupported system stay out, and the report says so", async () => {
    const [cluster, usual] = [inventory(), machine("odd", 40, [agent()])];
    const odd = { ...usual, system: { ...usual.system, id: "gentoo", version: "2" } };
    const project = await generated({ ...cluster, machines: [...cluster.machines, odd] });
    expect(project.section("Left out")).toMatch(/agent on odd.*does not support gentoo 2/);
    expect(project.files["hosts.ts"]).not.toContain("odd");
  });

  test("masters share the jump host that some of them need", async () => {
    const cluster = inventory();
    const jump = { proxyJump: "me@10.0.0.11:22", proxyHostKeys: ["ssh-ed25519 AAAA"] };
    const machines = cluster.machines.map((each, index) => (index === 2 ? { ...each, ssh: { ...each.ssh, ...jump } } : each));
    const { main, section, isSafe } = await generated({ ...cluster, machines });
    expect(main).toContain('bastion: { host: "10.0.0.11", user: "me", hostKey: "ssh-ed25519 AAAA" }');
    expect(section("What the first apply changes")).toContain("a different one for master-1, master-2");
    expect(isSafe).toBe(true);
  });

  test("a host without a known key stops the first plan, and the other keys stay", async () => {
    const cluster = inventory();
    const machines = cluster.machines.map((each, index) =>
      index === 3 ? { ...each, ssh: { ...each.ssh, hostKeys: [] } } : each,
    );
    const { main, section, isSafe } = await generated({ ...cluster, machines });
    expect(main).toContain('MachineAccess.ssh({ user: "admin", hostKeys, strictHostKeyChecking: false })');
    expect(section("Do this first")).toContain("would not verify the host keys of agent-1, because the command found none");
    expect(isSafe).toBe(false);
  });

  test("a jump host without a known key stops the first plan, and the project keeps its hosts", async () => {
    const cluster = inventory();
    const machines = cluster.machines.map((each) => ({ ...each, ssh: { ...each.ssh, proxyJump: "me@10.0.0.11:22" } }));
    const { main, section } = await generated({ ...cluster, machines });
    expect(main).toContain("strictHostKeyChecking: false");
    expect(main).not.toContain("Left out");
    expect(section("Do this first")).toMatch(/host keys of master-1, .*agent-1, because .* a host key of the bastion 10.0.0.11/);
  });

  test("unpacked software stays where it is", async () => {
    const source = { package: undefined, version: "1.9.0" };
    const { main, section } = await generated(
      inventory({
        zooKeeper: (id) =>
          zooKeeper(id, { dataLogDir: "/srv/log" }, { package: undefined, installation: "/opt/zk/zookeeper-3.4.8.jar" }),
        master: master({}, { ...source, executable: "/usr/local/sbin/mesos-master" }),
        agents: [agent({}, { ...source, executable: "/usr/local/sbin/mesos-agent" })],
        frameworks: [metronome({}, { executable: "/opt/jdk1.8.0_202/bin/java" })],
      }),
    );
    expect(main.match(/file:[^"]*/g)).toEqual([
      "file:///opt/zk",
      "file:///usr/local",
      "file:///opt/jdk1.8.0_202",
      "file:///opt/metronome",
    ]);
    expect(main).toContain('dataLogDir: "/srv/log"');
    expect(section("Do this first")).toBe("");
  });

  test("masters without ZooKeeper are an error", async () => {
    await expect(projectOf(inventory({ master: master({ zk: undefined }) }))).rejects.toThrow(
      "the masters run without ZooKeeper",
    );
  });
});

describe("settings that the library refuses", () => {
  test("stay as risks, except for a low quorum", async () => {
    const acls = JSON.stringify({
      run_tasks: [{ principals: { values: ["a"] }, users: { type: "ANY" } }],
      register_framework: [],
    });
    const flags = { enforce_container_disk_quota: "true", gc_delay: "2days", isolation: "filesystem/linux", work_dir: "/var" };
    const project = await generated(
      inventory({
        zooKeeper: (myid) => zooKeeper(myid, myid === 3 ? { dataDir: "/data/zk" } : {}),
        master: master({ quorum: "1", acls, authenticate_frameworks: "true", credentials: "/etc/mesos/credentials" }),
        agents: [agent(flags)],
      }),
    );
    expect(project.section("What the first apply changes")).toContain("quorum=1 becomes 2, because");
    expect(project.section("Settings without a typed property")).toMatch(
      /refuse enforce_container_disk_quota, .* risk.*requires disk\/du/,
    );
    expect(filesIn(project, "master-1", "/etc/mesos-master")).toMatchObject({ quorum: "2", acls });
    expect(filesIn(project, "agent-1", "/etc/mesos-slave")).toMatchObject(flags);
    expect(project.main).toContain("gcDelay: Duration.days(2)");
    const dataDirs = [2, 3].map(
      (n) => /^dataDir=(.*)/m.exec(filesIn(project, `master-${n}`, "/etc/zookeeper/conf")["zoo.cfg"])?.[1],
    );
    expect(dataDirs).toEqual(["/var/lib/zookeeper", "/data/zk"]);
    // The library must not change the owner and the mode of such a directory.
    expect(project.cluster.machine("agent-1").directories.join("\n")).not.toMatch(/^\/var\b[^/]/m);
    expect(project.isSafe).toBe(true);
  });

  const unreachable = [{ host: "10.0.0.14", expected: ["master" as const], reason: "timeout", fix: "start it" }];

  test.each([
    ["a high quorum", inventory({ master: master({ quorum: "3" }) }), "The quorum is 3"],
    ["a missing master", { ...inventory(), unreachable }, "lacks the masters on 10.0.0.14"],
    [
      "a whole service",
      inventory({ frameworks: [metronome({}, { installation: "/home/me/metronome" })] }),
      "Metronome:** The library refuses it",
    ],
  ])("%s stops every plan of a project that still synthesizes", async (_, cluster, text) => {
    const project = await generated(cluster);
    expect(project.section("Do this first")).toContain(text);
    expect(project.isSafe).toBe(false);
    expect(project.stack.toTerraform().variable.ready_to_adopt).toMatchObject({
      default: false,
      validation: [{ condition: "${var.ready_to_adopt}", error_message: expect.stringContaining("REPORT.md") }],
    });
  });
});

test("the report has what units, heaps, dangers, and gaps mean for the first apply", async () => {
  const unit = {
    name: "metronome",
    isEnabled: true,
    files: [{ path: "/etc/systemd/system/metronome.service", text: "[Service]\nRestartSec=60\nNice=5" }],
  };
  const login = { METRONOME_MESOS_AUTHENTICATION_PRINCIPAL: "jobs", METRONOME_MESOS_AUTHENTICATION_SECRET_FILE: "/etc/secret" };
  const cluster = inventory({ frameworks: [metronome(login, { unit, javaOptions: ["-Xms256m", "-Xmx1g"] })] });
  const danger = { severity: "high", title: "By hand.", machines: [], why: "", fix: "Use a unit.", blocksApply: true } as const;
  const { section, main } = await generated({ ...cluster, gaps: [{ text: "no answer" }] }, [danger]);
  expect(section("Do this first")).toMatch(/By hand\. Use a unit\.\n.*was not read/);
  expect(section("What the first apply changes")).toContain("In the library's unit, RestartSec=60 becomes 5.");
  ['"Nice=5"', '"-Xms256m"', 'PRINCIPAL: "jobs"'].forEach((text) =>
    expect(main.slice(main.indexOf("adoptedSettings"))).toContain(text),
  );
  expect(section("Next steps")).toContain("before you commit");
});

test("passwords come only from the sources that all machines have proved", async () => {
  const url = `zk://mesos:(secret 3)@${SERVERS}/mesos`;
  const ofUrl = { text: "(secret 3)", path: "/etc/mesos/zk", pattern: ":(\\w+)@" };
  const secretFile = {
    path: "/etc/marathon/secret",
    namedBy: "mesos_authentication_secret_file",
    type: "file",
    isSecret: true,
    secret: "(secret 1)",
  } as const;
  const login = {
    mesos_authentication: "true",
    mesos_authentication_principal: "marathon",
    mesos_authentication_secret_file: secretFile.path,
  };
  const docker: Setting = { value: '{"auths": "(secret 6)"}', source: "argument", valueFile: "/etc/logins.json" };
  const { main, section } = await generated(
    inventory({
      master: master({ zk: url, credentials: "/etc/mesos/credentials" }, { secrets: [ofUrl] }),
      agents: [agent({ master: url, docker_config: docker }, { secrets: [{ text: url, path: "/etc/mesos-slave/master" }] })],
      frameworks: [
        marathon(
          { master: url, ...login },
          {
            files: [secretFile],
            secrets: [{ text: secretFile.secret, path: secretFile.path }],
            environment: settingsOf({ API_TOKEN: "(secret 5)" }),
          },
        ),
      ],
    }),
  );
  expect(main).toContain('zkAuthentication: { username: "mesos", password: Secret.fromFile("/etc/mesos/zk", { pattern');
  expect(main).toContain('secretFlags: { master: Secret.fromFile("/etc/mesos-slave/master") }');
  expect(main).toContain('authentication: { principal: "marathon", secret: Secret.fromFile("/etc/marathon/secret") }');
  expect(main).toContain('mesosRole: "*"');
  expect(main).toContain('docker_config: "file:///etc/logins.json"');
  expect(main).not.toMatch(/\(secret \d/);
  expect(section("Do this first")).toMatch(/^Do this first\n\n.*\n\n- .*API_TOKEN=\(secret 5\) is dropped\. No file.*\n\n$/);
});

test("frameworks that share a principal share its Secret, although each has its own file", async () => {
  const withLogin = (name: string, port: string) => {
    const file = { path: `/etc/${name}/secret`, namedBy: "mesos_authentication_secret_file", secret: "(secret 1)" };
    const login = { mesos_authentication: "true", mesos_authentication_principal: "mesos", [file.namedBy]: file.path };
    return marathon(
      { ...login, framework_name: name, http_port: port, zk: `zk://${SERVERS}/${name}` },
      { files: [{ ...file, type: "file", isSecret: true }], secrets: [{ text: file.secret, path: file.path }] },
    );
  };
  const { main } = await generated(
    inventory({
      master: master({ credentials: "/etc/mesos/credentials" }),
      frameworks: [withLogin("marathon", "8080"), withLogin("marathon-batch", "8081")],
    }),
  );
  const login = 'authentication: { principal: "mesos", secret: Secret.fromFile("/etc/marathon/secret") }';
  expect(main.match(/authentication: .*\}/g)).toEqual([login, login]);
});

test("a key file for each master does not make the other TLS settings a risk", async () => {
  const withTls = (n: number) => {
    const files = { LIBPROCESS_SSL_KEY_FILE: `/etc/ssl/${n}.key`, LIBPROCESS_SSL_CERT_FILE: `/etc/ssl/${n}.crt` };
    const environment = settingsOf({ ...files, LIBPROCESS_SSL_ENABLED: "true", LIBPROCESS_SSL_CIPHERS: "AES256-SHA" });
    return machine(`master-${n}`, 10 + n, [zooKeeper(n), master({}, { environment })]);
  };
  const { section } = await generated({ ...inventory(), machines: [1, 2, 3].map(withTls) });
  expect(section("Settings without a typed property")).toContain("LIBPROCESS_SSL_ENABLED");
  expect(section("Settings without a typed property")).not.toContain("would refuse");
});
