import { SynthesizedCluster } from "../../lib";
import { describeUnless } from "../support/describe-unless";
import { cloudConfigErrors, missingSchema } from "../support/formats/cloud-init-schema";
import { expandText } from "../support/formats/expand-text";
import { EXAMPLES, stacksOf } from "../support/scenarios/examples";
import { privateLines } from "./private-lines";

describe.each(Object.entries(EXAMPLES))("the example %s", (_, create) => {
  let cluster: SynthesizedCluster;

  beforeAll(() => {
    cluster = SynthesizedCluster.fromStack(...stacksOf(create()));
  });

  test("has a compact text that expands to exactly its text", () => {
    const { text, compactText } = cluster;
    expect(expandText(compactText)).toBe(text);
    expect(compactText.length).toBeLessThan(text.length);
  });

  test("shows none of the library's programs or private names", () => {
    expect(privateLines(cluster.text)).toEqual([]);
  });

  describeUnless(missingSchema, "has cloud-configs", () => {
    test("that cloud-init's schema accepts", () => {
      const inAws = cluster.machines.filter(({ resources }) => !resources.some((line) => line.startsWith("connection.")));
      expect(inAws.flatMap(({ cloudConfig }) => cloudConfigErrors(String(cloudConfig)))).toEqual([]);
    });
  });
});
