import { Construct } from "constructs";
import { checkLater } from "../core/check-later";
import { Duration } from "../core/duration";
import { WarningDetails } from "../core/warning-ids";
import { IMesosMasters } from "../mesos/cluster";

/**
 * Warns if a framework kills a starting task while its agent still waits for it, for example during the pull of an image.
 *
 * @param property the framework's option for the time until a task runs
 */
export function warnAboutLaunchTimeout(
  service: Construct & { readonly masters: IMesosMasters },
  property: string,
  timeout = Duration.minutes(5),
): void {
  checkLater(service, () => ({
    warnings: service.masters._pools.all.map(({ node, _offer }) => {
      const ofAgents = _offer?.executorRegistrationTimeout;
      // References are negative numbers.
      const isShorter = ofAgents !== undefined && timeout.toSeconds() > 0 && timeout.toSeconds() < ofAgents.toSeconds();
      const details: WarningDetails = {
        id: "short-launch-timeout",
        what: `${property} should be at least ${ofAgents}, the flags.executorRegistrationTimeout of ${node.path}, or slow tasks are killed while their agent still waits`,
        got: timeout,
        fix: "increase it, or reduce the flag",
      };
      return isShorter ? details : undefined;
    }),
  }));
}
