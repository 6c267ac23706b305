import { EXPIRED_KEY } from "./faults";
import { SMALLEST, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

describeStory("an expired key", {
  stack: "the smallest stack",
  program: SMALLEST,
  fault: () => EXPIRED_KEY,
  failing: VOTERS,
  ask: askTask,
});
