import { join } from "path";
import { pythonWith } from "../../../embedded-aws/python";

/** A Python with the tools that look from outside. */
export function pythonWithTools(): string {
  return pythonWith(join(__dirname, "..", "..", "outside", "requirements.txt"));
}
