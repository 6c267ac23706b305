import { execFile } from "child_process";
import { once } from "events";
import { createServer } from "http";
import { AddressInfo } from "net";
import { promisify } from "util";
import { pythonProgram } from "../../lib/bundler/program";
import { pythonPath, PYTHONS } from "../support/programs/pythons";

/** Runs the program against a metadata service that has this page of events, or none. */
async function run(python: string, events?: object[]): Promise<string> {
  const server = createServer(({ method, url, headers }, response) => {
    const isPage = url === "/latest/meta-data/events/maintenance/scheduled" && headers["x-aws-ec2-metadata-token"] === "token";
    const body = method === "PUT" ? "token" : isPage ? JSON.stringify(events) : undefined;
    response.writeHead(body === undefined ? 404 : 200).end(body);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const env = { AWS_EC2_METADATA_SERVICE_ENDPOINT: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
  const args = ["-c", pythonProgram("installed.scheduled_events")];
  const { stdout } = await promisify(execFile)(pythonPath(python), args, { env }).finally(() => server.close());
  return stdout;
}

describe.each(PYTHONS)("with %s, a machine", (python) => {
  test("counts the events that are still to come", async () => {
    const events = ["active", "completed", "canceled"].map((State) => ({ Code: "instance-stop", State }));
    expect(await run(python, events)).toBe("ec2 scheduled_events=1i,events_unknown=0i\n");
  });

  test("does not take a missing answer for no event", async () => {
    expect(await run(python)).toBe("ec2 events_unknown=1i\n");
  });
});
