import { mkdirSync, readFileSync, utimesSync, writeFileSync } from "fs";
import { join } from "path";
import { DockerEngine, MesosAgentPool } from "../../../lib";
import { runWithFakes } from "../../fakes/fake-commands";
import { inFolder, pathOf } from "../../support/tools";
import { withMasters } from "../clusters";
import { agent, CENTOS, contentOf, flagFiles } from "./agents";

const CLIENT = "/usr/local/sbin/mesos-docker";
const DROP_IN = "/etc/systemd/system/mesos-agent.service.d/docker-client.conf";
const SOCKET = "-H unix:///run/docker.sock";
const LIMITS = "--log-opt=max-size=10m --log-opt=max-file=3";

const machine = agent({ docker: DockerEngine.vendor() });

interface Engine {
  readonly driver?: string;
  /** A further line of `docker info`. */
  readonly info?: string;
  /** Cases of a shell's `case` for the client's arguments after the socket. */
  readonly answers?: string;
  /** Shell code that prints the percentage of the disk that is free. */
  readonly free?: string;
  readonly redirect?: string;
  /** What `systemctl show` prints for each unit. */
  readonly units?: Readonly<Record<"containerd" | "docker", string>>;
}

/** Calls the agent's client as Mesos does, with a fake engine. The client's files are in `folder`. */
function client(folder: string, call: string, { driver = "json-file", answers = "", free = "echo 90", ...engine }: Engine = {}) {
  const script = machine.file(CLIENT).content.replaceAll(/\/var\/lib|\/etc\/docker/g, folder);
  // The client's subshell inherits descriptor 3, so the run lasts until that process has ended too.
  const ran = runWithFakes(`exec 3>&1\n${engine.redirect ?? ""}\n${script}`, {
    args: `${SOCKET} ${call}`.split(" "),
    commands: {
      docker: `shift 2; case "$*" in info) printf ' Logging Driver: ${driver}\\n Docker Root Dir: /store\\n${engine.info ?? ""}' ;; ${answers} esac`,
      stat: `[ "$1" = -fc ] || exec ${pathOf("stat")} "$@"; echo "$2" | sed "s/%a/$(${free})/; s/%b/100/"`,
      logger: "cat > /dev/null",
      systemctl: `case $* in *containerd) echo '${engine.units?.containerd ?? ""}' ;; *) echo '${engine.units?.docker ?? ""}' ;; esac`,
    },
    real: ["awk", "cat", "cut", "find", "grep", "head", "mkdir", "rm", "sed", "sort", "touch"],
  });
  const calls = ran.calls.flatMap((each) => (each.startsWith("docker ") ? each.replace(`docker ${SOCKET} `, "") : []));
  return { ...ran, calls };
}

test("agents call the client, and Docker's own configuration stays untouched", () => {
  expect(contentOf(machine, DROP_IN)).toContain(`Environment=MESOS_DOCKER=${CLIENT}\n`);
  expect(flagFiles(machine).docker_remove_delay).toBe("1hrs");
  expect(machine.files.filter(({ path }) => /^\/etc\/docker|docker\.service/.test(path))).toEqual([]);
  expect(agent({ ...CENTOS, docker: DockerEngine.installed() }).text).toContain(`MESOS_DOCKER=${CLIENT}`);
});

test("the user's client replaces the library's for new tasks", () => {
  const own = agent({ docker: DockerEngine.vendor(), flags: { docker: "/opt/docker" } });
  expect([contentOf(own, DROP_IN), contentOf(own, CLIENT)]).toEqual([undefined, contentOf(machine, CLIENT)]);
});

test("passes other commands through", () => {
  const ran = inFolder((folder) => client(folder, "stop -t 3 c1", { answers: "stop*) echo c1; exit 4 ;;" }));
  expect(ran).toMatchObject({ calls: ["stop -t 3 c1"], stdout: "c1\n", status: 4 });
});

describe("a task's output", () => {
  const started = (options: string, driver?: string, daemonJson = "{}") =>
    inFolder((folder) => {
      writeFileSync(join(folder, "daemon.json"), daemonJson);
      return client(folder, `run ${options}`, { driver }).calls.at(-1);
    });

  test("reaches the executor, with the exit status", () => {
    const ran = inFolder((folder) => client(folder, "run nginx", { answers: "run*) echo out; echo err >&2; exit 7 ;;" }));
    expect(ran).toMatchObject({ stdout: "out\n", stderr: "err\n", status: 7 });
  });

  test("is limited in Docker's JSON log", () => {
    expect(started("nginx")).toBe(`run ${LIMITS} nginx`);
    expect(started("--name c --log-driver=json-file nginx", "journald")).toBe(
      `run ${LIMITS} --name c --log-driver=json-file nginx`,
    );
  });

  test("stays limited if the container's own arguments look like options", () => {
    const options = "--name c nginx --log-driver=none";
    expect(started(options)).toBe(`run ${LIMITS} ${options}`);
  });

  test.each([
    ["the engine's driver", "nginx", "journald", "{}"],
    ["the engine's limit", "nginx", "json-file", '{"log-opts": {"max-size": "1g"}}'],
    ["the task's driver", "--name c --log-driver=awslogs nginx", "json-file", "{}"],
    ["the task's limit", "--name c --log-opt=max-size=1g --log-driver=json-file nginx", "json-file", "{}"],
  ])("keeps %s", (_, options, driver, daemonJson) => {
    expect(started(options, driver, daemonJson)).toBe(`run ${options}`);
  });
});

describe("a task's variables", () => {
  const started = (options: string) =>
    inFolder((folder) => client(folder, `run ${options}`, { driver: "journald" }).calls.at(-1));

  test("lose the prefix that its parameter names, and nothing else changes", () => {
    const rest = "shop -e team_A=1 --variable-prefix=team_";
    expect(
      started(`-e PORT=31000 -e team_PORT=80 -e team_team_A=-e -v team_:/a --name c --variable-prefix=team_ --init ${rest}`),
    ).toBe(`run -e PORT=31000 -e PORT=80 -e team_A=-e -v team_:/a --name c --init ${rest}`);
  });

  test("keep their names without that parameter", () => {
    const options = "-e team_A=1 --name c shop --variable-prefix=team_";
    expect(started(options)).toBe(`run ${options}`);
  });
});

describe("a task's limit of open files", () => {
  const unit = (hard: number | string, soft = hard, state = "active") =>
    `LimitNOFILE=${hard}\nLimitNOFILESoft=${soft}\nActiveState=${state}`;
  const started = (containerd: string, options = "nginx", docker = "ExecStart=dockerd", daemonJson = "{}") =>
    inFolder((folder) => {
      writeFileSync(join(folder, "daemon.json"), daemonJson);
      return client(folder, `run ${options}`, { driver: "journald", units: { containerd, docker } }).calls.at(-1);
    });

  test("rises to containerd's hard limit, up to the kernel's default maximum", () => {
    expect(started(unit(524288, 1024))).toBe("run --ulimit=nofile=524288 nginx");
    expect(started(unit("infinity", 1024))).toBe("run --ulimit=nofile=1048576 nginx");
  });

  test("comes before the task's own, because Docker takes the last one", () => {
    expect(started(unit(524288, 1024), "--ulimit=nofile=99 nginx")).toBe("run --ulimit=nofile=524288 --ulimit=nofile=99 nginx");
  });

  test.each<[string, Parameters<typeof started>]>([
    ["an older containerd", [unit("infinity")]],
    ["an engine without containerd's unit", [unit(4096, 1024, "inactive")]],
    ["a limit in daemon.json", [unit(524288, 1024), "nginx", "", '{"default-ulimits": {"nofile": {}}}']],
    ["a limit in the engine's unit", [unit(524288, 1024), "nginx", "ExecStart=dockerd --default-ulimit nofile=9000"]],
  ])("stays with %s", (_, settings) => {
    expect(started(...settings)).toBe("run nginx");
  });
});

describe("an inspection", () => {
  const inspect = (what: string, version: string) =>
    inFolder((folder) =>
      client(folder, `inspect ${what}`, {
        answers: `version*) ${version} ;; inspect*) echo "API $DOCKER_API_VERSION"; exit 3 ;;`,
      }),
    );

  test.each([
    ["Docker 29", "echo 1.44.1.52", "1.51"],
    ["a later engine", "echo 1.40.1.100", "1.51"],
    ["Docker 28", "echo 1.24.1.51", ""],
    ["Docker 20", "echo 1.12.1.41", ""],
    ["an engine that has dropped the old API", "echo 1.52.1.60", ""],
    ["an engine that is down", "echo down >&2; exit 1", ""],
  ])("of an image selects the API for %s", (_, version, api) => {
    expect(inspect("nginx", version)).toMatchObject({ stdout: `API ${api}\n`, stderr: "", status: 3 });
  });

  test("of a container needs no further call", () => {
    expect(inspect("--type=container c1", "echo 1.44.1.52").calls).toEqual(["inspect --type=container c1"]);
  });
});

test("a new client restarts neither the agent nor Docker", () => {
  const { stack, masters } = withMasters();
  const { nodes } = new MesosAgentPool(stack, "Agents", { masters, docker: DockerEngine.vendor() });
  const { restartTriggers } = nodes._machines.builders[0].config;
  expect(restartTriggers.map(({ service }) => service)).toEqual(expect.arrayContaining(["docker", "mesos-agent"]));
  expect(restartTriggers.flatMap(({ inputs }) => inputs)).not.toContain(CLIENT);
});

describe("a pull", () => {
  const IMAGES = "images*) echo sha256:preloaded ;; 'ps -aqf ancestor=sha256:used') echo c1 ;;";
  const pull = (folder: string, name: string, free?: string) =>
    client(folder, `pull ${name}`, { free, answers: `${IMAGES} rmi*) touch $dir/$3 ;; inspect*) echo sha256:$4 ;;` });
  const removed = ({ calls }: { calls: string[] }) => calls.flatMap((call) => /^rmi -f sha256:(.*)/.exec(call)?.[1] ?? []);

  /** Pulls images on consecutive days long ago, and one just now. */
  function withImages(folder: string): void {
    ["preloaded", "used", "old", "newer"].forEach((name, day) => {
      expect(pull(folder, name).status).toBe(0);
      if (name !== "preloaded") {
        utimesSync(join(folder, "mesos-docker", `sha256:${name}`), day * 86_400, day * 86_400);
      }
    });
    pull(folder, "fresh");
  }

  test("removes the oldest unused images until the disk has room", () => {
    inFolder((folder) => {
      withImages(folder);
      expect(removed(pull(folder, "next"))).toEqual([]);
      const ran = pull(folder, "next", "[ -e $dir/sha256:old ] && echo 40 || echo 20");
      expect(removed(ran)).toEqual(["old"]);
      expect(ran.calls.indexOf("pull next")).toBeGreaterThan(ran.calls.indexOf("rmi -f sha256:old"));
    });
  });

  test("never removes images that are in use, new, or were on the machine before", () => {
    inFolder((folder) => {
      withImages(folder);
      expect(removed(pull(folder, "next", "echo 1"))).toEqual(["old", "newer"]);
      expect(() => readFileSync(join(folder, "mesos-docker", "sha256:preloaded"))).toThrow("ENOENT");
    });
  });

  test.each([
    ["measures containerd's disk if the images are there", "  driver-type: io.containerd.snapshotter.v1", ["old", "newer"]],
    ["ignores that disk otherwise", "", []],
  ])("%s", (_, info, expected) => {
    inFolder((folder) => {
      withImages(folder);
      mkdirSync(join(folder, "containerd"));
      const free = "[ $3 = /store ] && echo 90 || echo 1";
      expect(removed(client(folder, "pull next", { info, free, answers: IMAGES }))).toEqual(expected);
    });
  });

  test("records an image that arrives after Mesos has killed the client", () => {
    inFolder((folder) => {
      const answers = "pull*) kill -KILL $CLIENT ;; inspect*) echo sha256:late ;;";
      expect(client(folder, "pull late", { redirect: "export CLIENT=$$", answers }).status).not.toBe(0);
      expect(readFileSync(join(folder, "mesos-docker", "sha256:late"), "utf8")).toBe("");
    });
  });

  test("reports its failure to the agent", () => {
    const ran = inFolder((folder) => {
      mkdirSync(join(folder, "mesos-docker"));
      return client(folder, "pull missing", { answers: "pull*) echo not found >&2; exit 5 ;;" });
    });
    expect(ran).toMatchObject({ status: 5, stderr: "not found\n" });
  });
});
