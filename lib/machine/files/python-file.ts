import { pythonProgram } from "../../bundler/program";
import { MachineFile } from "../machine-fragment";
import { OperatingSystem } from "../operating-system";

/** An entry point of `programs/` as an executable file, for the Python of this system. */
export function pythonFile(os: OperatingSystem, path: string, entry: string): MachineFile {
  return { path, mode: "0755", content: `#!${os._facts.python}\n${pythonProgram(entry)}` };
}
