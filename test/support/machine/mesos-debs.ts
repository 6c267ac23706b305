import { createHash } from "crypto";
import { readdirSync, readFileSync, statSync } from "fs";
import { basename, join, resolve } from "path";
import { filledOnce, output } from "../tools";

const SIMULATION = resolve(__dirname, "../../fakes/simulated-mesos");

/** The package names of Mesosphere and clusterd. */
const PACKAGES = ["mesos", "aventer-mesos"];

/** The folder with the Mesos packages that machines install: the one that MESOS_DEBS names, or else the simulated packages. */
export function mesosDebs(selected = process.env.MESOS_DEBS): string {
  if (!selected) {
    return simulatedDebs();
  }
  const files = statSync(selected, { throwIfNoEntry: false })?.isDirectory() ? debsIn(selected) : [];
  const missing = PACKAGES.filter((name) => !files.some((file) => file.startsWith(`${name}_`)));
  if (missing.length > 0) {
    throw new Error(
      `MESOS_DEBS must name a folder with ${missing.map((name) => `${name}_*.deb`).join(" and ")}, got "${selected}"; ` +
        "unset it to use the simulated packages",
    );
  }
  return resolve(selected);
}

export function mesosDebFiles(): string[] {
  const folder = mesosDebs();
  return debsIn(folder).map((name) => join(folder, name));
}

export function mesosDebFile(name: string): string {
  return mesosDebFiles().filter((file) => basename(file).startsWith(`${name}_`))[0];
}

/** The names of a package's dependencies. If a dependency has alternatives, it uses the first. */
export function dependenciesOf(deb: string): string[] {
  const items = output("dpkg-deb", ["--field", deb, "Depends"]).split(",");
  return items.map((item) => item.trim().split(/[\s(|:]/)[0]).filter(Boolean);
}

function debsIn(folder: string): string[] {
  return readdirSync(folder).filter((name) => name.endsWith(".deb"));
}

/** The folder's name has a hash of the sources, so a change builds new packages. */
function simulatedDebs(): string {
  const filesIn = (folder: string) =>
    readdirSync(join(SIMULATION, folder), { withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(folder, entry.name));
  const sources = ["packaging", "simulated_mesos", "simulated_mesos/masters"].flatMap(filesIn);
  const hash = createHash("sha256");
  for (const file of ["build-debs", "flags.json", "acls.json", ...sources]) {
    hash.update(`${file}\0`).update(readFileSync(join(SIMULATION, file)));
  }
  return filledOnce(`simulated-mesos/${hash.digest("hex").slice(0, 12)}`, (folder) => {
    output(join(SIMULATION, "build-debs"), [folder]);
  });
}
