import { MarathonSettings } from "../../fakes/marathon/app-definition";
import { FakeMarathon } from "../../fakes/marathon/fake-marathon";
import { readVerdicts, RecordedRequest } from "../../support/services/verdicts";

describe("the fake Marathon", () => {
  test("returns the status of the real Marathon for every recorded request", () => {
    const verdicts = readVerdicts("marathon-requests");
    const mismatches = verdicts.flatMap(({ id, options = [], given = [], request, status }) => {
      const marathon = new FakeMarathon("1.11.24", undefined, settingsOf(options));
      given.forEach((earlier) => send(marathon, earlier));
      const reply = send(marathon, request);
      return reply[0] === status ? [] : [`${id}: expected ${status}, got ${JSON.stringify(reply)}`];
    });
    expect(mismatches).toEqual([]);
    expect(verdicts.length).toBeGreaterThanOrEqual(567);
  });
});

test.each(["/web/restart", "/web/tasks", "/web/versions", "/web/tasks/a"])("the fake has no route to create %s", (id) => {
  const [status] = send(new FakeMarathon("1.11.24"), { method: "PUT", path: `/v2/apps${id}`, body: { cmd: "serve" } });
  expect(status).toBe(405);
});

/** Uses force, because deployments of the fake finish only while a client polls. */
function send(marathon: FakeMarathon, request: RecordedRequest) {
  return marathon.reply({ ...request, path: request.path.split("?")[0], query: new URLSearchParams("force=true") });
}

function settingsOf(options: readonly string[]): MarathonSettings {
  const value = (name: string) => (options.includes(name) ? options[options.indexOf(name) + 1] : undefined);
  return {
    features: value("--enable_features")?.split(",") ?? [],
    role: value("--mesos_role") ?? "*",
    defaultNetwork: value("--default_network_name"),
    enforcesGroupRole: value("--new_group_enforce_role") === "top",
  };
}
