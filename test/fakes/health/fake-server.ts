import { createServer as createHttp, IncomingMessage, RequestListener } from "http";
import { createServer as createHttps } from "https";
import { AddressInfo, createServer, Server, Socket } from "net";
import { Certificate } from "../../support/keys/certificate";

/** A port for servers that must share one. It differs between processes, because a suite may run several times at once. */
export const PORT = 20_000 + (process.pid % 12_000);

/** A server on a loopback address, for as long as a test needs it. */
export class FakeServer {
  /**
   * Starts a TCP server that passes the first data to `answer`. If that returns a reply, it sends it and closes the connection.
   */
  public static tcp(
    answer: (word: string, socket: Socket) => string | undefined,
    address: ListenAddress = {},
  ): Promise<FakeServer> {
    return FakeServer.start(
      createServer((socket) => {
        socket.on("error", () => undefined);
        socket.once("data", (data) => {
          const reply = answer(String(data), socket);
          if (reply !== undefined) {
            socket.end(reply);
          }
        });
      }),
      address,
    );
  }

  /** Starts an HTTP server, or an HTTPS server if a certificate is given. */
  public static http(
    answer: RequestListener,
    address: ListenAddress & { readonly certificate?: Certificate; readonly ca?: string } = {},
  ) {
    const { certificate, ca } = address;
    return FakeServer.start(
      certificate === undefined
        ? createHttp(answer)
        : createHttps(
            {
              cert: certificate.certificate,
              key: certificate.privateKey,
              ...(ca === undefined ? {} : { ca, requestCert: true, rejectUnauthorized: true }),
            },
            answer,
          ),
      address,
    );
  }

  private static start(server: Server, { host = "127.0.0.1", port = 0 }: ListenAddress): Promise<FakeServer> {
    return new Promise((resolve, reject) => {
      server.on("error", reject);
      server.listen(port, host, () => resolve(new FakeServer(server)));
    });
  }

  private readonly sockets = new Set<Socket>();

  private constructor(private readonly server: Server) {
    server.on("connection", (socket: Socket) => {
      this.sockets.add(socket);
      socket.on("close", () => this.sockets.delete(socket));
    });
  }

  public get port(): number {
    return (this.server.address() as AddressInfo).port;
  }

  public stop(): Promise<void> {
    this.sockets.forEach((socket) => socket.destroy());
    return new Promise((resolve) => this.server.close(() => resolve()));
  }
}

export interface ListenAddress {
  readonly host?: string;
  readonly port?: number;
}

/** Reads the body of a request. */
export async function bodyOf(request: IncomingMessage): Promise<string> {
  const pieces: Buffer[] = [];
  for await (const piece of request) {
    pieces.push(piece as Buffer);
  }
  return Buffer.concat(pieces).toString();
}
