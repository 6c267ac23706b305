import { EditedPlan } from "./edited-plan";

function changedJob(ownDependencies?: string): EditedPlan {
  return new EditedPlan().rerun(/Backup_Job_values/, ({ after }) =>
    Object.assign(after, { cmd: "backup --all", dependencies: ownDependencies }),
  );
}

const DEPENDENCIES = '[{"id":"extract"}]';

test("the change of a job restarts Metronome's leader only if a different job has dependencies", () => {
  const unchanged = { triggers: { cmd: "load", dependencies: DEPENDENCIES } };
  const plan = changedJob().add("null_resource.Load_Job_values_0123ABCD", {
    actions: ["no-op"],
    before: unchanged,
    after: unchanged,
  });
  expect(plan.steps).toEqual([expect.stringMatching(/^\[\] Deploy job backup\. .*Metronome's leader can restart/)]);

  expect(changedJob().steps).toEqual(["[] Deploy job backup."]);
  expect(changedJob(DEPENDENCIES).steps).toEqual(["[] Deploy job backup."]);
});
