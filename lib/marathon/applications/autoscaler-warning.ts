import { WarningDetails } from "../../core/warning-ids";
import { Workload } from "./placement/workload";

/**
 * The name `autoscaled` suggests that the library scales the application.
 *
 * @param scaled the IDs with `autoscaled` in one deployment
 * @param applications all applications of its Marathon, of which one can be the autoscaler
 */
export function autoscalerWarning(scaled: readonly string[], applications: readonly Workload[]): WarningDetails | undefined {
  const isAutoscaler = ({ id, imageNames = [] }: Workload) =>
    !scaled.includes(id) && /auto-?scal/i.test([id, ...imageNames].join());
  return scaled.length === 0 || applications.some(isAutoscaler)
    ? undefined
    : {
        id: "no-autoscaler",
        what: `autoscaled of ${scaled.join(", ")} only keeps deployments from setting instances, because the library has no autoscaler for applications`,
        fix: "remove it, or acknowledge this warning if your own autoscaler or an operator sets the number",
      };
}
