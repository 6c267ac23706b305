import { GENERATED } from "../../machine/files/formats";
import { MachineFragment, MachineRole } from "../../machine/machine-fragment";
import { launchOptions } from "../../packages/java-launch";
import { InstalledJava } from "../../packages/java-runtime";
import { Job } from "../jobs/job";
import { gitPackages } from "../jobs/pipeline";

/** Returns what Jenkins agents need on a pool's machines: their user if it is new, and `java` and `git` if they run outside of containers. */
export function agentMachineRole(
  name: string,
  user: string | undefined,
  java: InstalledJava | undefined,
  jobs: readonly Job[],
): MachineRole {
  return { name, configure: () => ({ ...agentUser(user), ...(java === undefined ? {} : tools(java, jobs)) }) };
}

function agentUser(user: string | undefined): MachineFragment {
  if (user === undefined) {
    return {};
  }
  // The same home as in Jenkins' own package, which can be on the same machine.
  const home = `/var/lib/${user}`;
  return {
    users: [{ name: user, home }],
    directories: [{ path: home, mode: "0755", owner: user }],
  };
}

/** The plugins start the first `java` in the PATH of a task. */
function tools({ packages, downloads, javaHome, version }: InstalledJava, jobs: readonly Job[]): MachineFragment {
  const content = `#!/bin/sh\n# ${GENERATED}\nexec ${[`${javaHome}/bin/java`, ...launchOptions(version)].join(" ")} "$@"\n`;
  return {
    packages: [...packages, ...gitPackages(jobs)],
    downloads,
    files: [{ path: "/usr/local/bin/java", content, mode: "0755" }],
  };
}
