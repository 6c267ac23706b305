import { EXPIRED_KEY, NO_JENKINS_PASSWORD, noTraefik } from "./faults";
import { ALL_SEVEN, VOTERS } from "./programs";
import { askTraefik, describeStory } from "./story";

const allSeven = { stack: "all seven constructs", program: ALL_SEVEN, ask: askTraefik };

describeStory("an expired key", { ...allSeven, fault: () => EXPIRED_KEY, failing: ["agents-0001", ...VOTERS] });
describeStory("a missing secret", { ...allSeven, fault: () => NO_JENKINS_PASSWORD, failing: ["jenkins-1"] });
describeStory("a missing download", { ...allSeven, fault: noTraefik, failing: ["traefik-1"] });
