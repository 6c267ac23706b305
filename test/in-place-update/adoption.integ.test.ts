import { previewScript } from "../../cli/commands/adopt/preview/check-scripts";
import { HostPreview, previewText } from "../../cli/commands/adopt/preview/preview-text";
import { MesosPackages } from "../../lib";
import { Secret } from "../../lib";
import { adoptingStack, Differences, HandBuiltHost, PASSWORD, scriptsOf, WEB } from "../fakes/adopt/hand-built";
import { missingForSandbox } from "../fakes/sandbox";
import { exists, failingAt, text } from "../fakes/sandbox/changed";
import { describeUnless } from "../support/describe-unless";
import { inFolder, missingTools } from "../support/tools";

const ORIGINALS = "/var/lib/mesos-constructs/adopted";

describeUnless([...missingForSandbox, ...missingTools("ip")], "the first apply on an adopted host", () => {
  let check: string;
  let update: string;
  beforeAll(async () => ({ check, update } = await scriptsOf()));

  const onHost = (action: (host: HandBuiltHost) => void) => inFolder((folder) => action(new HandBuiltHost(`${folder}/host`)));
  const preview = (host: HandBuiltHost, differences?: Differences): HostPreview => {
    const run = host.applyBesideDaemons(previewScript(check), differences);
    expect(run).toMatchObject({ status: 0, stderr: "" });
    expect(run.stdout).not.toContain(PASSWORD);
    return { hostname: "host-1", ...JSON.parse(run.stdout) };
  };
  const withoutProc = (state: string[]) => state.filter((line) => !line.startsWith("/proc"));

  test("the preview changes nothing, and lists exactly the files that the update keeps copies of", () =>
    onHost((host) => {
      const before = host.state;
      const found = preview(host);
      expect(found.refusals).toEqual([]);
      expect(withoutProc(host.state)).toEqual(before);
      expect(exists(host, "/var/lib/mesos-constructs")).toBe(false);
      const shown = previewText([found, { ...found, hostname: "host-2" }]);
      expect(shown).toMatch(
        /^host-1, host-2\n[^]* change +\/etc\/default\/marathon .*\n +- MARATHON_HTTP_CREDENTIALS=\(secret\)\n +\+ LIBPROCESS_IP=/,
      );
      expect(shown).toMatch(/\/etc\/mesos\/zk .*\n +- zk:\/\/localhost:2181\/mesos\n +\+ zk:\/\/10.10.0.1:2181\/mesos\n/);
      expect(shown).toContain("- API_TOKEN=(secret)\n");
      expect(shown).toMatch(/quorum.dpkg-dist .*\n {2}\w/);

      const run = host.applyBesideDaemons(update);
      expect(run).toMatchObject({ status: 0, stderr: "" });
      expect(run.stdout).not.toContain(PASSWORD);
      const copies = host.files.paths.filter(
        (path) => path.startsWith(ORIGINALS) && host.files.entry(path)?.content !== undefined,
      );
      const listed = found.actions?.filter(([verb, path]) => ["change", "delete"].includes(verb) && !path.endsWith("/"));
      expect(copies.map((path) => path.slice(ORIGINALS.length)).sort()).toEqual(listed?.map(([, path]) => path).sort());
      expect(text(host, `${ORIGINALS}/etc/default/marathon`)).toContain(PASSWORD);

      const log = host.takeLog();
      expect(log.filter((line) => /^(apt-get|curl|apt-helper)/.test(line))).toEqual([]);
      expect(log.filter((line) => /^(restart|stop zookeeper)/.test(line))).toEqual([
        "stop zookeeper.service",
        ...["zookeeper", "mesos-master", "mesos-slave", "marathon"].map((name) => `restart ${name}.service`),
      ]);
      expect(exists(host, "/etc/zookeeper/conf_example/environment")).toBe(true);
      expect(exists(host, "/etc/apt/sources.list.d")).toBe(false);
      expect(text(host, "/local/lib/systemd/system/mesos-slave.service")).toContain("KillMode=process");
      expect(exists(host, "/etc/systemd/system/mesos-slave.service")).toBe(false);
      expect(["reset", "limits"].map((name) => exists(host, `/etc/systemd/system/mesos-slave.service.d/${name}.conf`))).toEqual([
        false,
        true,
      ]);
      expect(["resources", "attributes/disk"].map((name) => text(host, `/etc/mesos-slave/${name}`))).toEqual([
        expect.stringContaining("cpus"),
        "ssd\n",
      ]);
      expect(host.run("stat", "-c", "%U %F", "/var/lib/zookeeper/version-2/log.1", "/var/lib/zookeeper/myid").stdout).toBe(
        "zookeeper regular file\n".repeat(2),
      );
      expect(host.files.entry("/opt/marathon")?.target).toBe("/opt/marathon-1.8.222");
      expect(text(host, "/var/lib/mesos-constructs/health.json")).toContain("mntr");

      expect(host.run("/usr/local/sbin/write-secrets", "/etc/mesos-constructs/secrets.json").status).toBe(0);
      expect(text(host, "/etc/marathon/secrets")).toContain(`"admin:${PASSWORD}"`);
      expect(host.apply(update).stdout).toBe("mesos-constructs: host-1: nothing to change\n");
      expect(host.apply(check)).toMatchObject({ status: 0, stdout: expect.stringContaining("already manages") });

      // As if the stack had left Marathon out so far.
      const forget = "sed -i /marathon/d /var/lib/mesos-constructs/files";
      host.write("/etc/default/marathon", `MARATHON_HTTP_CREDENTIALS=admin:${PASSWORD}\n`);
      host.run("sh", "-c", `${forget} /var/lib/mesos-constructs/services`);
      expect(preview(host, { args: { marathon: ["--mesos_role", "services"] } }).refusals).toEqual([
        expect.stringContaining("mesos_role"),
      ]);
      host.run("systemctl", "stop", "marathon");
      expect(host.apply(update)).toMatchObject({ status: 0, stdout: expect.not.stringContaining(PASSWORD) });
    }));

  test("a zoo.cfg with a password has a diff, and its keystore is not deleted", async () => {
    const secretFlags = { "ssl.keyStore.password": Secret.fromFile("/etc/keystore-password") };
    const flags = { "ssl.keyStore.location": "/etc/mesos-master/ks.jks" };
    const scripts = await scriptsOf(adoptingStack(undefined, {}, [{ flags, secretFlags }]));
    onHost((host) => {
      const files = {
        "/etc/mesos-master/ks.jks": "plum2",
        "/etc/zookeeper/conf_example/zoo.cfg": "dataDir=/var/lib/zookeeper\nssl.trustStore.password plum3\n",
        "/etc/default/marathon":
          'MARATHON_HTTP_CREDENTIALS=admin:plum8\nDB_PASSWORD="a\\\nplum4"\nA=1 # admin:plum5\nS3=x9Kq2LmZ7vB1nR/plum6\n',
        "/etc/systemd/system/marathon.service": "[Service]\nExecStart=/bin/marathon --ssl_keystore_password \\\n  plum7\n",
      };
      Object.entries(files).forEach(([path, content]) => host.write(path, content));
      expect(host.applyBesideDaemons(previewScript(scripts.check)).stdout).toContain("a secret is not available");
      host.write("/etc/keystore-password", "plum1");
      const { stdout, stderr } = host.applyBesideDaemons(previewScript(scripts.check));
      expect(stderr).toBe("");
      expect(stdout).not.toContain("plum");
      expect(JSON.parse(stdout)).toMatchObject({
        diffs: { "/etc/zookeeper/conf/zoo.cfg": expect.arrayContaining(["+ ssl.keyStore.password=(secret)"]) },
        refusals: expect.arrayContaining([expect.stringContaining("names /etc/mesos-master/ks.jks, which would be deleted")]),
      });
    });
  });

  test("refuses an agent that a restart would leave running", () =>
    onHost((host) => {
      host.write("/fake/main-pid", "MainPID=99999\n");
      expect(preview(host).refusals).toEqual([expect.stringContaining("mesos-slave: it is not the main process")]);
    }));

  test("the update waits for a Marathon that has exited during the update of a different host", () =>
    onHost((host) =>
      expect(host.applyBesideDaemons(update, { restarting: "marathon" })).toMatchObject({ status: 0, stderr: "" }),
    ));

  test("finds everything that would lose data, IDs, or tasks", () =>
    onHost((host) => {
      host.write("/fake/packages/mesos", "1.9.0-2.0.1\n");
      host.run("ln", "-s", "/tmp/logs", "/var/log/zookeeper");
      host.write(
        "/etc/zookeeper/conf_example/zoo.cfg",
        "dataDir=/var/lib/zookeeper\ndataLogDir=/srv/log\nserver.1=a:1:2\nserver.2=b:1:2\n",
      );
      const { refusals } = preview(host, {
        args: {
          "mesos-master": [
            "--quorum=2",
            "--work_dir=/srv/master",
            `--zk=zk://me:${PASSWORD}@localhost:2181/other`,
            "--authenticate",
          ],
          "mesos-slave": ["--attributes=disk:ssd;disk:hdd", "--containerizers=docker,mesos"],
          marathon: ["-cp", "/srv/marathon-1.4.jar", "--mesos_role", "services", "--http_credentials", "admin:other"],
        },
        answers: {
          "/state": {
            hostname: "host-1",
            pid: "slave(1)@10.9.0.1:5051",
            frameworks: [{ id: "1", name: "spark", checkpoint: false, executors: [{}] }],
          },
        },
      });
      expect(refusals).toEqual(
        [
          "the package mesos is 1.9.0-2.0.1",
          "marathon: it runs /srv/marathon-1.4.jar",
          "marathon: mesos_role would change from services",
          "marathon: the login of its API would change",
          "mesos-master: work_dir would change from /srv/master",
          "mesos-master: authenticate_frameworks would be turned off",
          "mesos-master: its znode would change from /other to /mesos",
          "mesos-master: its login to ZooKeeper would change",
          "mesos-master: its quorum is 2",
          "set `fqdn` of the host to host-1",
          "its address would change from 10.9.0.1 to 10.10.0.1",
          "it has the attribute disk twice",
          "mesos-slave: it would get a new ID (attribute disk: hdd -> ssd)",
          "mesos-slave: containerizers would change from docker,mesos to mesos",
          "mesos-slave: a restart would end the tasks of spark",
          "zookeeper: dataLogDir would change from /srv/log",
          "zookeeper: its members would change from the IDs 1, 2 to 1",
          "zookeeper: the library's unit cannot see /tmp/logs",
        ].map((part) => expect.stringContaining(part)),
      );
    }));

  test("refuses a directory that ZooKeeper's sandbox would make read-only, and resolves a daemon's relative paths", () =>
    onHost((host) => {
      host.run("ln", "-s", "/usr/local/zookeeper/logs", "/var/log/zookeeper");
      const { refusals } = preview(host, { args: { "mesos-slave": ["--jwt_secret_key=keys/jwt"] } });
      expect(refusals).toContainEqual(expect.stringContaining("cannot write to /usr/local/zookeeper/logs"));
      expect(refusals).toContainEqual(expect.stringMatching(/jwtSecretKey to \/\S*keys\/jwt/));
    }));

  test("the check fails for a changed application, and the update checks its host again", () =>
    onHost((host) => {
      const before = host.state;
      const changed = host.applyBesideDaemons(check, {
        answers: { "/v2/apps/web": { app: { ...WEB, cmd: `serve ${PASSWORD}` } } },
      });
      expect(changed).toMatchObject({
        status: 1,
        stderr: expect.stringMatching(/\/web would be deployed again.*\(\/web\.cmd\)/),
      });
      const deleted = host.applyBesideDaemons(update, { answers: { "/v2/apps/web": null } });
      expect(deleted).toMatchObject({ status: 1, stderr: expect.stringMatching(/\/web: .* no running value/) });
      expect(withoutProc(host.state)).toEqual(before);
    }));

  test("a host with daemons in other units, or with their data, is not new", () =>
    onHost((host) => {
      host.run("sh", "-c", "rm -r /fake/active/* /etc/mesos* /etc/zookeeper /etc/default /etc/systemd /var/lib/zookeeper");
      const withData = host.apply(previewScript(check));
      expect(withData.stdout).toContain('"refusals"');
      host.run("rm", "-r", "/var/lib/agent");
      expect(host.apply(previewScript(check)).stdout).toContain("it is a new host");
      expect(host.applyBesideDaemons(check).stderr).toContain("cannot be adopted");
    }));

  test("does not stop a ZooKeeper that may be in use, and checks only its own members", () =>
    onHost((host) => {
      const masking = check.replace(/^MASKED=.*/m, "MASKED=zookeeper");
      expect(JSON.parse(host.apply(previewScript(masking)).stdout)).toMatchObject({
        refusals: expect.arrayContaining([expect.stringContaining("zookeeper runs here")]),
        actions: expect.arrayContaining([["stop", "zookeeper", expect.anything()]]),
      });
      const withDeadMaster = check.replace(/("kind":"mesos-master".*?"others":\[)/, '$1"http://10.10.0.1:5059"');
      expect(withDeadMaster).not.toBe(check);
      expect(host.applyBesideDaemons(withDeadMaster)).toMatchObject({ status: 0 });
    }));

  test("starts ZooKeeper again if it fails in between, with its old unit if the new one is missing", () =>
    onHost((host) => {
      const unit = "/etc/systemd/system/zookeeper.service";
      host.write(unit, "[Service]\nExecStart=/opt/zk/start\n");
      const run = host.applyBesideDaemons(update.replace(/^ *update_outbound$/m, "false"));
      expect(run).toMatchObject({ status: 1, stdout: expect.stringContaining("starting zookeeper again") });
      expect(host.takeLog().filter((line) => /^(stop|start) zookeeper/.test(line))).toEqual([
        "stop zookeeper.service",
        "start zookeeper.service",
      ]);
      expect(text(host, unit)).toContain("/opt/zk/start");
      expect(host.applyBesideDaemons(update)).toMatchObject({ status: 0, stderr: "" });
      expect(exists(host, unit)).toBe(false);
    }));

  test("links software into a new directory before it stops a service", () =>
    onHost((host) => {
      const elsewhere = update.replace("\n/opt/marathon /opt/marathon-1.8.222\n", "\n/opt/new/marathon /opt/marathon-1.8.222\n");
      expect(host.applyBesideDaemons(failingAt(elsewhere, "take_over_zookeeper")).status).toBe(1);
      expect(host.files.entry("/opt/new/marathon")?.target).toBe("/opt/marathon-1.8.222");
    }));

  test("resumes after an interruption, and later swaps the packages before it stops the old agent", async () => {
    const upgrade = (await scriptsOf(adoptingStack(MesosPackages.clusterd()))).update;
    onHost((host) => {
      expect(host.applyBesideDaemons(failingAt(update, "restart zookeeper")).status).toBe(1);
      const resumed = host.applyBesideDaemons(update, { args: { "mesos-slave": ["--port=5052"] } });
      expect(resumed).toMatchObject({ status: 1, stderr: expect.stringContaining("port 5052 -> 5051") });
      expect(host.applyBesideDaemons(update)).toMatchObject({ status: 0, stderr: "" });
      expect(text(host, `${ORIGINALS}/etc/mesos/zk`)).toBe("zk://localhost:2181/mesos\n");
      host.write("/fake/contents-of-mesos", "/opt/jdk/libmesos.so\n");
      expect(host.apply(upgrade)).toMatchObject({ status: 1, stderr: expect.stringContaining("set nativeJavaLibrary") });
      host.write("/fake/contents-of-mesos", "/usr/lib/libmesos.so\n");
      host.takeLog();
      expect(host.apply(upgrade)).toMatchObject({ status: 0, stderr: "" });
      expect(
        host
          .takeLog()
          .filter((line) => /install .*mesos|(restart|disable) mesos-(agent|slave)/.test(line))
          .slice(0, 3),
      ).toEqual(["apt-get install aventer-mesos=1.11.0-0.9.0*", "apt-get install mesos-", "disable mesos-slave.service"]);
      expect(host.state).toContain("active mesos-agent.service");
      expect(host.apply(upgrade).stdout).toContain("nothing to change");
      expect(
        host.files.paths.filter((path) => /^\/etc\/apt\/(keyrings|sources.list.d)\/.*(\.list|\.asc)$/.test(path)),
      ).toHaveLength(2);
    });
  });
});
