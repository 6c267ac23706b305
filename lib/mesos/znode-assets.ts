import { Construct } from "constructs";
import { lastingPath } from "../core/lasting-path";
import { canGoBack, stagesIn } from "../core/stages";
import { isUnresolved } from "../machine/unresolved";
import { INodes } from "../nodes/nodes";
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
}

/** Keeps a plan from starting a service with an empty state. An ensemble stays the same while it keeps one of its members. */
export function protectZnode(owner: Construct, { product, nodes, port, zooKeeper, zkPath }: Znode): void {
  const { connectString, _nodes: members } = zooKeeper;
  const loss = `start ${lastingPath(owner)} with an empty state`;
  const servers = (members?.fqdns ?? connectString.split(",")).map((server) => server.replace(/:\d+/, ""));

  // A move gives the ensemble new members, and keeps its data.
  if (canGoBack(stagesIn(owner)?.move)) {
    return;
  }
  if (nodes._machines.aws !== undefined && !isUnresolved([...servers, zkPath].join())) {
    StackRecord.of(nodes).protect(() => [
      {
        rule: "startsAnew",
        kind: `znode of ${product}`,
        owner,
        // The ID of a `MesosFramework` is in its default zkPath.
        place: owner,
        loss: `${loss}, instead of the one at zkPath: ${JSON.stringify(zkPath)} in its deployed ensemble`,
        parts: zkPath === undefined ? [] : servers.map((server) => server + zkPath),
      },
    ]);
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
