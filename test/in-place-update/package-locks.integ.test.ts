import { renderScript } from "../../lib/in-place-update/render-script";
import { OperatingSystem } from "../../lib/machine/operating-system";
import { missingForSandbox, Run, Sandbox } from "../fakes/sandbox";
import { service } from "../fakes/sandbox/changed";
import { describeUnless } from "../support/describe-unless";
import { machineOf } from "../support/stacks/one-machine";
import { inFolder } from "../support/tools";

describeUnless(missingForSandbox, "a machine with CentOS 7 while another program uses yum", () => {
  const packages = [{ name: "mesos", version: "1.10.0-*" }];
  const script = renderScript(machineOf(OperatingSystem.CENTOS_7, { packages, services: [service("mesos-master")] }));

  /** An update while yum's lock is taken for a number of attempts. */
  function locked(times: number): { readonly run: Run; readonly state: string[] } {
    return inFolder((folder) => {
      const machine = new Sandbox(`${folder}/machine`);
      machine.run("true");
      machine.write("/fake/yum-lock", "\n".repeat(times));
      const run = machine.apply(script);
      return { run, state: machine.state };
    });
  }

  test("installs packages after the other program ended", () => {
    const { run, state } = locked(8);
    expect(run).toMatchObject({ status: 0, stderr: "" });
    expect(state).toContain("active mesos-master.service");
  });

  test("stops after five minutes, names the other program, and keeps services visible to systemd", () => {
    const { run, state } = locked(100);
    expect(run.status).toBe(1);
    expect(run.stderr).toContain("another copy is running as pid 4711.\n");
    expect(run.stderr).toContain("stopped while installing the packages mesos-1.10.0-*");
    expect(state.filter((line) => /^(active|hidden)/.test(line))).toEqual([]);
  });
});
