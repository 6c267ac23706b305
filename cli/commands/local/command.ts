import { Command } from "commander";
import { PLAIN_COMMAND } from "../../../lib/core/command";
import { Failure } from "../../failure";
import { LAUNCHER } from "../../launcher";
import { changesProject, LOCKING_COMMANDS } from "../../software/write-lock";
import { YES_OPTION } from "../../terminal/confirm";
import { print, printError } from "../../terminal/output";
import { runAttached } from "./attached";
import { CACHE, Emulator } from "./emulator";
import { Engine, ENGINE_VARIABLE } from "./engine";
import { IMAGES, REGISTRY_VARIABLE } from "./images";
import { joinCluster } from "./join";
import { printOverview } from "./overview";
import { synthesize } from "./synthesize";
import { up } from "./up";
import { Workspace } from "./workspace";

export function localCommand(): Command {
  const local = new Command("local")
    .summary("run this project's machines on this computer, in an emulated AWS")
    .description(
      "Boots the machines of this project in one privileged container of Docker or Podman. Your AWS account and your state stay untouched. " +
        `${ENGINE_VARIABLE} selects the engine, and ${REGISTRY_VARIABLE} the source of the images of Ubuntu and Debian.`,
    );

  local
    .command("up")
    .description("deploy all stacks into the emulated AWS, boot their machines, and print their addresses")
    .option("--packages <folder>", "take .deb packages and other downloads from this folder instead of their servers")
    .option("--image <name>", "boot this container image instead of the stack's system, such as debian:12")
    .option("--no-deploy", "only start the emulated AWS, so that you can create what your stacks look up")
    .option("--ignore-memory", "start even if the machines need more memory than is free")
    .option(...YES_OPTION)
    .action(up);

  local
    .command("join")
    .description("in a team's project: use the local cluster of the platform's project, until local down")
    .argument("<folder>", "the folder in which you have run local up")
    .action(joinCluster);

  local
    .command("run")
    .description("run a command against the local cluster, such as: local run -- npm run deploy")
    .usage("-- <command...>")
    .argument("<command...>", "a program and its arguments")
    .showHelpAfterError("Put -- before your command.")
    .action(run);

  local
    .command("list")
    .description("print the machines, and the addresses of web UIs and applications")
    .action(() => printOverview(new Workspace(new Workspace().platform)));

  const switches = [
    [
      "power-off",
      "<machines...>",
      "cut the power of machines (host names or instance IDs), without a shutdown",
      "power",
      false,
      "Powered off",
    ],
    ["power-on", "<machines...>", "boot stopped machines (host names or instance IDs)", "power", true, "Powered on"],
    ["cut-off", "<zones...>", "drop all packets into and out of availability zones", "zones", false, "Cut off"],
    ["reconnect", "<zones...>", "undo cut-off", "zones", true, "Reconnected"],
  ] as const;
  for (const [name, argument, description, call, on, done] of switches) {
    local
      .command(`${name} ${argument}`)
      .description(description)
      .action(async (names: string[]) => {
        await new Emulator(new Workspace()).call(call, { names, on });
        print(`${done}: ${names.join(", ")}`);
      });
  }

  local
    .command("down")
    .description("remove the local cluster with its data and its state; after local join, only stop using it")
    .option("--purge", "also remove the images and the cache of downloads, which all projects share")
    .action(down);

  local.command("synthesize", { hidden: true }).action(() => synthesize(new Workspace()));
  return local;
}

async function run(words: string[]): Promise<void> {
  // Synthesis advises these before the first `up` can succeed, when there is no local cluster yet.
  if ([PLAIN_COMMAND, LAUNCHER].includes(words[0]) && LOCKING_COMMANDS.includes(words[1])) {
    throw changesProject(words[1]);
  }
  const workspace = new Workspace();
  const emulator = new Emulator(workspace);
  const before = await emulator.failedDownloads();
  process.exitCode = await runAttached(words, workspace.prepare());
  const failure = process.exitCode === 0 ? undefined : await emulator.failedDownloads();
  if (failure !== undefined && failure.message !== before?.message) {
    printError(`mesos-constructs: ${failure.message}`);
  }
  // Plans and errors can suggest commands.
  printError('(This was the local cluster. Without "local run --", a command reaches the real one.)');
}

async function down({ purge }: { readonly purge?: boolean }): Promise<void> {
  const workspace = new Workspace();
  const engine = await Engine.find(workspace.savedSettings?.engine);
  if (workspace.hasJoined) {
    workspace.leave();
    print(`This project no longer uses the local cluster of ${workspace.platform}. Its applications stay there.`);
  } else {
    const hasRemoved = await new Emulator(workspace).remove(engine);
    print(hasRemoved ? "Removed the local cluster." : `${workspace.project} has no local cluster.`);
  }
  if (purge) {
    const others = await engine.run("ps", "--all", `--filter=volume=${CACHE}`, "--format={{.Names}}");
    if (others !== "") {
      throw new Failure(
        `the cache stays, because ${others.replace(/\n/g, " and ")} uses it`,
        `run local down in that project, or ${engine.words.join(" ")} rm --force --volumes NAME if its folder is gone`,
      );
    }
    await engine.run("volume", "rm", "--force", CACHE);
    const names = (await engine.run("images", "--format={{.Repository}}:{{.Tag}}")).split("\n");
    for (const image of new Set(names.filter((name) => name.startsWith(`${IMAGES}:`)))) {
      // A killed build leaves containers, which would keep the image.
      await engine.run("rmi", "--force", image);
    }
    print("Removed the images and the cache.");
  }
}
