import { TerraformStack } from "cdktf";
import { ClusterSecurity, MesosTeam, MetronomeService, NodeGroup, SynthesizedCluster } from "../../lib";
import { pythonProgram } from "../../lib/bundler/program";
import { TEAM_PROGRAM } from "../../lib/teams/team-program";
import { warningIds } from "../cluster/clusters";
import { Synthesized } from "../support/cluster";
import { clusterForRoles } from "../support/stacks/task-roles";

/** Marathon and Metronome have separate machines. */
function platform(instanceProfileName?: string) {
  const { stack, marathon, addPool } = clusterForRoles({}, { security: ClusterSecurity.open() });
  addPool("Agents", { size: 1 });
  const { network } = marathon.nodes as NodeGroup;
  const nodes = new NodeGroup(stack, "Jobs", { network, size: 2, instanceProfileName });
  const metronome = new MetronomeService(stack, "Metronome", { masters: marathon.masters, nodes });
  const addTeam = (id: string, hasJobs: boolean) =>
    new MesosTeam(stack, id, { clusterName: "prod", marathon, metronome: hasJobs ? metronome : undefined });
  return { stack, marathon, addTeam };
}

const programsIn = (stack: TerraformStack) =>
  SynthesizedCluster.fromStack(stack).machines.flatMap(({ name: hostname, files }) =>
    files.filter(({ path }) => path === TEAM_PROGRAM).map((file) => ({ hostname, file })),
  );

/** What plans say about the restarts of each step. */
const impactsIn = (stack: TerraformStack) =>
  Object.values(Synthesized.of(stack).resources("null_resource")).flatMap(
    ({ triggers }) => JSON.stringify(triggers ?? {}).match(/"IMPACT: [^"]*":"[^"]*"/g) ?? [],
  );

describe("the program of two teams, of which one has jobs", () => {
  const { stack, marathon, addTeam } = platform();
  addTeam("Blog", false);
  addTeam("Shop", true);

  test("is on each machine of both frameworks once, and only root can change it", () => {
    const programs = programsIn(stack);
    expect(programs.map(({ hostname }) => hostname).sort()).toEqual([...marathon.nodes.hostnames, "jobs-1", "jobs-2"].sort());
    for (const { file } of programs) {
      expect([file.mode, file.owner ?? "root"]).toEqual(["0755", "root"]);
      expect(file.content).toBe(`#!/usr/bin/python3\n${pythonProgram("team.release")}`);
    }
  });

  test("restarts nothing", () => {
    const impacts = impactsIn(platform().stack);
    expect(impacts.join()).toMatch(/marathon[^]*metronome|metronome[^]*marathon/);
    expect(impactsIn(stack)).toEqual(impacts);
  });

  test("reaches the machines of a team's frameworks before its document changes", () => {
    const stepsBefore = (team: string) => Synthesized.of(stack).resource("aws_ssm_document", `${team}/team-document`).depends_on;
    const [ofMarathon, ofMetronome] = [marathon.nodes, stack.node.findChild("Jobs") as NodeGroup].map(({ _machines }) =>
      _machines.lastSteps.map(({ friendlyUniqueId }) => `null_resource.${friendlyUniqueId}`),
    );
    expect([ofMarathon.length, ofMetronome.length]).toEqual([1, 1]);
    expect(stepsBefore("Shop")).toEqual(expect.arrayContaining([...ofMarathon, ...ofMetronome]));
    expect(stepsBefore("Blog")).toEqual(expect.arrayContaining(ofMarathon));
    expect(stepsBefore("Blog")).not.toContain(ofMetronome[0]);
  });
});

test("Metronome's machines get the program only with a team that has jobs, and their own role must then read it from S3", () => {
  const withJobs = (hasJobs: boolean) => {
    const { stack, addTeam } = platform("own");
    addTeam("Shop", hasJobs);
    const hasProgram = programsIn(stack).some(({ hostname }) => hostname === "jobs-1");
    return [hasProgram, warningIds(stack).includes("test/Jobs own-role-reads-configuration")];
  };
  expect([withJobs(false), withJobs(true)]).toEqual([
    [false, false],
    [true, true],
  ]);
});
