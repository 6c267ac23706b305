import { buildUserData, resolveBuild } from "../../lib/archive-builder/build";
import { BUILD_STEPS } from "../../lib/archive-builder/build-steps";
import { STATUS_PROGRAMS } from "../../lib/cli/health/reports";
import { HEALTH_PROGRAM } from "../../lib/in-place-update/health";
import { renderScript } from "../../lib/in-place-update/render-script";
import { MIRRORED_PACKAGES } from "../../lib/machine/mirrored-packages";
import { DEPLOY_PROGRAM, DEPLOY_WITH_SECRETS, REMOVAL_PROGRAM } from "../../lib/marathon/marathon-api";
import { FILTER_PROGRAM } from "../../lib/marathon/read-only-api";
import { LIFECYCLE_PROGRAM } from "../../lib/mesos/agents/agent-lifecycle";
import { DRAIN_REMOVED } from "../../lib/mesos/operator-api/pool-size";
import {
  agentsProgram,
  REMOVAL_PROGRAM as MESOS_REMOVAL_PROGRAM,
  SETTING_KINDS,
  settingProgram,
} from "../../lib/mesos/operator-api/programs";
import { JOB_PROGRAM, JOB_WITH_SECRETS, jobRemovalProgram } from "../../lib/metronome/metronome-api";
import { REPLACE_MACHINES } from "../../lib/nodes/auto-scaling/replacement-step";
import { RUN_OVER_SSH } from "../../lib/remote/local-call";
import { asRoot } from "../../lib/remote/remote-script";
import { RUN_COMMAND } from "../../lib/remote/systems-manager-command";
import { describeUnless } from "../support/describe-unless";
import { addFabricatedMirror } from "../support/fabricated-mirror";
import { machineConfigs } from "../support/machine-configs";
import { unexpected } from "../support/outside/accepted";
import { goldenMachines, once } from "../support/outside/machines";
import { pyflakes } from "../support/outside/pyflakes";
import { pythonScripts, shellScripts } from "../support/outside/scripts";
import { missingShellcheck, shellcheck } from "../support/outside/shellcheck";
import { SCENARIOS } from "../support/scenarios";
import { savedFile } from "../support/user-files";
import { ACCEPTED_IN_SCRIPTS, ACCEPTED_IN_UPDATES } from "./accepted-findings";

describeUnless(missingShellcheck, "shellcheck", () => {
  const scripts = once(goldenMachines().flatMap(([name, machine]) => shellScripts(name, machine)));

  test("checks every kind of script", () => {
    const places = scripts.map(({ place }) => place).join("\n");
    for (const kind of [
      ": runcmd",
      ": bootcmd",
      "/sbin/mount-data-volume",
      "mesos-cgroups.service ExecStart",
      "/etc/default/mesos",
    ]) {
      expect(places).toContain(kind);
    }
  });

  test("reports only accepted findings in the machines' scripts", () => {
    expect(unexpected(shellcheck(scripts), ACCEPTED_IN_SCRIPTS)).toEqual([]);
  });

  test("reports only accepted findings in update scripts and their wrappers", () => {
    // One with secrets, one with downloads, one with the DC/OS installer, and one with the other package manager: of the rest the scripts are the same.
    const running = ["security", "marathon/1.4-archive", "applications", "book-cluster-a"].flatMap((scenario) =>
      [...machineConfigs(SCENARIOS[scenario]())].slice(0, 2).map(([path, machine]) => ({
        place: `${path}: change`,
        text: asRoot({ text: renderScript(machine) }).text,
      })),
    );
    const all = [
      ...running,
      { place: "Systems Manager", text: `#!/bin/sh\n${RUN_COMMAND}` },
      { place: "SSH", text: `#!/bin/sh\n${RUN_OVER_SSH}` },
    ];
    expect(unexpected(shellcheck(once(all)), ACCEPTED_IN_UPDATES)).toEqual([]);
  });

  test("reports no findings in the scripts that install from a mirror", () => {
    const all = ["systems/debian-12", "systems/centos-7"].flatMap((scenario) => {
      const stack = SCENARIOS[scenario]();
      addFabricatedMirror(stack, savedFile("lock.json", ""));
      const [[, machine]] = machineConfigs(stack);
      const script = asRoot({ text: renderScript(machine) }).text;
      const [{ content }] = machine.files.filter(({ path }) => path === MIRRORED_PACKAGES);
      return [
        { place: `${scenario}: change`, text: script },
        { place: `${scenario}: ${MIRRORED_PACKAGES}`, text: content },
      ];
    });
    expect(unexpected(shellcheck(all), [])).toEqual([]);
  });

  test("reports no findings in the scripts of a build", () => {
    const build = resolveBuild("Build", { commands: ["true"], folder: "out" });
    const all = [
      { place: "build instance", text: buildUserData(build, "s3://builds/out.tar.gz", "H4sI") },
      { place: "build steps", text: `#!/bin/sh\n${BUILD_STEPS}` },
      { place: "removal of agents", text: `#!/bin/sh\n${DRAIN_REMOVED}` },
      { place: "replacement of machines", text: `#!/bin/sh\n${REPLACE_MACHINES}` },
    ];
    expect(unexpected(shellcheck(all), [])).toEqual([]);
  });

  test("detects a faulty script", () => {
    const found = shellcheck([{ place: "master-1: runcmd", text: "#!/bin/sh\nset -e\nrm -r $1\n" }]);
    expect(unexpected(found, [])).toEqual([
      "SC2086 at master-1: runcmd: Double quote to prevent globbing and word splitting. rm -r $1",
    ]);
  });
});

describe("pyflakes", () => {
  // Its environment is made at the first start.
  const scripts = once(goldenMachines().flatMap(([name, machine]) => pythonScripts(name, machine)));

  test("reports no findings in the machines' Python scripts", () => {
    expect(scripts).not.toEqual([]);
    expect(pyflakes(scripts)).toEqual([]);
  });

  test.each<[string, string]>([
    ["checks health", HEALTH_PROGRAM],
    ["connects an agent with its Auto Scaling group", LIFECYCLE_PROGRAM],
    ...Object.entries(STATUS_PROGRAMS).map(([name, text]): [string, string] => [`reports the status of ${name}`, text]),
    ["deploys applications", DEPLOY_PROGRAM],
    ["removes applications", REMOVAL_PROGRAM],
    ["deploys jobs", JOB_PROGRAM],
    ["deploys applications with secrets", DEPLOY_WITH_SECRETS],
    ["deploys jobs with secrets", JOB_WITH_SECRETS],
    ["hides secrets from Traefik", FILTER_PROGRAM],
    ["removes jobs", jobRemovalProgram({})],
    ["drains agents", agentsProgram("drain")],
    ["admits a batch of a pool with scaling", agentsProgram("renew")],
    ["drains removed agents", agentsProgram("shrink")],
    ["resets Mesos settings", MESOS_REMOVAL_PROGRAM],
    ...SETTING_KINDS.map((kind): [string, string] => [`sets the ${kind}`, settingProgram(kind)]),
  ])("reports no findings in the program that %s", (place, text) => {
    expect(pyflakes([{ place, text }])).toEqual([]);
  });

  test.each([
    ["import os, sys\nprint(os.getcwd())\n", "1:1: 'sys' imported but unused"],
    ["def f():\n  return size\n", "2:10: undefined name 'size'"],
    ["if True\n", "1:8: expected ':'"],
  ])("detects the error in %j", (text, finding) => {
    expect(pyflakes([{ place: "master-1: /script", text }])).toEqual([`master-1: /script:${finding}`]);
  });
});
