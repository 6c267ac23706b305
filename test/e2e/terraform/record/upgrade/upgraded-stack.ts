import { join } from "node:path";
import * as mesos from "../../../../../lib";
import { EmbeddedAws } from "../../../../../scripts/embedded-aws/embedded-aws";
import { newStack } from "../../../../support/cluster";
import { DeployedStack } from "../deployed-stack";
import { synthesizedBy } from "../released-library";
import { Added, PROGRAMS } from "./programs";

type Name = keyof typeof PROGRAMS;

export const RELEASES = { "0.3.0": "b11dbc0d", "0.4.0": "4da1ec92", "0.5.0": "813a043d", "0.6.0": "36d78a36" };

/** The edit that synthesis demands of a program on existing hosts. */
export const OPEN = { Masters: { security: mesos.ClusterSecurity.open() } } as unknown as Added;

/** A state whose plans use today's library. */
export function upgradedStack(aws: EmbeddedAws, name: Name): DeployedStack<Added> {
  return new DeployedStack<Added>(aws, (added) => {
    const stack = newStack();
    PROGRAMS[name](mesos, stack, added);
    return stack;
  });
}

/** The stack that a released commit synthesizes. */
export function releasedJson(commit: string, name: Name): object {
  return synthesizedBy(commit, `require(${JSON.stringify(join(__dirname, "programs.ts"))}).PROGRAMS.${name}(mesos, stack, {})`);
}
