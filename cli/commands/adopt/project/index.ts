import { LIBRARY_ROOT, libraryArchive, ownLibrary, PACKAGE_FILE } from "../../../scaffold/library-archive";
import { archiveName } from "../../../scaffold/scaffold";
import { writeFiles } from "../../../scaffold/write-files";
import { withFolder } from "../../../subprocess/subprocess";
import { Danger } from "../dangers/danger";
import { Inventory } from "../inventory";
import { previewStack } from "../preview/preview";
import { Connections } from "../reading/connection";
import { Project, projectFiles } from "./project";
import { withTrial } from "./trial/process";

/** Writes a project for the cluster of an inventory into an empty folder, with the copy of the library that runs this command. */
export async function writeProject(
  folder: string,
  inventory: Inventory,
  dangers: readonly Danger[],
  connections: Connections,
): Promise<Omit<Project, "files">> {
  const library = ownLibrary();
  const { files, ...project } = await projectFiles(inventory, dangers, {
    library,
    checkHosts: (json, machineOf) => {
      const stack = { name: "", json: JSON.parse(json), directory: folder, hasAmbiguousRegion: false, synthesized: new Date() };
      return previewStack(stack, ({ hostname }, script) => connections.run(machineOf(hostname).ssh, script));
    },
    withTrial: (definitions, action) =>
      withFolder((scratch) => {
        writeFiles(scratch, definitions);
        return withTrial(PACKAGE_FILE, scratch, action);
      }),
  });
  writeFiles(folder, [...Object.entries(files), [archiveName(library), await libraryArchive(LIBRARY_ROOT, library)]]);
  return project;
}
