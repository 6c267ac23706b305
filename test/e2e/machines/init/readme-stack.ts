import { readFileSync } from "fs";
import { join } from "path";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";

const README_STACK = String(/(?<=```ts\n)[^`]*/.exec(readFileSync(join(PROJECT, "README.md"), "utf8")));

export const README_AGENTS = ["prod-agents-0001", "prod-agents-0002", "prod-agents-0003"];

/** The README's program with this code in place of its shop, whose image is on Docker Hub. */
export function readmeStackWith(code: string): string {
  return README_STACK.replace(/^cluster\.addApplication.*/m, () => code);
}
