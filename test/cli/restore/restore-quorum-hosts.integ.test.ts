import { spawnSync } from "child_process";
import { readFileSync } from "fs";
import { join } from "path";

const guide = readFileSync(join(__dirname, "../../../docs/recovery.md"), "utf8");
const [, script] = /### A lost quorum on existing hosts[^]*?```sh\n([^]*?)```/.exec(guide) ?? [];

/** Runs the guide's script with an `ssh` that only prints its arguments, and fails if they contain a text. */
function copy(service: string, failing = "nothing"): { status: number | null; stderr: string } {
  const ssh = `ssh() { echo "$*" >&2; [[ "$*" != *"${failing}"* ]]; }`;
  return spawnSync("bash", ["-c", `${ssh}\n${script}`, "copy.sh", service, "node-1", "node-2", "node-3"], { encoding: "utf8" });
}

test.each([
  ["zookeeper", "zookeeper/version-2", "mesos"],
  ["mesos-master", "mesos/replicated_log", "zookeeper"],
])("the script for existing hosts copies only the data of %s", (service, data, other) => {
  const { status, stderr } = copy(service);
  expect({ status, stderr }).toEqual({ status: 0, stderr: expect.not.stringContaining(other) });
  expect(stderr.split(`node-1 sudo tar -C /var/lib -cf - ${data}\n`)).toHaveLength(3);
});

test.each(["systemctl stop", "sudo mv", "-cf", "-xf"])("the script stops if `%s` fails", (command) => {
  expect(copy("zookeeper", command)).toMatchObject({ status: 1, stderr: expect.not.stringContaining("node-3 sudo tar") });
});
