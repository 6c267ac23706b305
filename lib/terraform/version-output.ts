import { Construct } from "constructs";
import { FORMAT, VERSION, VERSION_OUTPUT, VersionRecord } from "../contracts/stack/version";
import { TerraformStack } from "../core/terraform";
import { ObjectOutput } from "./object-output";

const ID = "deployed version";

/** Records the library's version in the state of a construct's stack, once. Nothing depends on an output, so a new version runs no step. */
export function recordVersion(scope: Construct): void {
  const stack = TerraformStack.of(scope);
  if (stack.node.tryFindChild(ID) === undefined) {
    // `Testing.app()` hides cdktf's own version in the same way, so that an upgrade changes no snapshot.
    const version = stack.node.tryGetContext("cdktfVersion") === "stubbed" ? "stubbed" : VERSION;
    const value: VersionRecord = { version, format: FORMAT };
    new ObjectOutput(stack, ID, { value }).overrideLogicalId(VERSION_OUTPUT);
  }
}
