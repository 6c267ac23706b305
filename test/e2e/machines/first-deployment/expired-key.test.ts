import { EXPIRED_KEY } from "./faults";
import { README, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

describeStory("an expired key", {
  stack: "the README's stack",
  program: README,
  fault: () => EXPIRED_KEY,
  failing: VOTERS,
  ask: askTask,
});
