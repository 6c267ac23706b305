import { buffer } from "node:stream/consumers";
import { ClusterMachine } from "../cluster/cluster-machine";
import { Framework } from "../cluster/frameworks";
import { printable } from "../terminal/escape";
import { Relay } from "./relay";
import { Client, HttpCall, RelayResponse } from "./relay-messages";
import { Relays } from "./relays";

/** The server did not answer, or has no leader. */
export class Unavailable extends Error {}

export interface Answer {
  readonly status: number;
  readonly body: Buffer;
}

/** An HTTP API with one or more instances, as seen from its own machines. */
export class Service {
  private preferred = 0;

  public constructor(
    public readonly name: string,
    private readonly relays: Relays,
    private readonly machines: readonly ClusterMachine[],
    public readonly endpoints: readonly string[],
    public readonly client: Client,
  ) {}

  public relay(): Promise<Relay> {
    return this.relays.on(this.machines);
  }

  /** Sends one request to a certain server. */
  public async sendTo(endpoint: string, path: string, call: HttpCall, client = this.client): Promise<RelayResponse> {
    const relay = await this.relay();
    return relay.send({ ...call, client, url: endpoint + path }).catch((error: Error) => {
      throw error === relay.failure ? error : new Unavailable(`${endpoint}: ${printable(error.message)}`);
    });
  }

  /**
   * Sends a request to the instance that answered last. Only GET goes on to the next instance, because a different request can succeed although
   * its response is lost.
   */
  public async send(path: string, call: HttpCall): Promise<RelayResponse> {
    for (let left = call.method === "GET" ? this.endpoints.length : 1; ; left--) {
      const index = this.preferred;
      try {
        const response = await this.sendTo(this.endpoints[index], path, call);
        if (response.status !== 502 && response.status !== 503) {
          return response;
        }
        response.body.destroy();
        throw new Unavailable(`${this.endpoints[index]} has no leader (HTTP ${response.status})`);
      } catch (error) {
        this.preferred = (index + 1) % this.endpoints.length;
        if (left <= 1 || !(error instanceof Unavailable)) {
          throw error;
        }
      }
    }
  }

  /** Returns the document of a successful response, or `undefined` for HTTP 404. */
  public async callIfPresent<Document>(method: string, path: string): Promise<Document | undefined> {
    const answer = await answerOf(await this.send(path, jsonCall(method)));
    return answer.status === 404 ? undefined : documentOf<Document>(this.name, answer);
  }
}

export function jsonCall(method: string, document?: object): HttpCall {
  const headers = { Accept: "application/json", ...(document && { "Content-Type": "application/json" }) };
  return { method, headers, body: document && Buffer.from(JSON.stringify(document)).toString("base64") };
}

export async function answerOf({ status, body }: RelayResponse): Promise<Answer> {
  return { status, body: await buffer(body) };
}

/** Parses a successful response. An error quotes nothing of it, because a definition can contain secrets. */
export function documentOf<Document>(server: string, { status, body }: Answer, encoding: BufferEncoding = "utf8"): Document {
  if (status === 401 || status === 403) {
    throw new Error(
      `${server} denied access (HTTP ${status}); check the operator's credentials, and the ACLs that apply to them`,
    );
  }
  if (status >= 300) {
    throw new Unavailable(`${server} returned HTTP ${status}`);
  }
  try {
    return JSON.parse(body.toString(encoding));
  } catch {
    throw new Unavailable(`${server} returned no valid JSON`);
  }
}

/** The API of a Marathon or a Metronome. */
export function frameworkService({ kind, nodes, client }: Framework, relays: Relays): Service {
  const { endpoints, certificate, credentials } = client as Framework["client"] & {
    certificate?: string;
    credentials?: Client["login"];
  };
  const tls = certificate === undefined ? undefined : { trusted: certificate };
  return new Service(kind === "marathon" ? "Marathon" : "Metronome", relays, nodes.machines, endpoints, {
    tls,
    login: credentials,
  });
}
