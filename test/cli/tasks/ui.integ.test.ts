import { once } from "events";
import { readFileSync } from "fs";
import { createServer } from "http";
import { AddressInfo } from "net";
import { Readable } from "stream";
import { UiServer } from "../../../cli/commands/ui/server";
import { AGENTS, DOMAIN, Reply } from "../../fakes/tasks/fake-services";
import { FRAMEWORK } from "../../fakes/tasks/fake-tasks";
import { TaskCluster } from "../../fakes/tasks/task-cluster";
import { describeUnless } from "../../support/describe-unless";
import { eventually } from "../../support/eventually";
import { PYTHONS } from "../../support/programs/pythons";
import { logIn } from "../../support/services/browse";
import { Chromium, MISSING_CHROMIUM } from "../../support/services/chromium";
import { closedJenkins, closedPlatform } from "./task-stacks";

const AGENT = `/.cluster/${AGENTS[2].hostname}:5051`;

let tasks: TaskCluster;

beforeAll(async () => {
  tasks = await TaskCluster.start(closedPlatform);
});
beforeEach(() => tasks.reset());
afterAll(() => tasks.stop());

/** @param pages replies by the kind of the server and the path */
async function open(name: string, pages: Readonly<Record<string, Reply>>) {
  tasks.services.intercept = ({ kind, url }, usual) => pages[`${kind} ${url.pathname}`] ?? usual();
  const started = tasks.start("ui", name);
  await started.waitForOutput("until Ctrl-C");
  const address = started.stdout.trim();
  return { started, address, browse: await logIn(address) };
}

/** A task with output. Returns the query that reads it. */
function outputQuery(): string {
  const { id } = tasks.services.addTask("/web", "S2").write("hello\n");
  return `/files/read?path=/frameworks/${FRAMEWORK}/executors/${id}/runs/latest/stdout&offset=0`;
}

test("lets only the user's own pages use Marathon's login", async () => {
  const { started, address, browse } = await open("marathon", {
    "marathon /": [302, "", { Location: `https://node-1.${DOMAIN}:8443/ui/`, "Access-Control-Allow-Origin": "*" }],
    "marathon /v2/apps/web": [200, "changed"],
  });
  const { origin, port } = new URL(address);
  expect(address).toMatch(/^http:\/\/marathon-\w{24}\.localhost:\d+\/\.login\/\w{48}$/);
  const { headers } = await browse("/");
  expect([headers.location, headers["access-control-allow-origin"], headers["x-frame-options"]]).toEqual([
    `${origin}/ui/`,
    undefined,
    "SAMEORIGIN",
  ]);

  const own = { origin, referer: origin, "sec-fetch-site": "same-origin", "content-type": "application/json" };
  expect((await browse("/v2/apps/web", own, "PUT", '{"instances":2}')).body).toBe("changed");
  const { received } = tasks.services;
  expect(received.at(-1)).toMatchObject({
    method: "PUT",
    body: '{"instances":2}',
    headers: { "content-type": "application/json" },
  });
  expect(JSON.stringify(received.at(-1)?.headers)).not.toMatch(/localhost|cookie/);

  const count = received.length;
  const others: Array<Record<string, string>> = [
    { cookie: "" },
    { cookie: `mesos-constructs=${"0".repeat(48)}` },
    { host: `localhost:${port}` },
    { host: `rebound.example:${port}` },
    { origin: "https://other.example" },
    { origin: origin.replace(/\d+$/, "3000") },
    { origin: "null" },
    { "sec-fetch-site": "cross-site" },
    { "sec-fetch-site": "same-site" },
  ];
  for (const other of others) {
    expect([other, (await browse("/v2/apps/web", other)).status]).toEqual([other, 403]);
  }
  expect((await browse("/.login/wrong", { cookie: "" })).headers["set-cookie"]).toBeUndefined();
  expect(received).toHaveLength(count);

  if (process.platform === "linux") {
    const listening = new RegExp(`\\w+(?=:${Number(port).toString(16).toUpperCase().padStart(4, "0")} 0+:0000 0A)`, "g");
    expect(readFileSync("/proc/net/tcp", "utf8").match(listening)).toEqual(["0100007F"]);
  }
  expect((await started.signal()).status).toBe(0);
});

test("routes Mesos' pages to the leader and to registered agents, and runs nothing that an agent sends", async () => {
  const { browse } = await open("mesos", {
    "master /app/controllers.js": [200, "var url = '//' + agent.hostname;"],
    "master /assets/libs/jquery.pailer.js": [200, "viewer"],
    "agent /state": [200, "alert(1)"],
    "agent /files/download": [
      200,
      "<script>",
      { "Content-Type": "text/html", "Content-Disposition": "attachment; filename=a.html" },
    ],
  });
  expect((await browse("/app/controllers.js")).body).toBe("var url = '/.cluster/' + agent.hostname;");
  expect((await browse("/assets/libs/jquery.pailer.js")).body).toMatch(/^viewer\n;jQuery.getJSON \?\?= /);
  tasks.services.leader = `node-1.${DOMAIN}`;
  expect((await browse(`/.cluster/node-2.${DOMAIN}:5050/slaves`)).body).toContain("S2");
  expect((await browse(`${AGENT}${outputQuery()}&jsonp=angular.callbacks._0&_=1`)).body).toBe(
    'angular.callbacks._0({"data":"hello\\n","offset":0});',
  );
  expect((await browse(`${AGENT}/state?jsonp=show`)).status).toBe(502);
  expect((await browse(`${AGENT}/files/download?path=a.html`)).headers).toMatchObject({
    "content-type": "application/octet-stream",
    "content-disposition": "attachment; filename=a.html",
  });
  const count = tasks.services.received.length;
  expect((await browse("/master/teardown", {}, "POST")).status).toBe(405);
  for (const host of [`elsewhere.${DOMAIN}:5051`, `${AGENTS[2].hostname}:31000`]) {
    expect((await browse(`/.cluster/${host}/state`)).status).toBe(404);
  }
  expect(tasks.services.received.slice(count).map(({ url }) => url.pathname)).toEqual(["/slaves", "/slaves"]);
});

test.each(PYTHONS)("breaks the connection if a download is cut (%s)", async (python) => {
  tasks.reset(python);
  const cut: Reply = [200, "0123456789", { "Content-Length": "1000000" }];
  const { browse } = await open("mesos", { "agent /files/download": cut });
  await expect(browse(`${AGENT}/files/download?path=a`)).rejects.toMatchObject({ code: "ECONNRESET" });
});

test.each([
  ["jenkins", { authorization: "Basic YTpi" }],
  ["marathon", {}],
])("passes a script's own login on only to Jenkins: %s", async (name, headers) => {
  const send = jest.fn().mockRejectedValue(new Error("no answer"));
  const server = await UiServer.start({ name, endpoints: [], send }, 0);
  try {
    const browse = await logIn(server.gate.loginUrl);
    await browse("/api/json", { authorization: "Basic YTpi" });
    expect(send.mock.calls).toEqual([["/api/json", { method: "GET", headers }]]);
  } finally {
    server.close();
  }
});

test("passes Jenkins' secure session on to a browser without TLS", async () => {
  const headers = [["set-cookie", "JSESSIONID.1=secure; Path=/; Secure; HttpOnly"]];
  const send = jest.fn().mockResolvedValue({ status: 200, headers, body: Readable.from([]) });
  const server = await UiServer.start({ name: "jenkins", endpoints: [], send }, 0);
  try {
    const browse = await logIn(server.gate.loginUrl);
    expect((await browse("/login")).headers["set-cookie"]).toEqual(["JSESSIONID.1=secure; Path=/; HttpOnly"]);
  } finally {
    server.close();
  }
});

test("opens a Jenkins with TLS, and says how to read its generated password", async () => {
  const withJenkins = await TaskCluster.start(closedJenkins);
  try {
    withJenkins.services.intercept = () => [200, "Sign in"];
    const started = withJenkins.start("ui", "jenkins");
    await started.waitForOutput("until Ctrl-C");
    const browse = await logIn(started.stdout.trim());

    expect((await browse("/login")).body).toBe("Sign in");
    expect((await started.signal()).stderr).toContain(
      "aws ssm get-parameter --region eu-west-1 --name /c/frameworks/jenkins/administrator ",
    );
  } finally {
    withJenkins.stop();
  }
});

test("refuses a service that the cluster lacks, and a port in use", async () => {
  expect((await tasks.run("ui", "jenkins")).stderr).toContain("no deployed machine of this app runs Jenkins");
  const other = createServer().listen(0, "127.0.0.1");
  await once(other, "listening");
  const ended = await tasks.run("ui", "--port", String((other.address() as AddressInfo).port));
  other.close();
  expect(ended).toMatchObject({ status: 1, stderr: expect.stringContaining("(EADDRINUSE); choose a different --port") });
});

describeUnless(MISSING_CHROMIUM, "in Chromium", () => {
  test("a task's file opens, and a page on a different port gets neither data nor the cookie", async () => {
    const read = `${outputQuery()}&jsonp=show`;
    const script = `var show = ({ data }) => (document.title = data);
      document.head.append(Object.assign(document.createElement("script"), { src: '//' + "${AGENTS[2].hostname}:5051${read}" }));`;
    const { address } = await open("mesos", {
      "master /": [200, '<!doctype html><script src="app/controllers.js"></script>', { "Content-Type": "text/html" }],
      "master /app/controllers.js": [200, script],
    });
    const cookies: unknown[] = [];
    const other = createServer(({ headers }, response) =>
      response.setHeader("Content-Type", "text/html").end(`<title>other ${cookies.push(headers.cookie)}</title>`),
    );
    await once(other.listen(0, "127.0.0.1"), "listening");
    const browser = new Chromium();
    try {
      const page = await browser.open(`http://localhost:${(other.address() as AddressInfo).port}/`);
      await eventually(60, async () => expect(await page("document.title")).toMatch(/^other/));
      // Like the file that the command opens, this visit begins on a different site.
      await page(`location.href = "${address}"`);
      await eventually(60, async () => expect(await page("document.title")).toBe("hello"));

      // The browser also asks for the first page's icon, at a time of its own choice.
      const fileReads = () => tasks.services.received.filter(({ url }) => url.pathname === "/files/read").length;
      expect(fileReads()).toBe(1);
      const neighbor = await browser.open(`http://localhost:${(other.address() as AddressInfo).port}/`);
      await eventually(60, async () => expect(await neighbor("document.title")).toMatch(/^other/));
      const url = new URL(address).origin + AGENT + read;
      const load = `new Promise((done) => document.head.append(Object.assign(document.createElement("script"), { src: "${url}", onload: () => done("loaded"), onerror: () => done("refused") })))`;
      expect(await neighbor(load)).toBe("refused");
      expect([fileReads(), cookies.filter(Boolean)]).toEqual([1, []]);
    } finally {
      other.close().closeAllConnections();
      await browser.stop();
    }
  });
});
