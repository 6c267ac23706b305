import { writeFileSync } from "fs";
import { eventually } from "../../support/eventually";
import { PYTHONS } from "../../support/programs/pythons";
import { get, LoopbackCluster, RunningApplication } from "../running-traefik";
import { fragment, traefik } from "../traefik";
import { examplesFor, Kind, KINDS, TRAEFIKS } from "./examples.fixtures";

jest.setTimeout(60_000);

type Listed = RunningApplication & { readonly instances?: number };

describe.each(PYTHONS)("with %s, the task filter", (python) => {
  /** Starts a filter for the tests of a block. */
  function filterFor(kind: Kind) {
    const cluster = new LoopbackCluster();
    let ports: number[] = [];
    beforeAll(async () => {
      ports = [await cluster.task("any")];
      const endpoints = [`http://127.0.0.1:${await cluster.marathon()}`];
      await cluster.installRole(fragment(traefik("2.11.2", TRAEFIKS[kind], { endpoints })), python);
    });
    afterAll(() => cluster.stop());

    /** What Traefik gets. The applications have last changed in this order. */
    async function listed(...applications: Listed[]): Promise<Listed[]> {
      cluster.applications = applications
        .map((each, index) => ({ ports, portDefinitions: [{}], versionInfo: { lastConfigChangeAt: `202${index}` }, ...each }))
        .reverse();
      const { apps } = JSON.parse((await get(cluster.filterPort, "localhost", "/v2/apps?embed=apps.tasks")).body);
      return apps.reverse();
    }
    const shown = async (...applications: Listed[]) => (await listed(...applications)).map(({ id }) => id);
    const logOf = (id: string) =>
      cluster.log.split("\n").filter((line) => line.startsWith(`Traefik skips the application ${id}:`));
    return { cluster, listed, shown, logOf };
  }

  describe.each(KINDS)("for a Traefik that is %s", (kind) => {
    const { shown, logOf } = filterFor(kind);

    test.each(examplesFor(kind))("judges $name", async ({ applications, inLog }) => {
      const ids = applications.map(({ id }) => id);

      expect(await shown(...applications)).toEqual(inLog === undefined ? ids : ids.slice(0, -1));
      const lines = inLog === undefined ? [] : [expect.stringContaining(inLog)];
      await eventually(5, async () => expect(logOf(ids[ids.length - 1])).toEqual(lines));
    });
  });

  describe("over time", () => {
    const { cluster, listed, shown, logOf } = filterFor("plain");
    const at = (id: string, ...hosts: string[]) => ({
      id: `/${id}`,
      labels: { [`traefik.http.routers.to-${id}.rule`]: `Host(\`${hosts.join("`, `")}\`)` },
    });

    test("leaves a host to its holder through releases and failures, until it is scaled to zero, and logs once", async () => {
      const [holder, later] = [at("holder", "a"), at("later", "a")];
      await shown(holder);

      expect(await shown(later, holder)).toEqual(["/holder"]);
      expect(await shown(later, at("holder", "a", "b"))).toEqual(["/holder"]);
      expect(await shown(later, { ...holder, ports: undefined, instances: 1 })).toEqual(["/holder"]);
      expect(await shown(later, { ...holder, ports: undefined, instances: 0 })).toEqual(["/later", "/holder"]);
      expect(await shown(holder, later)).toEqual(["/later"]);
      expect(logOf("/later")).toHaveLength(1);
    });

    test("skips an application at zero that defines a name differently", async () => {
      const withLimit = (id: string, amount: string) => {
        const application = at(id, id);
        return {
          ...application,
          labels: { ...application.labels, "traefik.http.middlewares.body.buffering.maxrequestbodybytes": amount },
        };
      };
      expect(await shown(withLimit("running", "1"), { ...withLimit("stopped", "2"), ports: undefined, instances: 0 })).toEqual([
        "/running",
      ]);
    });

    test("skips the application whose labels have changed", async () => {
      await shown(at("old", "a"), at("new", "b"));

      expect(await shown(at("old", "b"), at("new", "b"))).toEqual(["/new"]);
    });

    test("keeps the other routes of an application that gets a host before its holder has released it", async () => {
      const [giver, own] = [at("giver", "a"), at("receiver", "b")];
      const receiver = { ...own, labels: { ...own.labels, ...at("moved", "a").labels } };
      const labelsOf = async (...applications: Listed[]) => (await listed(...applications))[0].labels;
      await shown(own, giver);

      expect(await labelsOf(receiver, giver)).toEqual(own.labels);
      expect(await labelsOf(receiver, at("giver", "a", "c"))).toEqual(own.labels);
      expect(await labelsOf(receiver, at("giver", "c"))).toEqual(receiver.labels);
      expect(cluster.log).toContain("Traefik skips a router of the application /receiver: its HTTP router to-moved competes");
    });

    test("skips a whole application if a different router could serve the requests of one with middlewares", async () => {
      const labels = {
        ...at("site", "a").labels,
        "traefik.http.routers.admin.rule": "Host(`a`, `taken`) && PathPrefix(`/`)",
        "traefik.http.routers.admin.middlewares": "login@file",
      };

      expect(await shown(at("first", "taken"), { id: "/second", labels })).toEqual(["/first"]);
    });

    test("leaves a host and a name to their holder through its own restarts, although the holder has changed last", async () => {
      const withLogin = (id: string, users: string) => ({
        id: `/${id}`,
        labels: { "traefik.http.middlewares.staff.basicauth.users": users },
      });
      const holders = [at("keeper", "kept"), withLogin("named", "a:b")];
      const rivals = [at("rival", "kept"), withLogin("renamed", "a:c")];
      await shown(...holders);

      for (let restart = 0; restart < 2; restart++) {
        await cluster.startFilter(python);
        expect(await shown(...rivals, ...holders)).toEqual(["/keeper", "/named"]);
      }
    });

    test("leaves a host to its holder if that changes its router while the filter is down", async () => {
      const keeper = at("keeper", "kept");
      const rival = { id: "/rival", labels: { ...at("rival", "own").labels, ...at("taken", "kept").labels } };
      const changed = { ...keeper, labels: { ...keeper.labels, "traefik.http.routers.to-keeper.entrypoints": "http" } };
      await shown(keeper);
      await shown(rival, keeper);
      await cluster.startFilter(python);

      expect((await listed(rival, changed)).map(({ labels }) => labels)).toEqual([at("rival", "own").labels, changed.labels]);
    });

    test.each(["", "[]", '{"claims": {"/newer": 1}}'])(
      "prefers the older definition if the file of holders contains %j",
      async (text) => {
        await shown(at("newer", "a"));
        writeFileSync(cluster.path("/holders.json"), text);
        await cluster.startFilter(python);

        expect(await shown(at("older", "a"), at("newer", "a"))).toEqual(["/older"]);
      },
    );

    test("prefers a default route to a router in labels if both are new", async () => {
      expect(await shown(at("old", "web.marathon"), { id: "/web" })).toEqual(["/web"]);
    });

    test("skips an application while the login for a part of its host is unavailable", async () => {
      const login = { id: "/login", labels: { "traefik.http.middlewares.login.basicauth.users": "a:b" } };
      const admin = {
        "traefik.http.routers.admin.rule": "Host(`a`) && Path(`/a`)",
        "traefik.http.routers.admin.middlewares": "login",
      };
      const shop = { id: "/shop", labels: { ...at("shop", "a").labels, ...admin } };

      expect(await shown(shop, login)).toEqual(["/shop", "/login"]);
      expect(await shown(shop, { ...login, ports: undefined })).toEqual(["/login"]);
    });

    test("skips an application while the file with the users of a part of its host is missing or invalid", async () => {
      const file = cluster.path("/staff");
      const admin = {
        "traefik.http.routers.admin.rule": "Host(`a`) && Path(`/a`)",
        "traefik.http.routers.admin.middlewares": "staff",
        "traefik.http.middlewares.staff.basicauth.usersfile": file,
      };
      const shop = { id: "/shop", labels: { ...at("shop", "a").labels, ...admin } };

      expect(await shown(shop)).toEqual([]);
      writeFileSync(file, "a:b\nc\n");
      expect(await shown(shop)).toEqual([]);
      writeFileSync(file, "# The staff\r\n\r\na:b\r\n");
      expect(await shown(shop)).toEqual(["/shop"]);
    });

    test("skips an application whose index of an address is one too high", async () => {
      const tasks = [{ id: "a", state: "TASK_RUNNING", host: "127.0.0.1", ipAddresses: [{}, {}] }];
      const withIndex = (index: string) => ({ id: `/i${index}`, labels: { "traefik.marathon.ipAddressIdx": index }, tasks });

      expect(await shown(withIndex("1"), withIndex("2"))).toEqual(["/i1"]);
    });

    test("survives a rule that is nested too deeply", async () => {
      const labels = { "traefik.http.routers.deep.rule": `${"(".repeat(5000)}Host(\`a\`)${")".repeat(5000)}` };

      expect(await shown({ id: "/deep", labels }, { id: "/web" })).toEqual(["/web"]);
    });
  });
});
