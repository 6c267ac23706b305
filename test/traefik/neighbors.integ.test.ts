import { once } from "events";
import { createServer } from "http";
import { AddressInfo } from "net";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { missingForTraefik, REAL_VERSIONS, realTraefik } from "../support/services/real-traefik";
import { definitionAt, published } from "./published";
import { answer, freePorts, get, LoopbackCluster, RunningApplication } from "./running-traefik";
import { fragment, traefik } from "./traefik";

jest.setTimeout(120_000);

/** The password is "test". */
const USERS = "test:{SHA}qUqP5cyxm6YcTAhz05Hph5gvu9M=";

describeUnless(missingForTraefik(), "the real Traefik", () => {
  describe.each(REAL_VERSIONS)("%s with applications that affect each other", (version) => {
    const cluster = new LoopbackCluster();
    let http = 0;

    beforeAll(async () => {
      realTraefik();
      http = await freePorts(2);
      const endpoints = [`http://127.0.0.1:${await cluster.marathon()}`];
      const role = fragment(traefik(version, { httpPort: http, apiPort: http + 1 }, { endpoints }));
      await cluster.installRole(role);
      cluster.start(role.units?.[0].content ?? "");
    });
    afterAll(() => cluster.stop());

    /** Returns when Traefik has these applications. */
    async function show(...applications: RunningApplication[]): Promise<void> {
      const mark = String(Math.random());
      cluster.applications = [...applications, { id: "/mark", ports: [await cluster.task(mark)] }];
      await eventually(60, async () => {
        cluster.announce();
        expect(await answer(http, "mark.marathon")).toBe(mark);
      });
    }

    const routed = (...application: Parameters<typeof published>[0]) => definitionAt(published(application, null).stack);
    const answers = async (...request: Parameters<typeof get>) => [
      ...new Set(await Promise.all(Array.from({ length: 6 }, () => answer(...request)))),
    ];

    test("keeps the tasks and the login of two applications apart whose IDs differ only in punctuation", async () => {
      const labels = { "traefik.frontend.auth.basic.users": USERS, "traefik.http.middlewares.login.basicauth.users": USERS };
      const open = routed({ id: "/shop/admin", routes: [{ host: "a.example.test" }] });
      const closed = routed({ id: "/shop-admin", routes: [{ host: "b.example.test", middlewares: ["login"] }], labels });
      await show({ ...open, ports: [await cluster.task("open")] }, { ...closed, ports: [await cluster.task("closed")] });
      expect([
        await answers(http, "a.example.test"),
        await answers(http, "b.example.test"),
        await answers(http, "b.example.test", "/", { auth: "test:test" }),
      ]).toEqual([["open"], [401], ["closed"]]);
    });

    test("has no route to an application without ports", async () => {
      await show({ id: "/worker", ports: [] }, { id: "/stopped-worker" });
      // With a route, the request would go to port 80 of this computer.
      const routes = await answer(http + 1, "localhost", version.startsWith("1.") ? "/api/providers" : "/api/http/routers");
      expect(String(routes).match(/mark\.marathon|worker/g)).toEqual(["mark.marathon"]);
      expect([await answer(http, "worker.marathon"), await answer(http, "stopped-worker.marathon")]).toEqual([404, 404]);
    });

    test("prefers the host of a healthy application to the path of an unavailable one", async () => {
      const site = routed({ id: "/site", routes: [{ host: "a.example.test" }] });
      const api = routed({ id: "/api", routes: [{ host: "a.example.test", path: "/api" }, { host: "b.example.test" }] });
      await show({ ...site, ports: [await cluster.task("site")] }, { ...api, ...{ portDefinitions: [{}] } });
      expect([await answer(http, "a.example.test", "/api"), await answer(http, "b.example.test")]).toEqual(["site", 503]);
    });

    test("replaces the forwarding headers of a client", async () => {
      await show({ id: "/web", ports: [await cluster.task("web")] });
      const names = ["for", "host", "method", "port", "proto", "server", "tls-client-cert", "uri"];
      const headers = Object.fromEntries(
        ["x-real-ip", ...names.map((name) => `x-forwarded-${name}`)].map((name) => [name, "forged"]),
      );
      const seen = String((await get(http, "web.marathon", "/", { headers })).headers["x-request"]);
      expect(seen).not.toContain("forged");
      expect(JSON.parse(seen)).toMatchObject({
        "x-real-ip": "127.0.0.1",
        "x-forwarded-for": "127.0.0.1",
        "x-forwarded-host": "web.marathon",
        "x-forwarded-proto": "http",
      });
    });

    test("moves a sticky client to the next task when its own has closed its port, before Marathon reports that", async () => {
      const own = createServer((_, response) => response.setHeader("connection", "close").end("own")).listen(0, "127.0.0.1");
      await once(own, "listening");
      const labels = {
        "traefik.http.services.shop_0.loadbalancer.sticky.cookie": "true",
        "traefik.backend.loadbalancer.stickiness": "true",
      };
      const shop = { ...routed({ id: "/shop", routes: [{}], labels }), ports: [(own.address() as AddressInfo).port] };
      try {
        await show(shop);
        const cookie = (await get(http, "shop.marathon")).headers["set-cookie"]?.[0].split(";")[0];
        await show({ ...shop, stopped: [await cluster.task("next")] });
        const sticky = () => answers(http, "shop.marathon", "/", { headers: { cookie } });
        expect(await sticky()).toEqual(["own"]);
        own.close();
        await eventually(10, async () => expect(await sticky()).toEqual(["next"]));
      } finally {
        own.close();
      }
    });
  });
});
