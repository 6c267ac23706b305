import { mkdtempSync, rmSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { Size } from "../../lib/core";
import { Secret } from "../../lib/machine/secrets/secret";
import { QuorumAuthentication } from "../../lib/zookeeper/quorum-authentication";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { become, ensembleOnLoopback, Member, missingServer } from "../support/zookeeper/members";

describeUnless(missingServer, "an ensemble with authentication", () => {
  const PASSWORD = 'so "secret\\" {ä}$\'#//;';
  const running: Member[] = [];
  let folder: string;

  const start = (number: number, quorumAuthentication?: QuorumAuthentication) => {
    const model = ensembleOnLoopback({ heapSize: Size.mebibytes(64), quorumAuthentication });
    const member = new Member(folder, model, model.members[number - 1].hostname);
    running.push(member);
    return member;
  };
  const withPassword = (text: string, more: Partial<QuorumAuthentication> = {}): QuorumAuthentication => ({
    username: "zk.quorum_1-a",
    password: Secret.unsafePlainText(text),
    ...more,
  });
  const refusals = (members: readonly Member[]) =>
    members.flatMap(({ log }) => log.match(/Failed to authenticate using SASL|authentication is required/g) ?? []).length;
  const ENSEMBLE = ["follower", "follower", "leader"];

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  });
  afterEach(async () => {
    await Promise.all(running.splice(0).map((member) => member.stop()));
    rmSync(folder, { recursive: true, force: true });
  });

  test("admits only members with the password, which can contain special characters", async () => {
    const members = [1, 2].map((number) => start(number, withPassword(PASSWORD)));
    await become(["follower", "leader"], members);
    for (const intruder of [withPassword("another one"), undefined]) {
      const before = refusals(members);
      const third = start(3, intruder);
      // Wait for more than one attempt.
      await eventually(120, async () => expect(refusals(members)).toBeGreaterThan(before + 2));
      expect(await third.mode()).toBeUndefined();
      await third.stop();
    }
    const third = start(3, withPassword(PASSWORD));
    await become(ENSEMBLE, [...members, third]);
    expect([...members, third].filter(({ log }) => log.includes(PASSWORD))).toEqual([]);
  });

  test("keeps running while rolling updates enable authentication", async () => {
    const off = withPassword(PASSWORD, { learnerRequireSasl: false, serverRequireSasl: false });
    const learners = withPassword(PASSWORD, { serverRequireSasl: false });
    await become(ENSEMBLE, [start(1), start(2, off), start(3, off)]);
    await Promise.all(running.splice(0).map((member) => member.stop()));
    await become(ENSEMBLE, [start(1, off), start(2, learners), start(3, learners)]);
    await Promise.all(running.splice(0).map((member) => member.stop()));
    await become(ENSEMBLE, [start(1, learners), start(2, withPassword(PASSWORD)), start(3, withPassword(PASSWORD))]);
  });
});
