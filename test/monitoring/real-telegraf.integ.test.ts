/** @needs TELEGRAF */
import { ChildProcess, spawn } from "child_process";
import { once } from "events";
import { mkdirSync, writeFileSync } from "fs";
import { createServer as createHttpServer, RequestListener } from "http";
import { createServer as createHttpsServer } from "https";
import { AddressInfo, createServer, Server } from "net";
import { dirname, join } from "path";
import { buffer } from "stream/consumers";
import { gunzipSync } from "zlib";
import { SynthesizedCluster, SynthesizedMachine } from "../../lib";
import { CAPACITY_METRICS } from "../../lib/monitoring/mesos-metrics-model";
import { Synthesized } from "../support/cluster";
import { describeUnless } from "../support/describe-unless";
import { eventually } from "../support/eventually";
import { certificateOf, newAuthority } from "../support/keys/certificate";
import { WITHOUT_PROXY } from "../support/services/prometheus";
import { HANGS, output, temporaryFolder } from "../support/tools";
import { monitored } from "./monitored";

const { TELEGRAF } = process.env;
const PASSWORD = "p@ss/w:rd$HOME";
const DIMENSION = "test/Masters vpc-1 10.20.0.6";
const OF_LEADER = ["elected", "slaves_active", "cpus_percent", "mem_percent", "tasks_running", "uptime_secs"];

/** The answers of Mesos, Marathon, Metronome, and Traefik, by path. */
const ANSWERS: Readonly<Record<string, unknown>> = {
  "/metrics/snapshot": {
    ...Object.fromEntries(OF_LEADER.map((name) => [`master/${name}`, 1])),
    "registrar/registry_size_bytes": 9,
  },
  "/metrics": { gauges: { "marathon.apps.active.gauge": { value: 1 } } },
  "/v1/metrics": { gauges: { "metronome.jobs.running.gauge": { value: 1 } } },
  "/v2/apps": { apps: [{ id: "/web", instances: 1, tasksRunning: 0 }] },
  "/v2/pods/::status": [],
  "/v1/jobs": [],
};
const TRAEFIK_METRICS =
  '# TYPE traefik_entrypoint_requests_total counter\ntraefik_entrypoint_requests_total{code="200",entrypoint="http"} 3\ngo_threads 5\n';

/** Telegraf prints these warnings with any configuration. */
const NOTICES = /Strict environment variable handling|skip_processors_after_aggregators/;

interface SecretFile {
  readonly path: string;
  readonly content: ReadonlyArray<{ readonly text?: string; readonly secret?: string; readonly escape?: string }>;
}

interface Datum {
  readonly MetricName: string;
  readonly Dimensions: unknown;
}

/** Decodes the part of CBOR that PutMetricData needs: text, lists, and maps. Numbers are skipped. */
function decodeCbor(bytes: Buffer): unknown {
  let offset = 0;
  // The length of a list or a map is undefined if the byte 0xff ends it.
  const repeat = <T>(length: number | undefined, read: () => T): T[] => {
    const items: T[] = [];
    while (offset < bytes.length && (length === undefined ? bytes[offset] !== 0xff : items.length < length)) {
      items.push(read());
    }
    offset += length === undefined ? 1 : 0;
    return items;
  };
  const next = (): unknown => {
    const [type, info] = [bytes[offset] >> 5, bytes[offset++] & 31];
    const width = info < 24 || info === 31 ? 0 : 2 ** (info - 24);
    const size = width === 0 ? info : bytes.readUIntBE(offset, Math.min(width, 4));
    const length = info === 31 ? undefined : size;
    offset += width;
    switch (type) {
      case 3:
        return bytes.toString("utf8", offset, (offset += size));
      case 4:
        return repeat(length, next);
      case 5:
        return Object.fromEntries(repeat(length, () => [next(), next()]));
      case 6:
        return next();
      default:
        return undefined;
    }
  };
  return next();
}

describeUnless(TELEGRAF === undefined ? ["TELEGRAF"] : [], "the real Telegraf with the generated files", () => {
  jest.setTimeout(HANGS);
  const folder = temporaryFolder();
  const authority = newAuthority();
  const { certificate: cert, privateKey: key } = certificateOf(authority, ["localhost"]);
  const servers: Server[] = [];
  const children: ChildProcess[] = [];
  afterEach(() => {
    children.splice(0).forEach(({ pid }) => process.kill(-Number(pid), "SIGKILL"));
    servers.splice(0).forEach((server) => server.close());
  });

  async function listen(server: Server): Promise<number> {
    servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }

  function secretFiles({ files }: SynthesizedMachine): Array<{ path: string; content: string }> {
    const secrets: Record<string, string> = { authority: authority.certificate, certificate: cert, "private-key": key };
    const described = files.find(({ path }) => path.endsWith("/secrets.json"))?.content ?? "[]";
    return (JSON.parse(described) as SecretFile[]).map(({ path, content }) => ({
      path,
      content: content
        .map(({ text, secret = "", escape }) => {
          const value = text ?? secrets[secret.split("/").at(-1) ?? ""] ?? PASSWORD;
          return escape === "url" ? encodeURIComponent(value) : value;
        })
        .join(""),
    }));
  }

  /** Runs Telegraf with the files of a machine. Only their paths, addresses, and ports change. */
  async function start(machine: SynthesizedMachine, isClosed: boolean) {
    const daemons: RequestListener = ({ url = "", headers }, response) => {
      const [path] = url.split("?");
      const password = Buffer.from(headers.authorization?.slice(6) ?? "", "base64")
        .toString()
        .replace(/^.*?:/, "");
      const isRefused = isClosed && !path.startsWith("/v1/") && password !== PASSWORD;
      response.writeHead(isRefused ? 401 : 200).end(isRefused ? "" : JSON.stringify(ANSWERS[path]));
    };
    const sent: Datum[] = [];
    const cloudWatch = createHttpServer(async (request, response) => {
      const body = await buffer(request);
      const call = decodeCbor(request.headers["content-encoding"] === "gzip" ? gunzipSync(body) : body);
      sent.push(...(call as { MetricData: Datum[] }).MetricData);
      response.writeHead(200, { "smithy-protocol": "rpc-v2-cbor" }).end();
    });
    const mntr = "zk_version\t3.8.0-abc, built on 2022\nzk_server_state\tstandalone\nzk_avg_latency\t0.5\nzk_znode_count\t7\n";
    const zooKeeper = await listen(createServer((socket) => socket.once("data", () => socket.end(mntr))));
    const api = await listen(isClosed ? createHttpsServer({ cert, key }, daemons) : createHttpServer(daemons));
    const traefik = await listen(createHttpServer((_, response) => response.end(TRAEFIK_METRICS)));
    const own = await listen(createServer());
    servers.pop()?.close();

    const root = join(folder, `${machine.name}-${isClosed}`);
    const files = [...machine.files, ...secretFiles(machine)].filter(({ path }) =>
      /telegraf\/|(workload|registrar)-health$|scheduled-events$/.test(path),
    );
    for (const { path, content } of files) {
      const local = content
        .replace(/"\$\{one\(.*\}"/g, `"${DIMENSION}"`)
        .replace(/^region = .*/gm, 'region = "eu-west-1"')
        .replace(/127\.0\.0\.1:80\d\d/g, `127.0.0.1:${traefik}`)
        .replace(/(\$\{[^}]*\}|node-1\.[\w.]+):(\d+)/g, (_, __, port) => `localhost:${port === "2181" ? zooKeeper : api}`)
        .replace('":9273"', `"127.0.0.1:${own}"`)
        .replace(/\/etc\/(telegraf|mesos)\/|\/usr\/local\/sbin\//g, `${root}$&`);
      mkdirSync(dirname(root + path), { recursive: true });
      writeFileSync(root + path, local, { mode: 0o700 });
    }
    writeFileSync(join(root, "authority.pem"), authority.certificate);
    const fakeAws = { AWS_ACCESS_KEY_ID: "fake", AWS_SECRET_ACCESS_KEY: "fake" };
    const metadata = createHttpServer(({ method }, response) =>
      response.end(method === "PUT" ? "token" : '[{"State":"active"}]'),
    );
    const env = {
      ...WITHOUT_PROXY,
      ...fakeAws,
      AWS_ENDPOINT_URL: `http://127.0.0.1:${await listen(cloudWatch)}`,
      AWS_EC2_METADATA_SERVICE_ENDPOINT: `http://127.0.0.1:${await listen(metadata)}`,
    };
    const options = ["--config", `${root}/etc/telegraf/telegraf.conf`, "--config-directory", `${root}/etc/telegraf/telegraf.d`];
    const child = spawn(TELEGRAF ?? "", options, { env, detached: true });
    children.push(child);
    let log = "";
    child.stderr.on("data", (text) => (log += text));
    const url = `${isClosed ? "https" : "http"}://localhost:${own}/metrics`;
    return {
      sent,
      problems: () => log.split("\n").filter((line) => / [EW]! /.test(line) && !NOTICES.test(line)),
      scrape: () => output("curl", ["-qfsS", "--noproxy", "*", "--cacert", join(root, "authority.pem"), url]),
    };
  }

  describe.each([false, true])("if the cluster is closed: %s", (isClosed) => {
    const stack = monitored({ clusterName: "production", hasAlarms: true, isClosed });
    const cluster = SynthesizedCluster.fromStack(stack);
    const namesIn = (text: string) => [...new Set(text.match(/^\w+/gm))];

    test("a voter sends exactly the metrics of the alarms and the dashboard to CloudWatch, and all to Prometheus", async () => {
      const { sent, scrape, problems } = await start(cluster.machine("node-1"), isClosed);
      const alarms = Object.values(Synthesized.of(stack).resources("aws_cloudwatch_metric_alarm"));
      const watched = alarms.filter(({ namespace }) => namespace === "Mesos").map(({ metric_name }) => String(metric_name));
      const needed = new Set([...watched, ...Object.values(CAPACITY_METRICS).map((name) => `mesos_${name}`)]);
      // Only agents send this one.
      needed.delete("docker_health_failing");
      await eventually(60, async () => {
        expect({ names: new Set(sent.map(({ MetricName }) => MetricName)), log: problems() }).toMatchObject({ names: needed });
        expect(namesIn(scrape())).toEqual(
          expect.arrayContaining([
            "mesos_master_uptime_secs",
            "zookeeper_avg_latency",
            "disk_used_percent",
            "ec2_scheduled_events",
          ]),
        );
      });

      expect(sent.map(({ Dimensions }) => Dimensions)).toEqual(sent.map(() => [{ Name: "cluster", Value: DIMENSION }]));
      expect(scrape()).toMatch(/^marathon_health_failing\{.*framework="marathon".*product="marathon"\} 1$/m);
      expect(scrape()).toMatch(/^marathon_gauges_marathon_apps_active_gauge_value\{.*\} 1$/m);
      expect(problems()).toEqual([]);
    });

    test("a Traefik passes on its metrics with their names", async () => {
      const { scrape, problems } = await start(cluster.machine("traefik-1"), isClosed);
      await eventually(60, async () =>
        expect([scrape(), ...problems()].join("\n")).toMatch(
          /^traefik_entrypoint_requests_total\{.*traefik="test\/Traefik".*\} 3$/m,
        ),
      );

      expect(problems()).toEqual([]);
    });
  });
});
