import { spawn } from "child_process";
import { once } from "events";
import { writeFileSync } from "fs";
import { createServer, IncomingMessage, ServerResponse } from "http";
import { createServer as createTlsServer } from "https";
import { AddressInfo, Server, Socket } from "net";
import { join } from "path";
import { Certificate } from "../../support/keys/certificate";

/** Web servers with files in memory. Programs reach them through a proxy that forwards nothing, so no request leaves this computer. */
export class VendorServers {
  /** Contents by URL. */
  public readonly files = new Map<string, string | Buffer>();

  /** The URL of each request, followed by its range if it has one. */
  public readonly requests: string[] = [];

  /** URLs whose downloads end after half of their bytes. */
  public readonly interrupted = new Set<string>();

  /** The HTTP status of URLs that fail. */
  public readonly statuses = new Map<string, number>();

  private readonly proxy = createServer((request, response) => this.answer(request.url ?? "", request, response));
  private readonly tls;
  private readonly listeners: Server[] = [this.proxy];
  private readonly sockets = new Set<Socket>();

  public constructor(private readonly authority: Certificate) {
    this.tls = createTlsServer({ cert: authority.certificate, key: authority.privateKey }, (request, response) =>
      this.answer(`https://${request.headers.host}${request.url}`, request, response),
    );
    this.proxy.on("connection", (socket) => this.sockets.add(socket));
    this.proxy.on("connect", (_, socket) => socket.write("HTTP/1.1 200 OK\r\n\r\n", () => this.tls.emit("connection", socket)));
  }

  /** Starts the proxy. Returns the variables that make curl use and trust it. */
  public async start(folder: string): Promise<Record<string, string>> {
    await once(this.proxy.listen(0, "127.0.0.1"), "listening");
    const proxy = `http://127.0.0.1:${(this.proxy.address() as AddressInfo).port}`;
    writeFileSync(join(folder, "vendors.pem"), this.authority.certificate);
    return { http_proxy: proxy, https_proxy: proxy, no_proxy: "127.0.0.1", CURL_CA_BUNDLE: join(folder, "vendors.pem") };
  }

  /** Also serves https at an address in a network namespace of a bench. */
  public async listenIn(namespace: string, address: string): Promise<void> {
    const script = `const s = net.createServer().listen(443, "${address}", () => process.send("", s, () => process.exit()))`;
    const child = spawn("nsenter", [`--net=${namespace}`, process.execPath, "-e", script], { stdio: [0, 1, 2, "ipc"] });
    const [, listener] = (await once(child, "message")) as [string, Server];
    listener.on("connection", (socket) => {
      this.sockets.add(socket);
      this.tls.emit("connection", socket);
    });
    this.listeners.push(listener);
  }

  /** Afterwards, every connection is refused. */
  public stop(): void {
    this.listeners.splice(0).forEach((listener) => listener.close());
    this.sockets.forEach((socket) => socket.destroy());
  }

  private answer(address: string, { headers: { range } }: IncomingMessage, response: ServerResponse): void {
    const url = decodeURI(address)
      .replace(/%2b/gi, "+")
      .replace(/\/\.\//g, "/");
    this.requests.push(range === undefined ? url : `${url} ${range}`);
    const content = this.files.get(url);
    if (content === undefined || this.statuses.has(url)) {
      response.writeHead(this.statuses.get(url) ?? 404).end();
      return;
    }
    const { length } = Buffer.from(content);
    const start = Number(/^bytes=(\d+)-$/.exec(range ?? "")?.[1] ?? 0);
    if (start > 0 && start >= length) {
      response.writeHead(416).end();
      return;
    }
    const bytes = Buffer.from(content).subarray(start);
    const part = start === 0 ? {} : { "content-range": `bytes ${start}-${length - 1}/${length}` };
    response.writeHead(start === 0 ? 200 : 206, { "content-length": bytes.length, ...part });
    if (this.interrupted.has(url)) {
      response.write(bytes.subarray(0, bytes.length / 2), () => response.socket?.end());
    } else {
      response.end(bytes);
    }
  }
}
