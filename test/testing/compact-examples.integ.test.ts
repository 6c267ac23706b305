import { SynthesizedCluster } from "../../lib";
import { expandText } from "../support/formats/expand-text";
import { EXAMPLES, stacksOf } from "../support/scenarios/examples";

test.each(Object.entries(EXAMPLES))("the compact text of %s expands to exactly its text", (_, create) => {
  const { text, compactText } = SynthesizedCluster.fromStack(...stacksOf(create()));
  expect(expandText(compactText)).toBe(text);
  expect(compactText.length).toBeLessThan(text.length);
});
