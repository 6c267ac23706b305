import { NO_GENERATED_SECRETS, NO_INSTALLER } from "./faults";
import { CLOSED, README, VOTERS } from "./programs";
import { askTask, describeStory } from "./story";

const readme = { stack: "the README's stack", failing: VOTERS, ask: askTask };

describeStory("a missing download", { ...readme, program: README, fault: () => NO_INSTALLER });
describeStory("a missing secret", {
  ...readme,
  program: CLOSED,
  fault: () => NO_GENERATED_SECRETS,
  failing: ["agents-0001", ...VOTERS],
});
