import { existsSync, readdirSync } from "fs";
import { homedir } from "os";
import { delimiter, join } from "path";
import { IS_LONG_RUN } from "../long-run";
import { output } from "../tools";

/** The machines' programs run in the Python of a distribution. */
export const SYSTEM_PYTHON = "/usr/bin/python3";

const PYENV = process.env.PYENV_ROOT ?? join(homedir(), ".pyenv");
const PYENV_VERSIONS = join(PYENV, "versions");

const paths = new Map<string, string | undefined>();

/** Path of a Python such as `python2.7`, from PATH or from pyenv; `undefined` if it is not installed. */
export function pythonNamed(command: string): string | undefined {
  if (!paths.has(command)) {
    paths.set(command, find(command));
  }
  return paths.get(command);
}

/** Finds the interpreter itself. pyenv's wrapper scripts triple the processor time of each start. */
function find(command: string): string | undefined {
  const wrapper = join(PYENV, "shims", command);
  const versions = existsSync(PYENV_VERSIONS) ? readdirSync(PYENV_VERSIONS) : [];
  const folders = [
    ...(process.env.PATH ?? "").split(delimiter),
    ...versions.map((version) => join(PYENV_VERSIONS, version, "bin")),
  ];
  const found = folders.map((folder) => join(folder, command)).filter((path) => existsSync(path));
  if (command === "python3" && found[0] === wrapper) {
    return existsSync(SYSTEM_PYTHON) ? SYSTEM_PYTHON : output("pyenv", ["which", command]).trim();
  }
  return found.find((path) => path !== wrapper);
}

/** The path of a Python that tests need, or the command itself if it is not installed. */
export function pythonPath(command = "python3"): string {
  return pythonNamed(command) ?? command;
}

/** The Python of CentOS 7 and the closest match for Ubuntu 16.04's Python, if they are installed. */
export const OLD_PYTHONS = [...oldest("python2.7"), ...oldest("python3.5", "python3.6")];

/** The Pythons that run the machines' programs in tests. Only a long run has the old Python 3. */
export const PYTHONS: readonly string[] = ["python3", ...(IS_LONG_RUN ? OLD_PYTHONS : oldest("python2.7"))];

/** The locale of a service or a remote command. The second variable makes a current Python use ASCII in it, as those before 3.7 do. */
export const ASCII_LOCALE = { LC_ALL: "C", PYTHONUTF8: "0" };

function oldest(...commands: readonly string[]): string[] {
  return commands.filter((command) => pythonNamed(command) !== undefined).slice(0, 1);
}
