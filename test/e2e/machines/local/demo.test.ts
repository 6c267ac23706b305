import { readFileSync } from "fs";
import { join } from "path";
import { PROJECT } from "../../../../scripts/embedded-aws/folders";
import { describeMachines } from "../../../support/machine";
import { demo } from "../../../support/projects/demo";

/** The lines of the manual's transcript, up to their ellipses. */
const TRANSCRIPT = (
  /^\$ scripts\/demo --boot\n([^`]+)\n```/m.exec(readFileSync(join(PROJECT, "docs/testing.md"), "utf8")) as string[]
)[1]
  .split("\n")
  .map((line) => line.replace(/….*/, ""));

describeMachines("scripts/demo --boot", () => {
  test("shows a task that survives a rolling update and a lost leader, and says which Mesos ran", async () => {
    // This registry has no Ubuntu, so the demo never asks the vendor.
    const { status, output, errors } = await demo(["--boot"], { MESOS_CONSTRUCTS_REGISTRY: "127.0.0.1:1" });
    expect(status === 0 ? "" : `${output}\n${errors.join("\n")}`).toBe("");
    expect(output).toContain("privileged container");
    expect(output).toMatch(/^UI of mesos +http:\/\/\S+\.localhost:/m);
    expect(output).toContain("The cluster is healthy.");
    expect(TRANSCRIPT.filter((line) => !output.includes(`\n${line}`))).toEqual([]);
    expect(output.match(/runs with "gc_delay"/g)).toHaveLength(3);
    const [first, updated, last] = [...output.matchAll(/^(\S+) leads, .* as (process \d+ on \S+)\.$/gm)];
    expect([updated[2], last[2]]).toEqual([first[2], first[2]]);
    expect(last[1]).not.toBe(updated[1]);
    expect(output).toContain(process.env.MESOS_DEBS ? "That was the Mesos of MESOS_DEBS" : "That was a SIMULATED Mesos");
    expect(output).toMatch(/Removed the local cluster.\n$/);
  }, 1_800_000);
});
