import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { parseJson } from "../../../lib/core/parse-json";
import { addressOf, Agent, Mesos } from "../../tasks/mesos";
import { HttpCall, RelayResponse } from "../../tasks/relay-messages";
import type { Site } from "./sites";

/** The pages call masters and agents as `//host:port/path`. Here, that becomes `/.cluster/host:port/path`. */
const PREFIX = "/.cluster/";
const ON_HOST = /^\/\.cluster\/([^/?]+)(\/.*)$/;

const CALLBACK = /([?&])jsonp=([^&]*)/;

/** clusterd ships a build of jQuery without the function that its viewer for files calls. */
const GET_JSON = `;jQuery.getJSON ??= (url) => jQuery.Deferred(({ resolve, reject }) =>
  fetch(url.replace("&jsonp=?", "")).then((response) => (response.ok ? response.json().then(resolve) : reject(response))).catch(reject));`;

/** The changes to the UI's scripts, by file name. */
const EDITS = new Map<string, (script: string) => string>([
  ["controllers.js", (script) => script.replaceAll("'//' +", `'${PREFIX}' +`)],
  ["jquery.pailer.js", (script) => `${script}\n${GET_JSON}\n`],
]);

function localResponse(status: number, type: string, body: Buffer | string): RelayResponse {
  return {
    status,
    headers: [
      ["content-type", type],
      ["x-content-type-options", "nosniff"],
    ],
    body: Readable.from([body]),
  };
}

/** The UI of the leading master, with the pages and files of its agents. */
export class MesosSite implements Site {
  public readonly name = "mesos";
  public readonly endpoints: readonly string[];
  private agents = new Map<string, Agent>();

  public constructor(private readonly mesos: Mesos) {
    this.endpoints = mesos.masters.endpoints;
  }

  public async send(url: string, { method }: HttpCall): Promise<RelayResponse> {
    // The UI only reads, and the operator's credentials could do much more.
    if (method !== "GET") {
      return localResponse(405, "text/plain", "The UI of Mesos allows only GET.\n");
    }
    const [, host, path = url] = ON_HOST.exec(url) ?? [];
    if (host === undefined || this.endpoints.some((endpoint) => endpoint.endsWith(`//${host}`))) {
      return this.fromLeader(path);
    }
    if (!this.agents.has(host)) {
      this.agents = new Map((await this.mesos.listAgents()).map((agent) => [addressOf(agent), agent]));
    }
    const agent = this.agents.get(host);
    return agent === undefined
      ? localResponse(404, "text/plain", "The cluster has no such agent.\n")
      : this.fromAgent(agent, path);
  }

  private async fromLeader(path: string): Promise<RelayResponse> {
    const response = await this.mesos.askLeader(path, { method: "GET" });
    const edit = EDITS.get(path.replace(/\?.*/, "").replace(/.*\//, ""));
    return response.status === 200 && edit
      ? localResponse(200, "text/javascript", edit(String(await buffer(response.body))))
      : response;
  }

  /** Tasks write the files of an agent, and can take its port. So the browser must run nothing that comes from there. */
  private async fromAgent(agent: Agent, path: string): Promise<RelayResponse> {
    const callback = CALLBACK.exec(path)?.[2];
    const withoutCallback = path
      .replace(CALLBACK, "$1")
      .replace(/([?&])&+/g, "$1")
      .replace(/[?&]$/, "");
    const { status, headers, body } = await this.mesos.askAgent(agent, withoutCallback, { method: "GET" });
    if (callback === undefined || status !== 200) {
      const name = headers.find(([name]) => name === "content-disposition")?.[1].match(/filename=([\w.-]+)/)?.[1];
      const disposition = `attachment${name === undefined ? "" : `; filename=${name}`}`;
      const download = localResponse(status, "application/octet-stream", "");
      return { status, headers: [...download.headers, ["content-disposition", disposition]], body };
    }
    const json = String(await buffer(body));
    if (!/^[\w.$]+$/.test(callback) || parseJson(json) === undefined) {
      return localResponse(502, "text/plain", "The agent returned no JSON, or the callback is not a name.\n");
    }
    return localResponse(200, "text/javascript; charset=utf-8", `${callback}(${json});`);
  }
}
