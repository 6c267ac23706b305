import { readFileSync } from "fs";
import { decodeText } from "./decode-text";

/** The command that synthesizes and deploys an app. */
export type Cdk = "cdktn" | "cdktf";

/** The subcommands that have an npm script of the same name. */
export type CdkAction = "synth" | "diff" | "deploy" | "output" | "destroy";

/** The scripts that `init` and `adopt` write for them. npm appends the user's arguments, such as `--auto-approve`. */
export function cdkScripts(cdk: Cdk): Record<CdkAction, string> {
  return {
    synth: `${cdk} synth`,
    diff: `${cdk} diff`,
    // Without exec, the shell would not wait after Ctrl-C.
    deploy: `exec node node_modules/mesos-constructs/build/cli/deploy.js${cdk === "cdktf" ? " --cdktf" : ""}`,
    output: `${cdk} output`,
    destroy: `${cdk} destroy`,
  };
}

/** The words that run a subcommand in the project of the current folder. */
export function cdkWords(action: CdkAction, args: readonly string[]): string[] {
  const scripts = currentScripts();
  const cdk = (["cdktn", "cdktf"] as const).find((each) => scripts.synth === cdkScripts(each).synth);
  if (cdk === undefined) {
    return ["cdktn", action, ...args];
  }

  // A user's own script could skip the approval, or name a different stack.
  if (scripts[action] !== cdkScripts(cdk)[action]) {
    return ["npx", cdk, action, ...args];
  }
  return args.length === 0 ? ["npm", "run", action] : ["npm", "run", action, "--", ...args];
}

function currentScripts(): Partial<Record<CdkAction, string>> {
  try {
    return JSON.parse(decodeText(readFileSync("package.json"))).scripts ?? {};
  } catch {
    // Projects in other languages need no package.json.
    return {};
  }
}
