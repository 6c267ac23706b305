import { Ran } from "./process";

/** A shell condition: whether cloud-init's last stage has succeeded or failed. The repair of a failed boot resets the unit's state. */
export const CLOUD_INIT_ENDED = `case $(systemctl is-active cloud-final 2> /dev/null) in
  active | failed) true ;;
  inactive) [ -e /run/cloud-init/result.json ] ;;
  *) false ;;
esac`;

/** Prints what is wrong. apt works on a copy of its lists, so the check changes nothing, and needs no lock. */
const FAULTS = `
until ${CLOUD_INIT_ENDED}; do sleep 0.3; done
failed=$(systemctl list-units --failed --no-legend --plain) || exit
for unit in $(echo "$failed" | cut -d ' ' -f 1); do
  echo "$unit has failed:"
  journalctl --boot --no-pager --lines=10 --output=cat --unit="$unit" | cut -c -400
done
lists=$(mktemp -d -p /run) && cp -a /var/lib/apt/lists/. "$lists" || exit
for command in '--error-on=any update' check; do
  said=$(apt-get -qq -o Dir::State::Lists="$lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache= -o Debug::NoLocking=1 $command 2>&1) ||
    printf 'apt-get %s has failed:\\n%s\\n' "$command" "$said"
done
rm -r "$lists"
dpkg --audit`;

/**
 * Fails if a unit of a booted machine has failed, or if its apt no longer works. Services can run in both cases, so other tests would pass.
 *
 * @param run runs a shell script on the machine as root
 */
export async function checkSoundness(hostname: string, run: (script: string) => Promise<Ran>): Promise<void> {
  const { status, output } = await run(FAULTS);
  if (status !== 0 || output.trim() !== "") {
    throw new Error(`${hostname} is not sound (exit status ${status}):\n${output.trim()}`);
  }
}

const deferred: Error[] = [];

/** Keeps a fault for the end of the suite. An error in a clean-up would hide the test's own error, and leave the test's servers running. */
export function deferFault(fault: Error): void {
  deferred.push(fault);
}

/** `describeMachines` calls this after its tests and their clean-ups. */
export function throwDeferredFaults(): void {
  const messages = deferred.splice(0).map(({ message }) => message);
  if (messages.length > 0) {
    throw new Error(messages.join("\n"));
  }
}
