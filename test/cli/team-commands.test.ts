import { gunzipSync } from "zlib";
import { Testing } from "cdktf";
import { logsCommand } from "../../cli/commands/logs/command";
import { runCommand } from "../../cli/commands/run/command";
import { MesosCluster } from "../../lib";
import { SENDING } from "../../lib/contracts/teams/call";
import { RUN_RESULT, RUN_STREAMS } from "../../lib/contracts/teams/request";
import { FakeProgram, Invocation } from "../fakes/fake-programs";
import { COMMANDS, InProcess } from "../fakes/operations/in-process";
import { newStack } from "../support/cluster";

COMMANDS.push(logsCommand, runCommand);

const app = Testing.app();
for (const clusterName of ["prod", "staging"]) {
  MesosCluster.fromClusterAttributes(newStack(clusterName, app), "Cluster", { clusterName, teamName: "shop" });
}
app.synth();

function line(task: string, message: string, secondsAgo = 0) {
  const logStreamName = `${task}.instance-1f0c9a2e-0000-4000-8000-123456789012._app.1`;
  return { eventId: message, logStreamName, message, timestamp: Date.now() - secondsAgo * 1000 };
}

let events: Array<ReturnType<typeof line>>;
let logGroup: string;
let computer: InProcess;

const sh = jest.fn<string, [Invocation]>();

const aws: FakeProgram = ({ args }) => {
  if (args[0] !== "logs") {
    return JSON.stringify({ Account: "123456789012", Parameter: { Value: JSON.stringify({ logGroup }) } });
  }
  const [group, prefix, since] = args.slice(-3).map((each) => each.split("=")[1]);
  if (group !== "/shop") {
    throw new Error("AccessDenied");
  }
  const found = events.filter((each) => each.logStreamName.startsWith(prefix) && each.timestamp >= Number(since));
  return JSON.stringify({ events: found });
};

const command = (...args: string[]) => computer.run(["--output", app.outdir, ...args]);
const inProd = (name: string, ...args: string[]) => command(name, "--stack=prod", ...args);
const printed = (...lines: string[]) => lines.map((text) => `1f0c9a2e.1 | ${text}\n`).join("");
const failure = (text: string) => ({ status: 1, stderr: expect.stringContaining(text) });

beforeEach(() => {
  computer = new InProcess(app.outdir, { aws, sh });
  logGroup = "/shop";
  events = [
    line("shop_web", "oldest", 90_000),
    line("shop_web", "old", 3000),
    line("shop_web", "new"),
    line("shop_report_20300101000000AbCdE", "report"),
    line("shop_report_daily_20300101000000AbCdE", "different job"),
    line("shop_run-1", "migrated"),
  ];
});

describe("logs in a team's project", () => {
  test.each([
    ["/shop/web", printed("old", "new")],
    ["shop.report", printed("report")],
  ])("prints the last lines of %s", async (id, stdout) => {
    expect(await inProd("logs", id, "--tail=2")).toMatchObject({ status: 0, stdout });
  });

  test("follows each line once, even a late one", async () => {
    computer.onPause = () => {
      events.push(line("shop_web", "late", 20));
      computer.onPause = () => computer.interrupt();
    };
    expect((await inProd("logs", "/shop/web", "--tail=1", "--follow")).stdout).toBe(printed("new", "late"));
  });

  test("says what it cannot do", async () => {
    expect(await command("logs", "/shop/web")).toMatchObject(failure("--stack"));
    expect(await inProd("logs", "/shop-x/web")).toMatchObject(failure("does not belong to the team shop"));
    expect(await inProd("logs", "/shop/web", "--raw")).toMatchObject(failure("--raw needs access"));
    expect(await inProd("logs", "/shop/web", "--task=1f0c9a2e.2")).toMatchObject(failure("has no output"));
    logGroup = "";
    expect(await inProd("logs", "/shop/web")).toMatchObject(failure("taskLogs"));
  });
});

describe("run in a team's project", () => {
  const started = [SENDING, `${RUN_STREAMS}shop_run-1.`];
  const words = ["./migrate", "it's $HOME"];

  function migrate(lines: readonly string[]) {
    sh.mockReset().mockReturnValue(lines.join("\n"));
    return inProd("run", "/shop/web", "--", ...words);
  }

  test.each([
    [0, `${RUN_RESULT}0`],
    [3, `${RUN_RESULT}3`],
    [1, `${RUN_RESULT}123`],
    [125, ""],
  ])('exits with %d after "%s"', async (status, last) => {
    expect(await migrate([...started, last])).toMatchObject({ status, stdout: "migrated\n" });

    const { DOCUMENT, REGION, AWS_MAX_ATTEMPTS, REQUEST = "" } = sh.mock.calls[0][0].env ?? {};
    expect([DOCUMENT, REGION, AWS_MAX_ATTEMPTS]).toEqual(["mesos-constructs.prod.shop", "eu-west-1", "1"]);
    expect(JSON.parse(String(gunzipSync(Buffer.from(REQUEST, "base64")))).command).toEqual(words);
  });

  test("tells missing output from a failure", async () => {
    logGroup = "/denied";
    expect((await migrate([...started, `${RUN_RESULT}0`])).status).toBe(123);
  });

  test("says that nothing has run if no machine has answered", async () => {
    expect(await migrate([])).toMatchObject(failure("has not run"));
  });
});
