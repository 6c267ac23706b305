import { releases } from "../../../../support/released/releases";
import { describeUpgradeFrom } from "./released-plan";

// newest-release.test.ts has the last one.
releases().slice(0, -1).forEach(describeUpgradeFrom);
