import coerce from "semver/functions/coerce";
import gt from "semver/functions/gt";
import gte from "semver/functions/gte";
import lt from "semver/functions/lt";
import { ConfigurationError } from "../../core/errors";
import { BUILD_OPTIONS } from "../../packages/mesos-archive";

/** The packages of a daemon, which determine its flags. */
export interface MesosBuild {
  /** Version of Mesos, with the release of the packages if it is known: `1.11.0-0.9.0`. */
  readonly version: string;
  readonly distribution: "mesosphere" | "clusterd";
  /** Options of an archive's build, such as `USE_SSL_SOCKET`. Packages have TLS and no other option. */
  readonly options?: readonly string[];
  /** Whether it runs on adopted hosts, whose clients can depend on risky flags. */
  readonly isAdopted?: boolean;
}

/** Apache's unreleased next version. clusterd's 1.11.0 contains it. */
const HEAD = "1.12.0";

/** The version of Mesos without the release of the packages: `1.11.0`. */
export function mesosVersion(build: MesosBuild): string {
  return build.version.split("-")[0];
}

/** The catalogues ask about the same few versions hundreds of times, and parsing versions is slow. */
const answerCache = new Map<string, boolean>();

/** Whether the packages have what a version of Mesos introduced. */
export function isAtLeast(build: MesosBuild, since: string): boolean {
  const question = `${build.distribution} ${build.version} ${since}`;
  let answer = answerCache.get(question);
  if (answer === undefined) {
    const version = mesosVersion(build);
    answer = gte(build.distribution === "clusterd" && lt(version, HEAD) ? HEAD : version, since);
    answerCache.set(question, answer);
  }
  return answer;
}

/** The packages that have a flag or an isolator. */
export interface Availability {
  /** The first version with it, under any name. 1.12.0 was never released, but clusterd contains it. */
  readonly since?: string;
  /** The first version without it. */
  readonly removed?: string;
  readonly distribution?: "clusterd";
  /** The last release of clusterd without it. */
  readonly afterRelease?: string;
  /** The option of Mesos' configure script that adds it. */
  readonly buildOption?: string;
}

/**
 * Throws an error if the packages do not have something.
 *
 * @param name such as `flags.quiet`
 */
export function checkAvailable(path: string, name: string, availability: Availability, build: MesosBuild): void {
  const { since, removed, distribution, afterRelease, buildOption } = availability;
  const release = coerce(build.version.split("-")[1]);
  const isNewer = afterRelease === undefined || (release !== null && gt(release, afterRelease));
  const isClusterd = build.distribution === "clusterd" && isNewer;
  const needed = [
    distribution !== undefined &&
      !isClusterd &&
      `clusterd${afterRelease === undefined ? "" : ` after its release ${afterRelease}`}`,
    since !== undefined && !isAtLeast(build, since) && (since === HEAD ? "clusterd" : `Mesos ${since}`),
    removed !== undefined && isAtLeast(build, removed) && `a version before Mesos ${removed}, which removed it`,
  ].find((text) => text !== false);
  if (needed !== undefined) {
    throw new ConfigurationError(path, { what: `${name} requires ${needed}`, got: build.version, fix: "remove it" });
  }
  if (buildOption !== undefined && !(build.options ?? ["USE_SSL_SOCKET"]).includes(buildOption)) {
    const property = BUILD_OPTIONS.find(({ macro }) => macro === buildOption)?.property;
    throw new ConfigurationError(path, {
      what: `${name} requires Mesos built with ${buildOption}, unlike ${build.options === undefined ? "all packages" : "this archive"}`,
      got: build.version,
      fix: `remove it${property === undefined ? "" : `, or use such a build in MesosPackages.archive() with ${property}: true`}`,
    });
  }
}
