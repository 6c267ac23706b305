import { execFileSync } from "child_process";
import { built } from "../build";
import { blocks, code, section } from "./markdown";

const MAIN = built("build/cli/main.js");

const help = (...command: string[]) => execFileSync(process.execPath, [MAIN, ...command, "--help"], { encoding: "utf8" });

/** The help of `mesos-constructs` and of each of its commands. */
export function commandsPage(): string {
  const overview = help();
  const names = [...overview.split("Commands:")[1].matchAll(/^ {2}([a-z-]+)/gm)].map(([, name]) => name);
  return blocks(
    "# Commands",
    "Run them in your project with `npx --no-install mesos-constructs`.",
    code("text", overview),
    ...names.filter((name) => name !== "help").map((name) => section(name, code("text", help(name).split("Global Options:")[0]))),
  );
}
