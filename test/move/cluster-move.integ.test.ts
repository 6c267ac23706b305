import { execFileSync } from "child_process";
import { pythonProgram } from "../../lib/bundler/program";
import { pythonPath, PYTHONS } from "../support/programs/pythons";
import { moved, STAGE } from "./cluster-move.fixtures";

const ZOO_CFG = "/etc/zookeeper/conf/zoo.cfg";
const OLD_MEMBERS = [1, 2, 3].map((myId) => ({ hostname: `old-${myId}`, fqdn: `10.10.0.${myId}`, myId }));

test.each(PYTHONS)("the command writes the same zoo.cfg as the deployments, so they restart no member (%s)", (python) => {
  const [alone, joint] = [undefined, OLD_MEMBERS].map((oldMembers) => moved({ ...STAGE, oldMembers }).cluster);
  const [before, after] = [alone, joint].map((cluster) => cluster.machine("nodes-1").file(ZOO_CFG).content);
  const edit = (text: string, ids: number[], leaving?: number) => {
    const program = pythonProgram("cli.move.voter").replace(
      /^ +main\(\)$/m,
      "    sys.stdout.write(with_members(*json.load(sys.stdin)))",
    );
    const input = JSON.stringify([text, ids.map((id) => [id, `10.10.0.${id}:2888:3888`]), leaving ?? null]);
    return execFileSync(pythonPath(python), ["-c", program], { input, encoding: "utf8" });
  };
  expect(edit(before, [1, 2, 3, 4, 5, 6])).toBe(after);
  const leaving = edit(after, [1, 4, 5, 6], 1);
  expect(leaving).toMatch(/server\.6=.*\ngroup\.1=1:4:5:6\nweight\.1=0\n/);
  expect(edit(leaving, [4, 5, 6])).toBe(before);
  expect(joint.machine("nodes-1").file("/etc/mesos/zk").content).not.toContain("10.10.");
});
