import { program } from "../../bundler/program";
import { GENERATED } from "../files/formats";
import { MachineFile, Repository } from "../machine-fragment";
import { OperatingSystem } from "../operating-system";
import { aptKeyPath, isPinned } from "./repository-files";

const VERIFIER = "/etc/apt/mesos-constructs-gpgv";
const PINNED_GPGV = program("installed/software/pinned-gpgv.sh");

/** The files with which apt ignores the dates of pinned keys. rpm ignores all such dates. */
export function pinnedKeyFiles(repositories: readonly Repository[], os: OperatingSystem): MachineFile[] {
  const paths = repositories.filter(({ kind, key }) => kind === "apt" && isPinned(key)).map(({ name }) => aptKeyPath(name, os));
  if (paths.length === 0) {
    return [];
  }
  // apt 1.0 starts gpgv without apt-key.
  const setting = os.codename === "trusty" ? "Dir::Bin::gpg" : "Apt::Key::gpgvcommand";
  return [
    { path: VERIFIER, mode: "0755", content: `#!/bin/sh\n# ${GENERATED}\npinned='${paths.join(" ")}'\n${PINNED_GPGV}` },
    // apt reads this file early, so a verifier that the host's owner has chosen stays.
    { path: "/etc/apt/apt.conf.d/01mesos-constructs-gpgv", content: `# ${GENERATED}\n${setting} "${VERIFIER}";\n` },
  ];
}
