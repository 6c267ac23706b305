import { releases } from "../../../../support/released/releases";
import { describeUpgradeFrom } from "./released-plan";

// earlier-releases.long.test.ts has the others.
releases().slice(-1).forEach(describeUpgradeFrom);
