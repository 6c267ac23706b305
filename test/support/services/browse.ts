import { once } from "events";
import { IncomingHttpHeaders, IncomingMessage, request } from "http";
import { text } from "stream/consumers";

export interface Page {
  readonly status?: number;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export type Browse = (path: string, headers?: Readonly<Record<string, string>>, method?: string, body?: string) => Promise<Page>;

/** Opens the address that `ui` has printed. The result sends requests with its cookie. */
export async function logIn(address: string): Promise<Browse> {
  const { host, port, pathname } = new URL(address);
  let cookie = "";
  const browse: Browse = async (path, headers, method, body) => {
    const sent = request({ host: "127.0.0.1", port, path, method, agent: false, headers: { host, cookie, ...headers } }).end(
      body,
    );
    const [response] = (await once(sent, "response")) as [IncomingMessage];
    return { status: response.statusCode, headers: response.headers, body: await text(response) };
  };
  cookie = String((await browse(pathname)).headers["set-cookie"]?.[0].split(";")[0]);
  return browse;
}
