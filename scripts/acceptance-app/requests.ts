import { Context } from "./context";
import { CLIENT, TRAEFIKS } from "./platform/settings";

/** What `platform/client.py` has logged. */
export interface Requests {
  readonly sent: number;
  readonly failed: number;
  /** The lines of the last failed requests. */
  readonly lastFailures: readonly string[];
}

const LOG = "/var/log/requests";

/** A client that has stopped must not look like one without failures. */
const READ_LOG = `set -e
find ${LOG} -newermt '15 seconds ago' | grep -q . || { echo 'the client has stopped sending requests' >&2; exit 1; }
awk '$2 != "ok" { failed++ } END { print NR, failed + 0 }' ${LOG}
awk '$2 != "ok"' ${LOG} | tail -n 10`;

/** All requests since the application first answered. */
export async function readRequests({ machines }: Context): Promise<Requests> {
  const [totals, ...lastFailures] = (await machines.run(CLIENT, READ_LOG)).split("\n");
  if (!/^\d+ \d+$/.test(totals)) {
    throw new Error(`${CLIENT} has not reported its requests, got "${totals}"`);
  }
  const [sent, failed] = totals.split(" ").map(Number);
  return { sent, failed, lastFailures };
}

export function requestsBetween(before: Requests | undefined, after: Requests): Requests {
  const failed = after.failed - (before?.failed ?? 0);
  return { sent: after.sent - (before?.sent ?? 0), failed, lastFailures: failed === 0 ? [] : after.lastFailures.slice(-failed) };
}

/** Waits until a release has answered the client's last ten requests. */
export async function waitForRelease({ machines, shell }: Context, release: string): Promise<void> {
  await shell.waitFor(`the release "${release}" to answer ${CLIENT} through ${TRAEFIKS.join(" or ")}`, 5, async () => {
    const lines = (await machines.run(CLIENT, `tail -n 10 ${LOG} || true`)).split("\n");
    return lines.every((line) => line.endsWith(` ok ${release}`));
  });
}
