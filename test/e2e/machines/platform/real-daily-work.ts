import { eventually } from "../../../support/eventually";
import { Chromium, Tab } from "../../../support/services/chromium";
import { withCommands } from "../commands";
import { RunningCluster } from "../running-cluster";

/** What `web-server.py` logs for each health check. */
const CHECK = "GET /health";

/**
 * Kills the task of an application on an agent, and reads about it with `logs --follow` and `logs --previous`.
 *
 * @param application runs `web-server.py` with health checks
 */
export function logsOfCrash(running: RunningCluster<never>, application: string, agent: string): Promise<void> {
  return withCommands(running, async ({ run, start }) => {
    const logs = start("logs", application, "--follow", "--tail", "1");
    await logs.prints(new RegExp(CHECK));
    await running.machine(agent).run("kill -KILL $(pgrep -u tasks -f '^python3 -c')");
    const ending = await logs.prints(/\w{8}\.\d+ ended at \S+ with TASK_FAILED: Command terminated with signal Killed.*/);
    const [instance, attempt] = ending.split(/[. ]/);
    const successor = `${instance}\\.${Number(attempt) + 1}`;
    await logs.prints(new RegExp(`${successor} started\n[^]*^${successor} \\| .*${CHECK}`, "m"));

    const { status, stdout, stderr } = await run("logs", application, "--previous");
    expect([status, stderr, stdout]).toEqual([0, expect.stringContaining(ending), expect.stringContaining(CHECK)]);
    expect([...new Set(stdout.match(/^\S+/gm))]).toEqual([`${instance}.${attempt}`]);
  });
}

/** Starts a job that succeeds and one that fails with `run`, and reads the output of the first with `logs`. */
export function runsOfJobs(
  running: RunningCluster<never>,
  good: { readonly id: string; readonly output: string },
  bad: { readonly id: string; readonly status: number },
): Promise<void> {
  return withCommands(running, async ({ run }) => {
    const printsOutput = { status: 0, stdout: expect.stringContaining(good.output), stderr: expect.any(String) };
    expect(await run("run", good.id)).toEqual(printsOutput);
    expect(await run("run", bad.id)).toMatchObject({ status: bad.status, stderr: expect.stringContaining("TASK_FAILED") });
    // A scheduled run can just have begun.
    await eventually(120, async () => expect(await run("logs", good.id)).toEqual(printsOutput));
  });
}

/** Follows the links of Mesos' own UI to a file of a task, and to the task's agent. */
export function sandboxInBrowser(running: RunningCluster<never>, application: string): Promise<void> {
  return withCommands(running, async ({ start }) => {
    const address = await start("ui", "mesos").prints(/http:\S+(?=\n)/);
    // The command listens in the network of the operator's computer.
    const browser = new Chromium(["nsenter", `--net=${running.bench.namespaces.internet}`]);
    try {
      const page = await browser.open(address);
      const shows = (expression: string, text: RegExp) =>
        eventually(180, async () => expect(await page(expression)).toMatch(text));
      await click(page, `a[href*="/tasks/${application.slice(1)}."]`, "Sandbox");
      // The viewer has its own window.
      await page("window.open = ((open) => (...args) => (window.viewer = open(...args)))(window.open.bind(window))");
      await click(page, "#listing a", "stderr");
      await shows("viewer.document.body.innerText", new RegExp(CHECK));
      const download = `document.querySelector('a[href*="/files/download"][href$="stderr"]').href`;
      await shows(`fetch(${download}).then((response) => response.text())`, new RegExp(CHECK));
      await click(page, ".breadcrumb a", "Agent");
      await shows("document.body.innerText", /Frameworks[^]*marathon/);
    } finally {
      await browser.stop();
    }
  });
}

/** Waits for the first visible link that matches, and clicks it. */
function click(page: Tab, selector: string, text: string): Promise<void> {
  const link = `[...document.querySelectorAll('${selector}')].find((link) => link.checkVisibility() && link.innerText.trim() === "${text}")`;
  const script = `${link} === undefined ? document.body.innerText : (${link}.click(), "clicked")`;
  return eventually(180, async () => expect(await page(script)).toBe("clicked"));
}
