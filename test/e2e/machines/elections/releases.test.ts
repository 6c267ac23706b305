import { describeScenarios } from "../patch-day/describe-scenarios";
import { platformStack } from "../patch-day/stack";
import { fixWithRestarts, flagAndRelease, killedLeader } from "./releases";

/** The masters ask Marathon directly, and ZooKeeper's machine asks its reporter. */
const withDedicatedZooKeeper: typeof platformStack = (vendor, files) => (settings, ssh) =>
  platformStack(vendor, files)({ ...settings, hasDedicatedZooKeeper: true }, ssh);

describeScenarios(
  {
    "loses no request if Marathon's leader is killed during a broken release": killedLeader,
    "loses no request if one apply changes a flag of the masters and releases an application": flagAndRelease,
    "rolls back a failed release before it restarts the masters": fixWithRestarts({ maxCompletedFrameworks: 30 }),
    "rolls back a failed release before it restarts ZooKeeper": fixWithRestarts({ zooKeeper: { snapCount: 50_000 } }),
  },
  withDedicatedZooKeeper,
);
