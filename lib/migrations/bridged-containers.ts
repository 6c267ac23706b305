import { IConstruct } from "constructs";
import { UpgradeGuard } from "./upgrade-guard";

/**
 * Until 0.4.0, `TaskMetadata.ALLOWED` did not reach containers behind a bridge.
 *
 * @param nodes machines whose hop limit that setting has raised
 */
export function guardContainerRole(nodes: IConstruct): void {
  UpgradeGuard.of(nodes).add(nodes, () => [
    { effect: "give the machine's IAM role to containers in a bridge network", property: "httpPutResponseHopLimit: 1" },
  ]);
}
