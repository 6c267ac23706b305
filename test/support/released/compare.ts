import { lostResources, StackJson } from "../terraform/replacements";
import { Release } from "./releases";

/** @param upgraded returns today's stacks of the release's examples, by `example/stack` */
export function testIdentitiesOf(release: Release, upgraded: () => Readonly<Record<string, StackJson>>): void {
  test(`an upgrade replaces and destroys nothing that the examples of ${release.version} (${release.commit}) deployed`, () => {
    const stacks = upgraded();
    const deployed = Object.entries(release.identities);
    expect(Object.keys(stacks).sort()).toEqual(Object.keys(release.identities).sort());
    expect(deployed.flatMap(([, identities]) => Object.keys(identities)).length).toBeGreaterThan(100);

    const losses = deployed.flatMap(([name, identities]) =>
      lostResources(identities, stacks[name]).map((loss) => `${name}: ${loss}`),
    );
    expect(losses).toEqual([]);
  });
}
