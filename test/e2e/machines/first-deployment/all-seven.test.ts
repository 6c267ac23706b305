import { NO_JENKINS_PASSWORD, noTraefik, REVOKED_KEY } from "./faults";
import { ALL_SEVEN, VOTERS } from "./programs";
import { askTraefik, describeStory } from "./story";

const allSeven = { stack: "all seven constructs", program: ALL_SEVEN, ask: askTraefik };

describeStory("a revoked key", { ...allSeven, fault: () => REVOKED_KEY, failing: ["agents-0001", ...VOTERS] });
describeStory("a missing secret", { ...allSeven, fault: () => NO_JENKINS_PASSWORD, failing: ["jenkins-1"] });
describeStory("a missing download", { ...allSeven, fault: noTraefik, failing: ["traefik-1"] });
