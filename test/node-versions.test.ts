import { demo } from "./support/demo";
import { NEWEST_NODE, OLDEST_NODE, withNode } from "./support/node-versions";

test.concurrent.each([
  ["framework", OLDEST_NODE, "cdktf", ["ZooKeeper", "Mesos master", "Mesos agent", "Framework"]],
  ["platform", NEWEST_NODE, "cdktn", ["ZooKeeper", "Mesos master", "Mesos agent", "Marathon", "Metronome", "Jenkins", "Traefik"]],
])(
  "the demo deploys and destroys %s with Node.js %s and %s",
  async (example, version, cli, functions) => {
    const { output, ...result } = await demo([`examples/${example}`], withNode(version));
    expect(result).toEqual({ status: 0, errors: [] });
    expect(output).toContain(`${cli} deploy`);
    const [, table = ""] = /read back from the emulated AWS:\n\n([^]*?)\n\n/.exec(output) ?? [];
    expect(functions.filter((name) => table.includes(name))).toEqual(functions);
    expect(output).toContain("Machines left: 0");
  },
  1_200_000,
);
