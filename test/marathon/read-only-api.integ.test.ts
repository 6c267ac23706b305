import { once } from "events";
import { IncomingMessage, request as plainRequest, RequestOptions } from "http";
import { request as tlsRequest } from "https";
import { connect } from "net";
import { text } from "stream/consumers";
import { FakeMarathon } from "../fakes/marathon/fake-marathon";
import { newCertificate } from "../support/keys/certificate";
import { PYTHONS } from "../support/programs/pythons";
import { ProxyOptions, RunningProxy, startProxy } from "../support/services/read-only-proxy";

const SECRET = "hunter2";

const VISIBLE = {
  id: "/web",
  labels: { "traefik.enable": "true", env: "pr\u00f6d" },
  constraints: [["rack", "CLUSTER", "a"]],
  networks: [{ mode: "host" }],
  portDefinitions: [{ port: 10000, name: "http" }],
  container: { docker: {}, portMappings: [{ containerPort: 80 }] },
  deployments: [{ id: "1" }],
  readinessChecks: [{ timeoutSeconds: 10 }],
  readinessCheckResults: [{ taskId: "web.1", ready: true }],
  tasks: [{ id: "web.1", host: "agent-1", ports: [31000], state: "TASK_RUNNING", ipAddresses: [{ ipAddress: "10.0.0.1" }] }],
};

const WHOLE = {
  ...VISIBLE,
  env: { PASSWORD: SECRET, id: SECRET, labels: SECRET },
  cmd: SECRET,
  args: [SECRET],
  fetch: [{ uri: SECRET }],
  futureField: { id: SECRET },
  lastTaskFailure: { message: SECRET },
  container: { ...VISIBLE.container, docker: { image: SECRET, parameters: [{ key: "env", value: SECRET }] } },
  deployments: [{ id: "1", steps: [{ env: { A: SECRET } }] }],
  readinessCheckResults: [{ ...VISIBLE.readinessCheckResults[0], lastResponse: { body: SECRET } }],
  tasks: [{ ...VISIBLE.tasks[0], message: SECRET }],
};

describe.each(PYTHONS)("the filtering proxy with %s", (python) => {
  let marathon: FakeMarathon;
  let proxy: RunningProxy;
  let logins: unknown[];

  async function start(options: ProxyOptions = {}, status = 200, body = JSON.stringify({ apps: [WHOLE] })) {
    marathon = new FakeMarathon("1.11.24", options.tls);
    logins = [];
    marathon.hook = (_, { headers }, response) => {
      logins.push(headers.authorization);
      return Boolean(response.writeHead(status, { location: "http://127.0.0.1/" }).end(body));
    };
    proxy = await startProxy(await marathon.listen(), { python, ...options });
  }

  async function open(path: string, options: RequestOptions & { ca?: string; servername?: string } = {}) {
    const request = (options.ca === undefined ? plainRequest : tlsRequest)({
      host: "127.0.0.1",
      port: proxy.port,
      path,
      ...options,
    });
    return (await once(request.end(), "response"))[0] as IncomingMessage;
  }

  async function get(...args: Parameters<typeof open>) {
    const response = await open(...args);
    return { status: response.statusCode, body: await text(response) };
  }

  afterEach(async () => {
    await proxy.stop();
    await marathon.close();
  });

  test("returns only the fields for routing, and drops filters that would reveal others", async () => {
    await start();
    const { body } = await get("/v2/apps?embed=apps.tasks&cmd=hunt&embed=apps.readiness", { auth: "own:login" });
    expect(JSON.parse(body)).toEqual({ apps: [VISIBLE] });
    expect(String(marathon.requests[0].query)).toBe("embed=apps.tasks&embed=apps.readiness");
    expect(logins).toEqual([`Basic ${btoa("own:login")}`]);
    expect(await get("/ping")).toEqual({ status: 200, body: "pong" });
  });

  test("refuses other paths and methods", async () => {
    await start();
    for (const path of ["/v2/groups", "/v2/apps/web", "/v2/apps/../deployments", "/v2/queue", "/v2/info", "//v2/pods"]) {
      expect(await get(path)).toEqual({ status: 403, body: "" });
    }
    expect(await get("/v2/apps", { method: "POST" })).toMatchObject({ status: 501 });
    expect(marathon.requests).toEqual([]);
  });

  test.each([
    [302, 503],
    [500, 500],
    [200, 502],
  ])("turns a text with HTTP %d into an empty response with HTTP %d", async (status, expected) => {
    await start({}, status, SECRET);
    expect(await get("/v2/apps")).toEqual({ status: expected, body: "" });
  });

  test("streams each event at once, with only its type", async () => {
    await start();
    const data = JSON.stringify({ eventType: "api_post_event", appDefinition: WHOLE });
    marathon.hook = (_, __, response) => response.write(`event: api_post_event\r\ndata: ${data}\r\n\r\n`) || true;
    let received = "";
    for await (const chunk of await open("/v2/events")) {
      received += String(chunk);
      if (received.endsWith("\n\n\n\n")) {
        break;
      }
    }
    expect(received).toBe('event: api_post_event\ndata: {"eventType":"api_post_event"}\n\n\n\n');
  });

  test("requires its own login with TLS, and serves others during a stalled handshake", async () => {
    const tls = newCertificate(["marathon-1"]);
    await start({ tls, login: "admin:all", users: "reader:read" });
    const stalled = connect(proxy.port, "127.0.0.1");
    await once(stalled, "connect");
    const trust = { ca: tls.certificate, servername: "marathon-1" };
    expect(await get("/v2/apps", trust)).toMatchObject({ status: 401 });
    expect(await get("/v2/apps", { ...trust, auth: "admin:all" })).toMatchObject({ status: 401 });
    expect(JSON.parse((await get("/v2/apps", { ...trust, auth: "reader:read" })).body)).toEqual({ apps: [VISIBLE] });
    expect(logins).toEqual([`Basic ${btoa("admin:all")}`]);
    stalled.destroy();
  });
});
