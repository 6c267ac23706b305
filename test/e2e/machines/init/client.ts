import { once } from "events";
import { get, IncomingMessage } from "http";
import { text } from "stream/consumers";

/** Together, they limit the client to 50 open requests. */
const PAUSE_MS = 200;
const TIMEOUT_MS = 10_000;

export interface Answer {
  readonly sentAt: Date;
  readonly hasFailed: boolean;
  /** The body, or the reason of the failure. */
  readonly text: string;
}

/** Sends one request to an address from `local list`, without retries. */
export async function request(url: string): Promise<Answer> {
  const sentAt = new Date();
  // Not every resolver knows the names below localhost.
  const options = { hostname: "127.0.0.1", headers: { host: new URL(url).host }, agent: false };

  try {
    const [response]: IncomingMessage[] = await once(
      get(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) }),
      "response",
    );
    const body = (await text(response)).trim();
    const hasFailed = response.statusCode !== 200;
    return { sentAt, hasFailed, text: hasFailed ? `${response.statusCode} ${response.statusMessage}` : body };
  } catch (error) {
    return { sentAt, hasFailed: true, text: String(error) };
  }
}

/** Sends five requests a second while an action runs. The action can watch the answers arrive. */
export async function requestsDuring(url: string, action: (answers: readonly Answer[]) => Promise<unknown>): Promise<Answer[]> {
  const answers: Answer[] = [];
  const sent: Array<Promise<unknown>> = [];
  const timer = setInterval(() => sent.push(request(url).then((answer) => answers.push(answer))), PAUSE_MS);

  try {
    await action(answers);
  } finally {
    clearInterval(timer);
    await Promise.all(sent);
  }
  return answers;
}

export function failuresOf(answers: readonly Answer[]): string[] {
  return answers.filter(({ hasFailed }) => hasFailed).map((answer) => `${answer.sentAt.toISOString()} ${answer.text}`);
}

/** The different answers of the last six seconds. */
export function recentTexts(answers: readonly Answer[]): string[] {
  return [...new Set(answers.slice(-30).map((answer) => answer.text))];
}
