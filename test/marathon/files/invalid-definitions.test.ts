import { MarathonApplication, MarathonGroup, MesosAgentPool, MetronomeJob } from "../../../lib";
import { metronomeWithAccess } from "../../metronome/jobs/jobs";
import { Synthesized } from "../../support/cluster";
import { savedFile } from "../../support/inputs/user-files";
import { withMarathon } from "../marathons";
import { load } from "./loading";

const APPS = [
  { id: "/a", cmd: "run", mem: "much" },
  { id: "/good", cmd: "run" },
  { id: "/b", cmd: "run", instances: 1.5 },
  { id: "/c", cmd: "run", acceptedResourceRoles: ["edge"] },
];

test("an export lists all invalid applications", () => {
  expect(() => load({ apps: APPS }, MarathonApplication.fromExport)).toThrow(
    /^\[test\/App\] \S+app.json: 3 of 4 definitions are invalid; correct or remove them:\n {2}\/a: mem must .*\n {2}\/b: instances .*\n {2}\/c: acceptedResourceRoles .*$/,
  );
});

test("a group lists the invalid applications of its inner groups too", () => {
  const [a, good, b, c] = APPS.map((each) => ({ ...each, id: each.id.slice(1) }));
  expect(() => load({ id: "shop", apps: [a, good], groups: [{ id: "inner", apps: [b, c] }] }, MarathonGroup.fromFile)).toThrow(
    /3 of 4 definitions are invalid.*\n {2}\/shop\/a: mem .*\n {2}\/shop\/inner\/b: instances .*\n {2}\/shop\/inner\/c: accepted/,
  );
});

test("an export lists all invalid jobs", () => {
  const { stack, metronome } = metronomeWithAccess();
  const jobs = [
    { id: "a", run: { cmd: "run", cpus: "many" } },
    { id: "B!", run: { cmd: "run" } },
  ];
  expect(() => MetronomeJob.fromExport(stack, "Jobs", savedFile("jobs.json", JSON.stringify(jobs)), { metronome })).toThrow(
    /2 of 2 definitions are invalid.*\n {2}a: run.cpus .*\n {2}B!: the ID /,
  );
});

test("a service without access is one error for the whole export", () => {
  const { stack, marathon } = withMarathon();
  expect(() => MarathonApplication.fromExport(stack, "Apps", savedFile("apps.json", JSON.stringify(APPS)), { marathon })).toThrow(
    /^\[test\/Apps\] cannot deploy to test\/Marathon without `access`/,
  );
});

describe("with two apps in one process", () => {
  const file = (job: unknown) => savedFile("job.json", JSON.stringify(job));
  const JOB = { id: "a", run: { cmd: "run" } };

  test("an error does not name the file that the other app loaded at a parent path", () => {
    const [first, { stack, metronome }] = [metronomeWithAccess(), metronomeWithAccess()];
    MetronomeJob.fromFile(first.stack, "Jobs", file(JOB), { metronome: first.metronome });
    const invalid = file([{ id: "a", run: { cmd: "run", cpus: "many" } }]);
    expect(() => MetronomeJob.fromExport(stack, "Jobs", invalid, { metronome })).toThrow(`] ${invalid}: run.cpus must`);
  });

  test("the synthesis of each app names its own file", () => {
    const apps = [metronomeWithAccess(), metronomeWithAccess()].map(({ stack, metronome }) => {
      new MesosAgentPool(stack, "Pool", { masters: metronome.masters, size: 1 });
      const huge = file({ id: "a", run: { cmd: "run", cpus: 1000 } });
      MetronomeJob.fromFile(stack, "Job", huge, { metronome });
      return { stack, huge };
    });
    for (const { stack, huge } of apps) {
      expect(() => Synthesized.of(stack)).toThrow(`[test/Job] ${huge}: `);
    }
  });
});
