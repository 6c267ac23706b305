import { execFile } from "child_process";
import { promisify } from "util";
import { eventually } from "../../../support/eventually";
import { withCommands } from "../commands";
import { RunningCluster } from "../running-cluster";

const PRINT_DIGEST = 'printf %s "$PASSWORD" | sha256sum | cut -c -64';

/**
 * Uses `shell`, `logs --follow`, `ui`, and `run` on a hardened cluster, and leaves its applications as they were.
 *
 * @param application runs `web-server.py`, with a variable `PASSWORD` that has this SHA-256 digest
 */
export async function dailyWork(running: RunningCluster<never>, application: string, digest: string): Promise<void> {
  await withCommands(running, async ({ operator, run, start }) => {
    const openUi = async (name: string) => {
      const address = await start("ui", name).prints(/http:\S+(?=\n)/);
      const cookie = `mesos-constructs=${address.replace(/.*\//, "")}`;
      // The command listens in the network of the operator's computer.
      const curl = [`--net=${running.bench.namespaces.internet}`, "curl", "-fsS", "--noproxy", "*", "-b", cookie];
      return async (path: string) =>
        JSON.parse((await promisify(execFile)("nsenter", [...curl, new URL(address).origin + path])).stdout);
    };
    const [mesos, marathon] = [await openUi("mesos"), await openUi("marathon")];
    const applications = async () => (await marathon("/v2/apps")).apps.map(({ id }: { id: string }) => id);
    const before = await applications();
    expect(before).toContain(application);

    const logs = start("logs", application, "--follow");
    const shell = start("shell", application);
    shell.child.stdin?.end(`id -un; ${PRINT_DIGEST}; curl -s -o /dev/null "http://127.0.0.1:$PORT0/from/$MESOS_TASK_ID"`);
    expect(await shell.ended).toMatchObject({ status: 0, stdout: `tasks\n${digest}\n` });
    const id = await logs.prints(/(?<=^\w{8}\.\d+ \| .*GET \/from\/)\S+(?= HTTP)/m);

    const { slaves, frameworks } = await mesos("/master/state");
    const task = frameworks.flatMap(({ tasks }: { tasks: object[] }) => tasks).find((each: { id: string }) => each.id === id);
    const { hostname } = slaves.find((agent: { id: string }) => agent.id === task.slave_id);
    const file = `/frameworks/${task.framework_id}/executors/${id}/runs/latest/stderr`;
    expect((await mesos(`/.cluster/${hostname}:5051/files/read?path=${file}&offset=0`)).data).toContain(`/from/${id}`);

    const migration = await run("run", application, "--", "sh", "-c", `${PRINT_DIGEST}; echo ran >> /tmp/migrations; exit 3`);
    expect(migration).toMatchObject({ status: 3, stdout: expect.stringContaining(digest) });
    expect(await applications()).toEqual(before);

    const abandoned = start("run", application, "--", "sh", "-c", "echo begun; exec sleep 987");
    await abandoned.prints(/^begun$/m);
    const onAgents = async (script: string) =>
      (
        await Promise.all(slaves.map((agent: { hostname: string }) => running.machine(agent.hostname.split(".")[0]).run(script)))
      ).join("");
    expect(await onAgents("pgrep -fx 'sleep 987' || :")).toMatch(/^\d+\s*$/);
    operator.kill();
    await eventually(120, async () =>
      expect([await applications(), await onAgents("pgrep -fx 'sleep 987' || :")]).toEqual([before, ""]),
    );
    expect((await onAgents("cat /tmp/migrations 2> /dev/null || :")).trim()).toBe("ran");

    // Two lines of each master.
    expect(await run("logs", "mesos-master", "--tail", "2")).toMatchObject({
      status: 0,
      stdout: expect.stringMatching(/^((\S+) \| .+\n\2 \| .+\n(?!\2 ))+$/),
    });
  });
}
