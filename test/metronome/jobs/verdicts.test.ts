import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { readVerdicts, RecordedRequest, Verdict } from "../../support/services/verdicts";

interface JobVerdict extends Verdict {
  readonly schedule?: RecordedRequest["body"];
  readonly schedule_status?: number;
}

describe("the fake Metronome", () => {
  test("returns the status of the real Metronome for every recorded request", () => {
    const verdicts = readVerdicts<JobVerdict>("metronome-requests");
    const mismatches = verdicts.flatMap(({ id, given = [], request, status, schedule, schedule_status }) => {
      const metronome = new FakeMetronome("0.6.70");
      const send = ({ method, path, body }: RecordedRequest) => metronome.reply(method, path, new URLSearchParams(), body ?? {});
      given.forEach(send);
      const replies = [
        send(request),
        schedule && send({ method: "POST", path: `/v1/jobs/${request.body?.id}/schedules`, body: schedule }),
      ];
      const expected = [status, schedule_status];
      return replies.every((reply, index) => reply?.[0] === expected[index])
        ? []
        : [`${id}: expected ${expected}, got ${JSON.stringify(replies)}`];
    });
    expect(mismatches).toEqual([]);
    expect(verdicts.length).toBeGreaterThanOrEqual(211);
  });
});
