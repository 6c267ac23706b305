import { REVOKED_KEY } from "./faults";
import { SMALLEST, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

describeStory("a revoked key", {
  stack: "the smallest stack",
  program: SMALLEST,
  fault: () => REVOKED_KEY,
  failing: VOTERS,
  ask: askTask,
});
