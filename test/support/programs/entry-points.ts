import { readdirSync, readFileSync } from "fs";
import { join } from "path";

const PROGRAMS = join(__dirname, "../../../programs");

/** The modules of `programs/` that start a program, such as `api.deploy`. */
export const ENTRY_POINTS = readdirSync(PROGRAMS, { recursive: true, encoding: "utf8" })
  .filter((file) => file.endsWith(".py") && /^if __name__ ==/m.test(readFileSync(join(PROGRAMS, file), "utf8")))
  .map((file) => file.replace(/\.py$/, "").replaceAll("/", "."));
