import { testIdentitiesOf } from "./support/released/compare";
import { upgradedStacks } from "./support/released/examples";
import { releases } from "./support/released/releases";

// state.test.ts has the first release.
for (const release of releases().slice(1)) {
  testIdentitiesOf(release, () => upgradedStacks(release));
}
