import { once } from "events";
import * as http from "http";
import * as https from "https";
import { AddressInfo, createServer, Server } from "net";
import { text } from "stream/consumers";
import { Certificate } from "../../support/keys/certificate";

/** A document, a status, or a function from the user of the login to either. */
type Answer = unknown;

interface ApiOptions {
  /** The accepted logins, as `user:password`. If set, every path except `/version` requires one. */
  readonly logins?: readonly string[];
  /** The server's certificate. Clients must present the same one. */
  readonly tls?: Certificate;
}

/** Servers on 127.0.0.1 that give fixed responses, and record their requests. */
export class FakeApiServers {
  /** The requests so far, such as `GET /flags`, `POST GET_QUOTA`, or `ZooKeeper 8` with the number of the operation. */
  public readonly requests: string[] = [];
  private readonly servers: Server[] = [];

  /** Starts an HTTP server, and returns its port. The keys of the answers are paths, or calls of Mesos' operator API. */
  public api(answers: Readonly<Record<string, Answer>>, { logins, tls }: ApiOptions = {}): Promise<number> {
    const handle = async (request: http.IncomingMessage, response: http.ServerResponse) => {
      const body = await text(request);
      const name = body === "" ? (request.url ?? "").split("?")[0] : JSON.parse(body).type;
      this.requests.push(`${request.method} ${name}`);
      const login = Buffer.from(request.headers.authorization?.split(" ")[1] ?? "", "base64").toString();
      const configured = logins === undefined || logins.includes(login) || name === "/version" ? (answers[name] ?? 404) : 401;
      const answer = typeof configured === "function" ? configured(login.split(":")[0]) : configured;
      response.writeHead(typeof answer === "number" ? answer : 200).end(JSON.stringify(answer));
    };
    const keys = tls && { cert: tls.certificate, key: tls.privateKey, ca: tls.certificate, requestCert: true };
    const listener: http.RequestListener = (request, response) => void handle(request, response);
    return this.start(keys ? https.createServer(keys, listener) : http.createServer(listener));
  }

  /** Starts a ZooKeeper that answers four-letter words and reads of znodes. Returns its port. */
  public zookeeper(words: Readonly<Record<string, string>>, znodes: Readonly<Record<string, string>>): Promise<number> {
    const int = (value: number) => Buffer.from((value >>> 0).toString(16).padStart(8, "0"), "hex");
    const sized = (...parts: Buffer[]) => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);
    const stat = Buffer.alloc(68);
    const reply = (operation: number, path: string) => {
      const folder = path.replace(/\/?$/, "/");
      const inner = Object.keys(znodes).filter((each) => each.startsWith(folder));
      const children = [...new Set(inner.map((each) => each.slice(folder.length).split("/")[0]))];
      if (operation === 8 && children.length > 0) {
        return [int(0), int(children.length), ...children.map((name) => sized(Buffer.from(name)))];
      }
      return operation === 4 && path in znodes ? [int(0), sized(Buffer.from(znodes[path])), stat] : [int(-101)];
    };
    return this.start(
      createServer((socket) => {
        let hasSession = false;
        socket
          .on("error", () => undefined)
          .on("data", (data: Buffer) => {
            if (data.length === 4) {
              socket.end(words[data.toString()] ?? "");
            } else if (!hasSession) {
              hasSession = true;
              socket.write(sized(Buffer.alloc(36)));
            } else {
              const operation = data.readInt32BE(8);
              this.requests.push(`ZooKeeper ${operation}`);
              socket.write(sized(Buffer.alloc(12), ...reply(operation, data.subarray(16, -1).toString())));
            }
          });
      }),
    );
  }

  public close(): void {
    this.servers.forEach((server) => server.close());
  }

  private async start(server: Server): Promise<number> {
    this.servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }
}
