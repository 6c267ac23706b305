import { Construct } from "constructs";
import { canGoBack, stagesIn } from "../contracts/voters/stages";
import { ConfigurationError } from "../core/errors";
import { lastingPath } from "../core/lasting-path";
import { isUnresolved } from "../machine/unresolved";
import { INodes } from "../nodes/nodes";
import { Asset } from "../record/asset";
import { StackRecord } from "../record/stack-record";
import { IZooKeeperEnsemble } from "../zookeeper/zookeeper-ensemble";

/** Where the masters or a framework keep their state. */
export interface Znode {
  /** Such as `Marathon`. Deployed records contain this word. */
  readonly product: string;
  readonly nodes: INodes;
  /** Tells apart the services of one product on the same machines. */
  readonly port?: number;
  readonly zooKeeper: IZooKeeperEnsemble;
  /** Undefined if the service has no state, or keeps it only in memory. */
  readonly zkPath?: string;
  /** If it returns a text, a plan must not remove the service either. It completes "This plan would". */
  readonly lossByRemoval?: () => string | undefined;
}

/** Keeps a plan from starting a service with an empty state. An ensemble stays the same while it keeps one of its members. */
export function protectZnode(owner: Construct, { product, nodes, port, zooKeeper, zkPath, lossByRemoval }: Znode): void {
  const { connectString, _nodes: members } = zooKeeper;
  const loss = `start ${lastingPath(owner)} with an empty state`;
  const servers = (members?.fqdns ?? connectString.split(",")).map((server) => server.replace(/:\d+/, ""));

  // A move gives the ensemble new members, and keeps its data.
  if (canGoBack(stagesIn(owner)?.move)) {
    return;
  }
  if (nodes._machines.isInAws && !isUnresolved([...servers, zkPath].join())) {
    const parts = zkPath === undefined ? [] : servers.map((server) => server + zkPath);
    const state: Asset = {
      rule: "startsAnew",
      kind: `znode of ${product}`,
      owner,
      // The ID of a `MesosFramework` is in its default zkPath.
      place: owner,
      loss: `${loss}, instead of the one at zkPath: ${JSON.stringify(zkPath)} in its deployed ensemble`,
      parts,
    };
    // A service that keeps its path or its znode is not removed, so the advice for a removal would not help.
    const service = { ...state, rule: "leavesStack" as const, place: undefined, parts: [...parts, lastingPath(owner)] };
    StackRecord.of(nodes).protect(() => {
      const removal = lossByRemoval?.();
      return removal === undefined ? [state] : [state, { ...service, loss: removal }];
    });
  } else if (lossByRemoval?.() !== undefined) {
    throw new ConfigurationError(owner.node.path, {
      what: "deletionProtection requires machines in AWS, and a literal domain and zkPath",
      fix: "remove it",
    });
  } else if (zkPath !== undefined) {
    StackRecord.of(nodes).pin(owner, {
      key: `${product} on ${[...nodes.fqdns].sort()[0]}:${isUnresolved(port) ? "" : port}`,
      value: zkPath,
      loss,
      property: "zkPath",
      after: () => nodes._machines.lastSteps,
    });
  }
}
