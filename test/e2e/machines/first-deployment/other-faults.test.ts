import { NO_INSTALLER } from "./faults";
import { SMALLEST, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

describeStory("a missing download", {
  stack: "the smallest stack",
  program: SMALLEST,
  fault: () => NO_INSTALLER,
  failing: VOTERS,
  ask: askTask,
});
