import { Choices } from "../../../cli/commands/init/choices";
import { initCommand } from "../../../cli/commands/init/command";
import { projectFiles } from "../../../cli/commands/init/project";
import libraryPackage from "../../../package.json";

/** The project that the manual assumes: what `init` writes without options. */
export const INIT_FILES = projectFiles(initCommand().opts<Choices>(), libraryPackage);
