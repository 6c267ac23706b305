import { DRAIN_REMOVED } from "../../../lib/mesos/operator-api/drain-provisioner";
import { runWithFakes } from "../../fakes/fake-commands";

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
  ["SIZE=2 drain_smaller_pool", "master 2"],
  ["ID=1 DESTROY_FILE=/nowhere drain_removed_agents", "master"],
])("%s passes only host names as accepted losses", (call, start) => {
  const script = [DRAIN_REMOVED, 'call_remote() { master "$@"; }', "MESOS_CONSTRUCTS_ACCEPT_LOSS='a-1, b.internal * c;d'", call];
  const { calls } = runWithFakes(script.join("\n"), { commands: { master: "" }, real: ["grep", "sed", "tr"] });
  expect(calls).toEqual([`${start} accept=a-1 accept=b.internal`]);
});

test("keeps the machines if it cannot list them again", () => {
  expect(remove("10.0.0.1")).toEqual({ status: 1, drains: ["master 10.0.0.1"] });
});
