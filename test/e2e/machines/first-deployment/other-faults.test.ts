import { NO_GENERATED_SECRETS, NO_INSTALLER } from "./faults";
import { CLOSED, SMALLEST, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

const smallest = { stack: "the smallest stack", failing: VOTERS, ask: askTask };

describeStory("a missing download", { ...smallest, program: SMALLEST, fault: () => NO_INSTALLER });
describeStory("a missing secret", {
  ...smallest,
  program: CLOSED,
  fault: () => NO_GENERATED_SECRETS,
  failing: ["agents-0001", ...VOTERS],
});
