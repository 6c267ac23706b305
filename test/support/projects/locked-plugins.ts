import { writeFileSync } from "fs";
import { TerraformStack } from "cdktf";
import { DEFAULT_LOCK_FILE } from "../../../lib/contracts/software/lock-file";
import { pluginLockFor } from "../../fakes/vendors/update-center";
import { inFolder } from "../tools";

/** Creates a stack with `pluginNames` as if `lock-plugins` had run against the fake update center. */
export function withLockedPlugins(create: () => TerraformStack): () => TerraformStack {
  let lock: string | undefined;
  return () =>
    inFolder((folder) => {
      const previous = process.cwd();
      process.chdir(folder);
      try {
        lock ??= pluginLockFor(create());
        writeFileSync(DEFAULT_LOCK_FILE, lock);
        return create();
      } finally {
        process.chdir(previous);
      }
    });
}
