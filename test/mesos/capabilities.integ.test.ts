import { CniNetwork } from "../../lib";
import { describeUnless } from "../support/describe-unless";
import { settingsOf } from "../support/formats/unit-file";
import { missingTools, output } from "../support/tools";
import { agent } from "./cni/agents";

const ROOT = "mesos-constructs-test/tasks";

/** Runs a script in namespaces of its own, with a command in the place of `"$@"` that has the capabilities of a unit and no others. */
function withCapabilitiesOf(unit: string, command: string, script: string): string {
  const [capabilities] = settingsOf(unit, "Service", "CapabilityBoundingSet");
  const set = [
    "-all",
    ...capabilities
      .split(" ")
      .filter(Boolean)
      .map((name) => `+${name.replace(/^CAP_/, "").toLowerCase()}`),
  ].join();
  const limited = ["setpriv", `--bounding-set=${set}`, "--inh-caps=-all", "sh", "-euc", command];
  return output("unshare", ["--mount", "--net", "sh", "-euc", script, "sh", ...limited]);
}

const missing = [...(process.getuid?.() === 0 ? [] : ["not root"]), ...missingTools("unshare", "setpriv", "sysctl")];

describeUnless(missing, "a systemd unit of agents", () => {
  test("can create the cgroup of tasks with its capabilities", () => {
    const unit = agent({ flags: { cgroupsRoot: ROOT } }).file("/usr/local/lib/systemd/system/mesos-cgroups.service").content;
    const [make] = settingsOf(unit, "Service", "ExecStart");
    const script = `mount -t cgroup2 none /sys/fs/cgroup
      "$@" && stat -c %F /sys/fs/cgroup/${ROOT}
      cd /sys/fs/cgroup && rmdir -p ${ROOT}`;
    expect(withCapabilitiesOf(unit, make, script)).toBe("directory\n");
  });

  test("enables controllers at each level of the cgroup", () => {
    const unit = agent({ flags: { cgroupsRoot: ROOT } }).file("/usr/local/lib/systemd/system/mesos-cgroups.service").content;
    const levels = ["", "/mesos-constructs-test", "/mesos-constructs-test/tasks"];
    const writes = levels.map((level) => `echo +memory > /sys/fs/cgroup${level}/cgroup.subtree_control`);
    expect(settingsOf(unit, "Service", "ExecStart")).toContain(`/bin/sh -c '${writes.join(" && ")}'`);
  });

  test("can enable IP forwarding with its capabilities", () => {
    const network = CniNetwork.bridge("tasks", { ipam: { subnet: "172.16.28.0/24" } });
    const machine = agent({ cniNetworks: [network], flags: { containerizers: ["docker", "mesos"] } });
    const unit = machine.file("/usr/local/lib/systemd/system/cni-forwarding.service").content;
    const [forward] = settingsOf(unit, "Service", "ExecStart");
    // A new namespace inherits the setting from the computer, where Docker and Podman turn it on.
    const script = 'sysctl net.ipv4.ip_forward=0; "$@"; cat /proc/sys/net/ipv4/ip_forward';
    expect(withCapabilitiesOf(unit, forward, script)).toBe("net.ipv4.ip_forward = 0\nnet.ipv4.ip_forward = 1\n1\n");
  });
});
