import { Argument, Command, InvalidArgumentError } from "commander";
import { Failure } from "../../failure";
import { handlingInterrupts, withFolder } from "../../subprocess/subprocess";
import { chosenCluster, ClusterOptions, SESSION_NEEDS, STACK_OPTION } from "../../tasks/cluster-option";
import { Relays } from "../../tasks/relays";
import { print, printError } from "../../terminal/output";
import { openInBrowser } from "./browser";
import { jenkinsLoginAdvice } from "./jenkins-login";
import { UiServer } from "./server";
import { SITE_NAMES, SiteName, siteOf } from "./sites";

interface UiOptions extends ClusterOptions {
  readonly port?: number;
  readonly open: boolean;
}

export function uiCommand(): Command {
  return new Command("ui")
    .summary("open a web UI of the cluster on localhost")
    .description(
      "Serves the leader's web UI on loopback until Ctrl-C, and prints its address. The address contains a key, so keep it to yourself. " +
        "Mesos and Marathon need no further login. " +
        SESSION_NEEDS,
    )
    .addArgument(new Argument("[service]", "whose UI to open").choices(SITE_NAMES).default("mesos"))
    .option("--port <number>", "the local port (default: a free one)", portNumber)
    .option("--no-open", "only print the address")
    .option(...STACK_OPTION)
    .action((name: SiteName, _, command: Command) => ui(name, command.optsWithGlobals<UiOptions>()));
}

function portNumber(text: string): number {
  if (!/^\d+$/.test(text) || Number(text) < 1024 || Number(text) > 65535) {
    throw new InvalidArgumentError("Use a number from 1024 to 65535.");
  }
  return Number(text);
}

async function ui(name: SiteName, { port = 0, open, ...options }: UiOptions): Promise<void> {
  const cluster = await chosenCluster(options);
  await Relays.during(async (relays) => {
    const site = siteOf(name, cluster, relays);
    const { status, body } = await site.send("/", { method: "GET" });
    body.destroy();
    if (status === 401 || status >= 500) {
      throw new Failure(`${name} returned HTTP ${status}`, `run ${cluster.command("status")}`);
    }
    const server = await UiServer.start(site, port);
    await withFolder(async (folder) => {
      let stop = () => {};
      const stopped = new Promise<void>((resolve) => (stop = resolve));
      if (open && process.stdout.isTTY) {
        openInBrowser(server.gate.loginUrl, folder);
      }
      print(server.gate.loginUrl);
      if (name === "jenkins") {
        jenkinsLoginAdvice(cluster, options).forEach((line) => printError(line));
      }
      printError(`serving the UI of ${name} at this address until Ctrl-C`);
      await handlingInterrupts(
        () => {
          stop();
          return true;
        },
        () => stopped,
      );
    }).finally(() => server.close());
  });
}
