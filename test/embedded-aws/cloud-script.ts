import { join } from "path";
import { PROJECT } from "../../scripts/embedded-aws/folders";
import { pythonWithMoto } from "../../scripts/embedded-aws/python";
import { output } from "../support/tools";

/** Runs a script of this folder with the modules of a local cluster, and parses its JSON. `folder` is its home and its argument. */
export function runCloudScript<Result>(name: string, folder: string): Result {
  const env = {
    PATH: process.env.PATH,
    HOME: folder,
    PYTHONPATH: ["aws", "cloud", "machines"].map((each) => join(PROJECT, "emulator", each)).join(":"),
  };
  return JSON.parse(output(pythonWithMoto(), [join(__dirname, name), folder], { env }));
}
