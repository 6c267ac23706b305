import { program } from "../../bundler/program";
import { shellQuote } from "../../machine/files/formats";
import { serviceDropIn } from "../../machine/services/setup-unit";
import { AgentFeature, FeatureContext } from "../daemon/daemon-feature";
import { MesosAgentFlags } from "../flags/agent-flags";
import { Launcher } from "../flags/flag-enums";

const SCRIPT = "/usr/local/sbin/mesos-launcher";
const PROGRAM = program("installed/mesos-launcher.sh");

/** Links to Mesos' helper programs. Executors use them for as long as they run. */
const LINKS = "/var/lib/mesos-launcher";

/** Lets tasks see their CPU and memory limits on cgroup version 2. The agent starts each container through a script in its `launcher_dir`. */
export function visibleLimitsFeature(
  { os, packages, service }: FeatureContext,
  flags: MesosAgentFlags,
): AgentFeature | undefined {
  // With dockerMesosImage, launcher_dir is a path in that image.
  if (
    os.cgroupVersion !== 2 ||
    flags.launcher === Launcher.POSIX ||
    (flags.launcherDir ?? flags.dockerMesosImage) !== undefined
  ) {
    return undefined;
  }
  const helpers = `${packages._prefix}/libexec/mesos`;
  const header = `#!/bin/sh\nreal=${helpers}/mesos-containerizer root=${shellQuote(`/sys/fs/cgroup/${flags.cgroupsRoot ?? "mesos"}`)}`;
  const dropIn = serviceDropIn(service, "launcher", {
    Service: {
      // A variable instead of a flag file, so that it disappears together with this drop-in.
      Environment: `MESOS_LAUNCHER_DIR=${LINKS}`,
      ExecStartPre: [
        `/bin/cp -rsfT ${helpers} ${LINKS}`,
        // A build with launcher sealing runs a copy in memory, which cannot be a script.
        `/bin/sh -c 'grep -qs "a sealed file" ${LINKS}/mesos-executor || ln -sf ${SCRIPT} ${LINKS}/mesos-containerizer'`,
      ],
    },
  });
  const script = { path: SCRIPT, mode: "0755", content: `${header}\n${PROGRAM}` };
  return { property: "flags.launcher", configure: () => ({ files: [script], dropIns: [dropIn] }) };
}
