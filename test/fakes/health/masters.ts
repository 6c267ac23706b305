import { RequestListener } from "http";
import { Certificate } from "../../support/keys/certificate";
import { FakeServer } from "./fake-server";

/** The responses of a fake master. */
export interface FakeMaster {
  /** The value of the metric `registrar/log/recovered`. */
  readonly recovered?: number | string;
  /** The value of the metric `master/elected`. */
  readonly elected?: number;
  /** The target of /redirect. If omitted, /redirect returns 503. */
  readonly leader?: string;
  /** Status of GET_HEALTH. */
  readonly health?: number;
  readonly slaves?: ReadonlyArray<{ readonly hostname: string; readonly active: boolean; readonly drain_info?: object }>;
  /** The `principal:secret` that the master requires. */
  readonly login?: string;
  readonly certificate?: Certificate;
  /** The certificate authority for clients. If set, clients must present a certificate. */
  readonly ca?: string;
}

/** The requests that the fake masters received, each as method, path, and body. */
export type RequestLog = string[];

export function startMaster(host: string, port: number, master: FakeMaster, requests: RequestLog): Promise<FakeServer> {
  return FakeServer.http(listenerOf(master, requests), { host, port, certificate: master.certificate, ca: master.ca });
}

/** As on real masters, /redirect requires no authentication. */
function listenerOf(master: FakeMaster, requests: RequestLog): RequestListener {
  return (request, response) => {
    let body = "";
    request.on("data", (piece) => (body += String(piece)));
    request.on("end", () => {
      requests.push([request.method, request.url, body].join(" ").trim());
      const login = master.login && `Basic ${Buffer.from(master.login).toString("base64")}`;
      const json = (document: object) => response.setHeader("Content-Type", "application/json").end(JSON.stringify(document));
      const status = (code: number) => response.writeHead(code).end();
      if (request.url === "/redirect") {
        return master.leader === undefined ? status(503) : response.writeHead(307, { Location: `//${master.leader}` }).end();
      }
      if (login !== undefined && request.headers.authorization !== login) {
        return status(401);
      }
      switch (`${request.method} ${request.url}`) {
        case "GET /metrics/snapshot":
          return json({ "master/elected": master.elected ?? 1, "registrar/log/recovered": master.recovered ?? 1 });
        case "POST /api/v1":
          return master.health === undefined &&
            body === '{"type":"GET_HEALTH"}' &&
            request.headers["content-type"] === "application/json"
            ? json({ type: "GET_HEALTH", get_health: { healthy: true } })
            : status(master.health ?? 400);
        case "GET /slaves":
          return json({ slaves: master.slaves ?? [] });
        default:
          return status(404);
      }
    });
  };
}
