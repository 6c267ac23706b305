import { Argument, Command, InvalidArgumentError } from "commander";
import { Cluster } from "../../cluster/cluster";
import { Failure } from "../../failure";
import { StackOptions } from "../../stacks/stacks";
import { handlingInterrupts, withFolder } from "../../subprocess/subprocess";
import { STACK_OPTION } from "../../tasks/mesos";
import { Relays } from "../../tasks/relays";
import { print, printError } from "../../terminal/output";
import { openInBrowser } from "./browser";
import { UiServer } from "./server";
import { SITE_NAMES, SiteName, siteOf } from "./sites";

interface UiOptions extends StackOptions {
  readonly stack?: string;
  readonly port?: number;
  readonly open: boolean;
}

export function uiCommand(): Command {
  return new Command("ui")
    .summary("open a web UI of the cluster on localhost")
    .description(
      "Serves the leader's web UI on loopback until Ctrl-C, and prints its address. The address contains a key, so keep it to yourself. " +
        "Mesos and Marathon need no further login. " +
        "Needs Terraform and the machines' access, and for Systems Manager the AWS CLI with its Session Manager plugin.",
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

async function ui(name: SiteName, { stack, port = 0, open, ...options }: UiOptions): Promise<void> {
  const cluster = await Cluster.find(options, stack === undefined ? [] : [stack]);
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
