import * as fc from "fast-check";
import { quorumOf } from "../../lib/contracts/voters/members";
import { checkVoters } from "../../lib/zookeeper/quorum";

const check =
  (members: number, isEvenAllowed = false) =>
  () =>
    checkVoters("Stack/Zk", "ZooKeeper members", members, { isEvenAllowed, whenEven: "`allowEvenSize`" });

test("a quorum is the smallest majority", async () => {
  await fc.assert(
    fc.property(fc.constantFrom(1, 3, 5, 7, 9), (members) => {
      const quorum = quorumOf(members);
      expect(quorum).toBeGreaterThan(members / 2);
      expect(2 * quorum - 1).toBeLessThanOrEqual(members);
    }),
  );
});

test("any two quorums overlap, and a quorum tolerates as many failures as possible", async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 9 }), (members) => {
      const quorum = quorumOf(members);
      expect(quorum + quorum).toBeGreaterThan(members);
      expect(quorum - 1 + (quorum - 1)).toBeLessThanOrEqual(members);
      expect(Number.isInteger(quorum)).toBe(true);
    }),
  );
});

test.each([1, 3, 5, 7, 9])("accepts %p voters", (members) => {
  expect(check(members)).not.toThrow();
});

test("accepts an even number only if it is allowed", () => {
  for (const members of [1, 2, 3, 4, 6, 8, 9]) {
    expect(check(members, true)).not.toThrow();
  }
  for (const members of [0, 10, 2.5, -2]) {
    expect(check(members, true)).toThrow("must be odd and at most 9");
  }
});

test.each([0, 2, 4, 6, 8, 10, 11, 101, -1, -3, 2.5, 3.0001, NaN, Infinity])("rejects %p voters", (members) => {
  expect(check(members)).toThrow(
    "[Stack/Zk] the number of ZooKeeper members must be odd and at most 9, because an even number tolerates no more failures, " +
      `got ${members}; use 3, 5, 7, or 9 (1 for trials), or set \`allowEvenSize\` while you resize`,
  );
});
