import { Machine } from "../../../support/machine";

/** Files in which services keep the definitions of tasks, as docs/secrets.md lists them. None of them is a log. */
const STATE = [
  // ZooKeeper's data.
  /\/version-2\/(log|snapshot)\.[0-9a-f]+$/,
  // An agent's checkpoints.
  /\/meta\/slaves\/.*\/(task|executor)\.info$/,
  // The same in the simulated Mesos.
  /\/meta\/slaves\/[^/]+\/tasks\/[^/]+\.json$/,
  /\/run\/mesos\/containers\/.*\/(launch_info|config)$/,
];

/** Files that are older than the user data belong to the image. The journal compresses long messages, so only journalctl can search it. */
const search = (marker: string) => `
marker='${marker.slice(0, 1)}''${marker.slice(1)}'
journalctl --all --output=export | grep -acF "$marker" | sed -n 's/^[1-9].*/the journal, & times/p'
journalctl --all --output=short | grep -aF "$marker" | head -n 3 | cut -c 1-200
changed() { find / '(' -path /proc -o -path /sys -o -path /dev ')' -prune -o -type f -cnewer /var/lib/cloud/seed/nocloud/user-data "$@" -print0; }
changed 2> /dev/null | xargs -0r grep -lsF "$marker" || true
changed -name '*.gz' 2> /dev/null | xargs -0r zgrep -lsF "$marker" || true
`;

/**
 * Searches the journals, the consoles, and all written files of machines, including their volumes. Returns the places as `hostname: place`.
 *
 * @param marker letters and digits that are a part of a secret, so that no format escapes them
 */
export async function placesWithSecret(machines: readonly Machine[], marker: string): Promise<string[]> {
  const found = await Promise.all(
    machines.map(async (machine) => {
      const places = (await machine.run(search(marker), { timeoutSeconds: 900 })).split("\n");
      return [...places, ...(machine.console.includes(marker) ? ["the console"] : [])]
        .filter((place) => place !== "" && !STATE.some((pattern) => pattern.test(place)))
        .map((place) => `${machine.hostname}: ${place}`);
    }),
  );
  return found.flat();
}
