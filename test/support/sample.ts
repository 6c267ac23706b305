import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";

/**
 * The values that a property test would try with the seed of this run. `fc.sample()` is asynchronous, so it cannot
 * give jest a list of tests.
 */
export function sample<T>(arbitrary: fc.Arbitrary<T>, count: number): T[] {
  const property = fc.property(arbitrary, () => true);
  const generator = xorshift128plus(fc.readConfigureGlobal().seed as number);

  return Array.from({ length: count }, (_, run) => {
    generator.jump();
    return property.generate(new fc.Random(generator), run).value[0];
  });
}
