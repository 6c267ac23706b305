import { savedDirectory } from "../../support/inputs/user-files";
import { libraryGlobals } from "../library-globals";

const home = process.cwd();
afterEach(() => libraryGlobals.process.chdir(home));

/** Enters a new project with synthesized stacks until the test ends. */
export function enterProject(...names: string[]): string {
  const stacks = Object.fromEntries(names.map((name) => [name, { workingDirectory: name }]));
  const files = names.map((name) => [`cdktf.out/${name}/cdk.tf.json`, "{}"]);
  const folder = savedDirectory({ "cdktf.out/manifest.json": JSON.stringify({ stacks }), ...Object.fromEntries(files) });
  libraryGlobals.process.chdir(folder);
  return folder;
}
