import { createHash } from "crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "fs";
import { join } from "path";
import { jsii, name } from "../../package.json";

const PACKAGE = new RegExp(`^(${name}-.*\\.tgz|${jsii.targets.python.module}-.*\\.whl)$`);

/**
 * Copies packages from the draft into a folder, and records their checksums. Returns the packages of other releases that stay there.
 *
 * @param dist the only folder in which it deletes other releases, because the manual installs from there with a wildcard
 */
export function storePackages(files: readonly string[], draft: string, folder: string, dist: string): string[] {
  const sums = join(folder, "SHA256SUMS");
  const others = () => readdirSync(folder).filter((file) => PACKAGE.test(file) && !files.includes(file));
  if (realpathSync(folder) === dist) {
    [...others(), "SHA256SUMS"].forEach((file) => rmSync(join(folder, file), { force: true }));
  }
  const recorded = existsSync(sums) ? readFileSync(sums, "utf8").split("\n") : [];
  const kept = recorded.filter((line) => line !== "" && !files.includes(line.replace(/^\S+ [ *]/, "")));
  const added = files.map((file) => {
    const content = readFileSync(join(draft, file));
    writeFileSync(join(folder, file), content);
    return `${createHash("sha256").update(content).digest("hex")}  ${file}`;
  });
  writeFileSync(sums, `${[...kept, ...added].join("\n")}\n`);
  return others();
}
