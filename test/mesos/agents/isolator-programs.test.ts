import { MachineContent, MachineContentProps, MesosAgentPoolProps } from "../../../lib";
import { findings, platform } from "../../marathon/volumes/platform";

const VOLUMES = { isolators: ["filesystem/linux", "docker/volume"], image: undefined };
const PERF = { isolators: ["cgroups/perf_event"], flags: { perfEvents: ["cycles"] } };
const DOWNLOAD = {
  url: "https://files.example.com/dvdcli.tar.gz",
  sha256: "ab".repeat(32),
  path: "/usr/local/bin",
  unpack: true,
};

function warningsOf(
  pool: Partial<MesosAgentPoolProps>,
  content: Partial<MachineContentProps> = { packages: [{ name: "iperf" }] },
) {
  const { stack, agents } = platform(pool);
  new MachineContent(stack, "Content", { nodes: agents.nodes, before: [agents], ...content });
  return findings(agents).warnings;
}

test.each([
  ["dvdcli", VOLUMES, { downloads: [DOWNLOAD] }],
  ["perf", PERF, { packages: [{ name: "linux-tools-aws" }] }],
])("warns until the machines get %s", (program, pool, content) => {
  expect(warningsOf(pool)).toContain(`do not start without ${program}`);
  expect(warningsOf(pool, content)).toBe("");
});

test("cgroups/perf_event needs no program without events", () => {
  expect(warningsOf({ isolators: PERF.isolators })).toBe("");
});
