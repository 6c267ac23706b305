import { chmodSync } from "fs";
import { dirname, join } from "path";
import { missingGroovy } from "../fakes/jenkins/run-scripts";
import { RunningJenkins } from "../fakes/jenkins/running-jenkins";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { output, temporaryFolder } from "../support/tools";
import { machineOf, withJenkins } from "./jenkinses";

interface Launch {
  readonly hasShell: boolean;
  readonly command: string;
}

describeUnless(missingGroovy, "a Jenkins with a dockerImage", () => {
  const folder = temporaryFolder();
  let jenkins: RunningJenkins;

  /** Launches a build agent, and then ends its task with this message of Mesos. */
  const launch = (image: string, end = "Container exited with status 0") =>
    jenkins.evaluate<Launch>(`MesosApi.image = '${image}'
      def agent = plugin().stateMap.a = new MesosJenkinsAgent(plugin(), 'a')
      plugin().launch(512, true, '5ec4e7')
      agent.currentStatus = Optional.of('${end}')
      plugin().stateMap.remove('a')
      def info = master.calls.findAll { it.hasAccept() }.last().accept.getOperations(0).launch.getTaskInfos(0).command
      [hasShell: info.shell, command: info.value + info.argumentsList.join()]`);

  /** Returns the directory in which `java` starts, and the content of its program. */
  function run({ command }: Launch, directory: string, sandbox: string): string[] {
    const java = jenkins.write("/bin/java", '#!/bin/sh\nuntil [ "$1" = -jar ]; do shift; done; pwd; cat "$2"');
    const curl = jenkins.write("/bin/curl", '#!/bin/sh\nuntil [ "$1" = -o ]; do shift; done; printf %s "$3" > "$2"');
    [java, curl].forEach((program) => chmodSync(program, 0o755));
    const env = { PATH: `${dirname(java)}:${process.env.PATH}`, MESOS_SANDBOX: sandbox, TMPDIR: folder };
    return output("sh", ["-c", `cd ${directory}; ${command}`], { env }).split("\n");
  }

  beforeAll(async () => {
    jenkins = new RunningJenkins(folder, machineOf(withJenkins({ agentTemplates: [{ label: "java", dockerImage: "maven:3" }] })));
    await jenkins.start();
    await jenkins.evaluate("elect(new fake.Master(null))");
    await eventually(60, async () => expect(await jenkins.evaluate("plugin().subscribe('jenkins')")).toBe(true));
  });
  afterAll(() => jenkins.stop());

  test.each([0, 1, 137])("keeps the entry point and its single command after the exit status %i", async (status) => {
    await launch("wrapped", `Container exited with status ${status}`);
    expect(await launch("wrapped")).toEqual({ hasShell: false, command: expect.stringMatching(/^java [^;]+$/) });
  });

  test.each([126, 127])("replaces the entry point of only that image after the exit status %i", async (status) => {
    const image = `ordinary:${status}`;
    expect(await launch(image, `Container exited with status ${status}`)).toMatchObject({ hasShell: false });

    const later = [await launch(image), await launch("wrapped"), await launch(image)];
    expect(later.map(({ hasShell }) => hasShell)).toEqual([true, false, true]);
  });

  test("names an image in which a shell fails too, and tries its entry point again", async () => {
    await launch("empty", "Container exited with status 127");
    await launch("empty", "Container exited with status 127");

    expect(await launch("empty")).toMatchObject({ hasShell: false });
    await eventually(10, async () => expect(jenkins.log).toContain("Build agents cannot start in empty; add java and curl"));
  });

  describe("with a shell", () => {
    let task: Launch;
    beforeAll(async () => {
      await launch("plain", "Container exited with status 127");
      task = await launch("plain");
    });

    test("uses the image's directory, and the program that Mesos has fetched", () => {
      const sandbox = dirname(jenkins.write("/sandbox/agent.jar", "fetched"));
      expect(run(task, folder, sandbox)).toEqual([folder, "fetched"]);
    });

    test("works without access to the image's directory and to the sandbox", () => {
      // Not even root can write to this directory.
      const [directory, program] = run(task, "/proc/sys", join(folder, "missing"));
      expect([dirname(directory), program]).toEqual([folder, "http://ci/jnlpJars/agent.jar"]);
    });
  });
});
