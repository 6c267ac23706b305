import { execFileSync, spawnSync } from "child_process";
import { createHash } from "crypto";
import { mkdirSync, readFileSync, writeFileSync } from "fs";
import { dirname, join, resolve } from "path";
import { DOWNLOADS } from "../../../lib/machine/software/vendors";
import { TRAEFIK_2 } from "../../../lib/traefik/daemon/traefik-binary";
import { condaPackage } from "../../../scripts/embedded-aws/conda";
import { makeOnce, WORK } from "../../../scripts/embedded-aws/folders";

/** The only version of Traefik 2 on conda-forge. */
const VERSION = "2.11.2";

/** The versions for tests that apply to both lines. The tests cannot install 1.7, so `TRAEFIK_1` must name its program. */
export const REAL_VERSIONS = [VERSION, ...(process.env.TRAEFIK_1 ? ["1.7.33"] : [])];

/** Missing prerequisites of `realTraefik()`, for `describeUnless()`. */
export function missingForTraefik(): string[] {
  return process.env.TRAEFIK_2 || spawnSync("micromamba", ["--version"]).status === 0 ? [] : ["micromamba"];
}

/** Returns the path of the real Traefik 2.11. Unless `TRAEFIK_2` names a different release, the first call installs it. */
export function realTraefik(): string {
  return process.env.TRAEFIK_2 ? resolve(process.env.TRAEFIK_2) : installedTraefik();
}

/** The real Traefik of the version that a systemd unit is for. */
export function realTraefikFor(unit: string): string {
  return unit.includes("/traefik/v1.7/") ? resolve(String(process.env.TRAEFIK_1)) : realTraefik();
}

function installedTraefik(): string {
  return join(condaPackage("traefik", VERSION), "bin/traefik");
}

/** Packs the real Traefik as an amd64 release. Returns the archive and the list of checksums, keyed by URL. */
export function realTraefikRelease(version = TRAEFIK_2): Map<string, Buffer> {
  const folder = join(WORK, `traefik-release-${VERSION}`);
  const program = installedTraefik();
  makeOnce(folder, (draft) => {
    mkdirSync(draft, { recursive: true });
    execFileSync("tar", ["-c", "-I", "gzip -1", "-f", join(draft, "archive"), "-C", dirname(program), "traefik"]);
  });
  return traefikRelease(readFileSync(join(folder, "archive")), version);
}

/** Packs a program as in a release of Traefik 2. */
export function packTraefik(folder: string, program: string): Buffer {
  writeFileSync(join(folder, "traefik"), program, { mode: 0o755 });
  writeFileSync(join(folder, "LICENSE.md"), "");
  return execFileSync("tar", ["-cz", "-C", folder, "LICENSE.md", "traefik"]);
}

/** The files of a release with this amd64 archive, keyed by URL. The archive comes first. */
export function traefikRelease(archive: Buffer, version = TRAEFIK_2): Map<string, Buffer> {
  const line = (content: Buffer | string, platform: string) =>
    `${createHash("sha256").update(content).digest("hex")}  traefik_v${version}_${platform}.tar.gz\n`;
  const prefix = `${DOWNLOADS.traefik}/v${version}/traefik_v${version}`;
  return new Map([
    [`${prefix}_linux_amd64.tar.gz`, archive],
    [`${prefix}_checksums.txt`, Buffer.from(line("a", "darwin_amd64") + line(archive, "linux_amd64") + line("b", "linux_arm64"))],
  ]);
}
