import { spawnSync } from "child_process";
import { describeUnless } from "../describe-unless";
import { throwDeferredFaults } from "./soundness";

const TOOLS = "apt-ftparchive dpkg-deb gpg ip ss unshare nsenter setpriv flock ssh-keygen mvn tinyproxy".split(" ");

/** `describe` for tests that boot machines. See `describeUnless` for what happens if they cannot run. */
export function describeMachines(name: string, body: () => void): void {
  describeUnless(missingForMachines(), name, () => {
    jest.setTimeout(900_000);
    body();
    afterAll(throwDeferredFaults);
  });
}

/** The prerequisites for booting machines that this host lacks. */
export function missingForMachines(): string[] {
  const tools = TOOLS.filter((tool) => !succeeds("sh", "-c", `command -v ${tool}`));
  return [
    ...(process.getuid?.() === 0 ? [] : ["not root"]),
    ...(tools.length === 0 ? [] : [`not installed: ${tools.join(" ")}`]),
    ...(succeeds("sh", "-c", "command -v podman || docker info") ? [] : ["neither Docker nor Podman"]),
    ...(succeeds("unshare", "--mount", "--net", "--pid", "--fork", "true") ? [] : ["no namespaces"]),
  ];
}

function succeeds(command: string, ...args: string[]): boolean {
  return spawnSync(command, args, { stdio: "ignore" }).status === 0;
}
