import { programChecksum } from "../../../lib/contracts/stack/program-checksum";
import { EditedPlan } from "./edited-plan";

const PATH = "/usr/local/sbin/program";

/** The review of a pool whose state has a whole program. */
function reviewWith(program: string): string {
  const plan = new EditedPlan("an agent's gcDelay").rerun(/Agents_Nodes_contents/, ({ before, after }) => {
    Object.assign(before.machine as object, { [PATH]: "import old\n" });
    Object.assign(after.machine as object, { [PATH]: programChecksum(program) });
  });
  return JSON.stringify(plan.review);
}

test("a program that only becomes a checksum is no change", () => {
  expect(reviewWith("import old\n")).not.toContain(PATH);
});

test("a changed program appears as two checksums", () => {
  const review = reviewWith("import new\n");
  expect(review).toContain(`- ${programChecksum("import old\n")}`);
  expect(review).toContain(`+ ${programChecksum("import new\n")}`);
});
