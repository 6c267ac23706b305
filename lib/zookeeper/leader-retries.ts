import gte from "semver/functions/gte";
import { OperatingSystem } from "../machine/operating-system";
import { usersValue } from "./pass-through";
import { ZooKeeperModel } from "./zookeeper-model";

const KEY = "leaderConnectDelayDuringRetryMs";

/** The fixed delay of the versions before 3.6, which changed it to 100 ms. */
const DELAY_MS = 1000;

/**
 * Lines of zoo.cfg that give a new leader four seconds to listen for its followers, which try to connect only five times. If a follower
 * gives up while another member is down, the election stalls until `initLimit` ends, and the leading master loses its session.
 */
export function leaderRetrySettings(os: OperatingSystem, model: ZooKeeperModel): Array<readonly [string, number]> {
  const keepsDelay = os._isAdopted || usersValue(model, KEY) !== undefined;
  const isNeeded = model.members.length > 1 && gte(model.installed.version, "3.6.0");
  return isNeeded && !keepsDelay ? [[KEY, DELAY_MS]] : [];
}
