import { execFileSync } from "child_process";
import { cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "fs";
import { join } from "path";
import { JenkinsPlugins } from "../../../../lib";
import { EARLY_CHECK_PROGRAM } from "../../../../lib/contracts/stack/early-check";
import { SECRETS_PROGRAM } from "../../../../lib/contracts/stack/secrets-step";
import { VENDORS } from "../../../../lib/machine/software/vendors";
import { DCOS_INSTALLER } from "../../../../lib/packages/dcos-installer";
import { ZOOKEEPER_RELEASE } from "../../../../lib/packages/zookeeper-packages";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { savedDirectory } from "../../../support/inputs/user-files";
import { bundledStep } from "../../../support/package/bundled-command";

const SOURCES = ["lib", "programs", "package.json", "tsconfig.json"];
const DEPENDENCIES = ["@cdktf", "cdktf", "constructs", "tsx"];

/**
 * Gives a project the library's sources, which pin the keys and checksums of the simulated vendors.
 *
 * @param commit an earlier release, which needs the project's history. It lacks the program of the early check
 */
export function installLibrary(project: string, commit?: string): void {
  const sources = savedDirectory({});
  if (commit === undefined) {
    SOURCES.forEach((name) => cpSync(join(PROJECT, name), join(sources, name), { recursive: true }));
    [EARLY_CHECK_PROGRAM, SECRETS_PROGRAM].forEach((name) => cpSync(bundledStep(name), join(sources, "build/cli", name)));
  } else {
    const archive = execFileSync("git", ["archive", commit, ...SOURCES], { cwd: PROJECT, maxBuffer: 2 ** 28 });
    execFileSync("tar", ["x", "-C", sources], { input: archive });
  }
  symlinkSync(join(PROJECT, "node_modules"), join(sources, "node_modules"));

  const modules = join(project, "node_modules");
  rmSync(modules, { recursive: true, force: true });
  mkdirSync(join(modules, "mesos-constructs"), { recursive: true });
  DEPENDENCIES.forEach((name) => symlinkSync(join(PROJECT, "node_modules", name), join(modules, name)));
  writeFileSync(join(modules, "mesos-constructs/index.js"), entryPoint(join(sources, "lib")));
}

/** Repeats in another process what `serveWorkingSoftware()` has replaced in this one. */
function entryPoint(lib: string): string {
  const checksums = Object.fromEntries(JenkinsPlugins.MESOS_2_0.map(({ name, sha256 }) => [name, sha256]));
  return `module.exports = require("${lib}/index.ts");
const { VENDORS } = require("${lib}/machine/software/vendors.ts");
VENDORS.clusterd.fingerprint = "${VENDORS.clusterd.fingerprint}";
VENDORS.jenkinsForApt.fingerprint = "${VENDORS.jenkinsForApt.fingerprint}";
require("${lib}/packages/dcos-installer.ts").DCOS_INSTALLER.sha1 = "${DCOS_INSTALLER.sha1}";
// 0.6.0 has no default archive.
const { ZOOKEEPER_RELEASE = {} } = require("${lib}/packages/zookeeper-packages.ts");
ZOOKEEPER_RELEASE.sha256 = "${ZOOKEEPER_RELEASE.sha256}";
for (const plugin of module.exports.JenkinsPlugins.MESOS_2_0) plugin.sha256 = ${JSON.stringify(checksums)}[plugin.name];
`;
}
