import { utimesSync, writeFileSync } from "fs";
import { join } from "path";
import { DRAIN_REMOVED } from "../../../lib/mesos/operator-api/drain-provisioner";
import { runWithFakes } from "../../fakes/fake-commands";
import { inFolder } from "../../support/tools";

/** Removes a pool with `scaling`. Each listing of its machines prints the next entry, and fails after the last one. */
function remove(...listings: string[]) {
  const script = [
    DRAIN_REMOVED,
    'call_remote() { master "$@"; }',
    "GROUP=workers GROUP_ADDRESSES=list",
    "drain_removed_agents",
  ].join("\n");
  const answers = listings.map((addresses, index) => `${index + 1}) echo ${addresses} ;;`).join(" ");
  const list = `case $(grep -c ^list "$dir/calls.log") in ${answers} *) exit 1 ;; esac`;
  const { status, calls } = runWithFakes(`ID=1 DESTROY_FILE=/nowhere\n${script}`, {
    commands: { list, master: "" },
    real: ["grep", "sed", "tr"],
  });
  return { status, drains: calls.filter((call) => call.startsWith("master")) };
}

test("drains the machines that a removed pool launches during its drain", () => {
  expect(remove("10.0.0.11", "10.0.0.1 10.0.0.11", "10.0.0.1")).toEqual({
    status: 0,
    drains: ["master 10.0.0.11", "master 10.0.0.11 10.0.0.1"],
  });
});

test.each([
  ["SIZE=2 DESTROY_FILE=/nowhere drain_smaller_pool", "master 2"],
  ["ID=1 DESTROY_FILE=/nowhere drain_removed_agents", "master"],
])("%s passes only plain names as accepted losses", (call, start) => {
  const script = [
    DRAIN_REMOVED,
    'call_remote() { master "$@"; }',
    "MESOS_CONSTRUCTS_ACCEPT_LOSS='a-1, b.internal * c;d,s_1/A%20B'",
    call,
  ];
  const { calls } = runWithFakes(script.join("\n"), { commands: { master: "" }, real: ["find", "grep", "sed", "tr"] });
  expect(calls).toEqual([`${start} accept=a-1 accept=b.internal accept=s_1/A%20B`]);
});

test.each([
  ["skips a smaller pool's drain in a destroy", 5, []],
  ["drains a smaller pool although an earlier destroy had the same process number", 3600, ["master 2"]],
])("%s", (_, age, drains) =>
  inFolder((folder) => {
    const [file, time] = [join(folder, "destroy"), Date.now() / 1000 - age];
    writeFileSync(file, "");
    utimesSync(file, time, time);
    const script = [
      DRAIN_REMOVED,
      'call_remote() { master "$@"; }',
      `mv ${file} ${file}-$PPID`,
      `SIZE=2 DESTROY_FILE=${file} drain_smaller_pool`,
    ];
    const { status, calls } = runWithFakes(script.join("\n"), { commands: { master: "" }, real: ["find", "mv", "sed", "tr"] });
    expect({ status, calls }).toEqual({ status: 0, calls: drains });
  }),
);

test("keeps the machines if it cannot list them again", () => {
  expect(remove("10.0.0.1")).toEqual({ status: 1, drains: ["master 10.0.0.1"] });
});
