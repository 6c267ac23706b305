import { randomUUID } from "crypto";
import { once } from "events";
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from "fs";
import { ClientHttp2Session, connect, constants, createServer, IncomingHttpHeaders, ServerHttp2Stream } from "http2";
import { createConnection } from "net";
import { tmpdir } from "os";
import { join } from "path";
import { buffer } from "stream/consumers";
import { pipeline } from "stream/promises";
import { ProviderProcess } from "./provider-process";
import { neededSchemas } from "./provider-schemas";

const SERVICE = "/tfplugin5.Provider/";
const GET_SCHEMAS = `${SERVICE}GetSchema`;

const GRPC = { "content-type": "application/grpc" };

/** Size of the prefix of a gRPC message: a compression flag and the message length. */
const PREFIX = 5;

export interface AwsProviderProps {
  /** Such as `registry.terraform.io/hashicorp/aws`. */
  readonly name: string;
  readonly process: ProviderProcess;
  /** Terraform's working directory. Its files determine which resource types Terraform needs. */
  readonly folder: string;
  /** Path of the file that caches all schemas. */
  readonly schemas: string;
}

/**
 * A proxy between a Terraform command and the AWS provider.
 *
 * The provider has schemas for 1,600 types, which cost 3 of the 5 s of CPU time that a small plan takes. The proxy returns only the
 * schemas that Terraform needs, and forwards all other calls to the provider.
 */
export class AwsProvider {
  private readonly server = createServer();
  private readonly socket = join(tmpdir(), `aws-provider-${randomUUID()}`);

  public constructor(private readonly props: AwsProviderProps) {
    const types = typesIn(props.folder);
    this.server.on("session", (session) => {
      let upstream: Promise<ClientHttp2Session> | undefined;
      const connected = () => (upstream ??= this.connect());
      session.on("stream", (stream, headers) => {
        // Terraform can reset the connection when it exits. If a call fails before that, Terraform reports it.
        stream.on("error", () => undefined);
        const path = `${headers[":path"]}`;
        // Ignore the other services. They carry the provider's output and its calls to Terraform, which this provider never makes.
        if (path.startsWith(SERVICE)) {
          const answered =
            path === GET_SCHEMAS ? sendSchemas(stream, connected, props.schemas, types) : passOn(stream, headers, connected);
          answered.catch((error: Error) => stream.destroy(error));
        }
      });
      session.on("close", () => void upstream?.then((provider) => provider.destroy()));
    });
  }

  /** Starts the proxy, and returns the environment variables that point Terraform to it. */
  public async listen(): Promise<NodeJS.ProcessEnv> {
    this.server.listen(this.socket);
    await once(this.server, "listening");
    const provider = {
      Protocol: "grpc",
      ProtocolVersion: 5,
      Pid: process.pid,
      Test: true,
      Addr: { Network: "unix", String: this.socket },
    };
    return { TF_REATTACH_PROVIDERS: JSON.stringify({ [this.props.name]: provider }) };
  }

  public stop(): void {
    this.props.process.release();
    this.server.close();
  }

  private async connect(): Promise<ClientHttp2Session> {
    const address = await this.props.process.use();
    return connect("http://provider", { createConnection: () => createConnection(address) });
  }
}

async function passOn(
  stream: ServerHttp2Stream,
  headers: IncomingHttpHeaders,
  connected: () => Promise<ClientHttp2Session>,
): Promise<void> {
  const request = (await connected()).request({ ...headers, ":authority": "provider" });
  let trailers = {};
  request.on("trailers", (received) => (trailers = received));
  stream.on("wantTrailers", () => stream.sendTrailers(trailers));
  stream.pipe(request);
  const [answer, flags] = (await once(request, "response")) as [IncomingHttpHeaders, number];
  // An error without a message has its trailers in the headers.
  const isWhole = (flags & constants.NGHTTP2_FLAG_END_STREAM) !== 0;
  stream.respond(answer, isWhole ? { endStream: true } : { waitForTrailers: true });
  if (!isWhole) {
    await pipeline(request, stream);
  }
}

/** The AWS resource types that appear in Terraform's configuration and state. */
function typesIn(folder: string): Set<string> {
  const files = readdirSync(folder).filter((name) => /\.(tf|tf\.json|tfstate)$/.test(name));
  return new Set(files.flatMap((name) => readFileSync(join(folder, name), "utf8").match(/\baws_\w+/g) ?? []));
}

async function sendSchemas(
  stream: ServerHttp2Stream,
  connected: () => Promise<ClientHttp2Session>,
  file: string,
  types: Set<string>,
): Promise<void> {
  if (!existsSync(file)) {
    writeFileSync(`${file}.${process.pid}`, await allSchemas(await connected()));
    // Rename atomically, because another process may be reading the file.
    renameSync(`${file}.${process.pid}`, file);
  }
  const message = neededSchemas(readFileSync(file), (name) => types.has(name));
  const prefix = Buffer.alloc(PREFIX);
  prefix.writeUInt32BE(message.length, 1);
  stream.respond(GRPC, { waitForTrailers: true });
  stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
  stream.end(Buffer.concat([prefix, message]));
}

async function allSchemas(upstream: ClientHttp2Session): Promise<Buffer> {
  const request = upstream.request({ ...GRPC, ":method": "POST", ":path": GET_SCHEMAS, te: "trailers" });
  request.end(Buffer.alloc(PREFIX));
  return (await buffer(request)).subarray(PREFIX);
}
