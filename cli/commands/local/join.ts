import { existsSync, realpathSync } from "node:fs";
import { Failure } from "../../failure";
import { LOCAL } from "../../launcher";
import { print } from "../../terminal/output";
import { Workspace } from "./workspace";

/** Lets a team's project release to the local cluster of the platform's project. */
export function joinCluster(folder: string): void {
  const workspace = new Workspace();
  if (!workspace.hasJoined && workspace.savedSettings !== undefined) {
    throw new Failure(
      `${workspace.project} has its own local cluster`,
      `run the command in the team's project, or ${LOCAL} down first`,
    );
  }

  const platform = existsSync(folder) ? new Workspace(realpathSync(folder)) : undefined;
  if (platform?.savedSettings === undefined || platform.hasJoined) {
    throw new Failure(`${folder} has no local cluster`, `name the folder of the platform's project, after ${LOCAL} up there`);
  }

  workspace.join(platform);
  print(`This project now uses the local cluster of ${platform.project}.

Only commands after "local run --" reach that cluster. All others still reach your real one.
  ${LOCAL} run -- npm run deploy
  ${LOCAL} list`);
}
