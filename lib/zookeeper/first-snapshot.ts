import satisfies from "semver/functions/satisfies";
import { program } from "../bundler/program";
import { systemdArgument } from "../machine/files/formats";
import { MachineFile } from "../machine/machine-fragment";
import { HostSettings } from "../settings/kept-settings";
import { ZooKeeperModel } from "./zookeeper-model";

const SCRIPT = "/usr/local/sbin/zookeeper-first-snapshot";

/** Earlier versions write a snapshot after each election, and later ones at their first start. */
const WITHOUT_FIRST_SNAPSHOT = ">=3.4.10 <3.5.0";

interface FirstSnapshot {
  readonly files: readonly MachineFile[];
  readonly execStartPre: readonly string[];
}

/** Keeps the data of ZooKeeper 3.4 readable for later versions, which exit if they find a transaction log without a snapshot. */
export function firstSnapshot({ installed, dataDir, extraConfig }: ZooKeeperModel, host: HostSettings): FirstSnapshot {
  if (!satisfies(installed.version, WITHOUT_FIRST_SNAPSHOT)) {
    return { files: [], execStartPre: [] };
  }
  const logDir = host.flags.dataLogDir ?? extraConfig.find(([key]) => key === "dataLogDir")?.[1] ?? dataDir;
  return {
    files: [{ path: SCRIPT, mode: "0755", content: `#!/bin/sh\n${program("installed/first-snapshot.sh")}` }],
    execStartPre: [[SCRIPT, dataDir, logDir].map(systemdArgument).join(" ")],
  };
}
