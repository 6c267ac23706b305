import { IConstruct } from "constructs";
import { ConfigurationError } from "../core/errors";
import { TerraformStack } from "../core/terraform";
import { CopyCheck } from "./second-copy";

interface JsiiType {
  readonly fqn?: string;
  readonly version?: string;
}

/** The package that defines the class `TerraformStack` of a stack, whichever name it is installed under. */
function packageOf(stackClass: object | null): { name: string; version: string } | undefined {
  if (stackClass === null) {
    return undefined;
  }
  const { fqn = "", version = "" } = (Reflect.get(stackClass, Symbol.for("jsii.rtti")) ?? {}) as JsiiType;
  const [, name] = /^(cdkt[fn])\.TerraformStack$/.exec(fqn) ?? [];
  // A stack of a different jsii library has its own type.
  return name === undefined ? packageOf(Object.getPrototypeOf(stackClass)) : { name, version };
}

/** Refuses installed packages that cannot synthesize a stack together. */
export function checkPackages(construct: IConstruct): void {
  const stack = construct.node.scopes.find(TerraformStack.isStack);
  CopyCheck.of(stack ?? construct.node.root).checkNow(construct);
  if (stack === undefined) {
    return;
  }

  // Since version 0.24, a stack of cdktn calls a method on each of its resources that those of cdktf lack.
  const [app, library] = [packageOf(stack.constructor), packageOf(TerraformStack)];
  if (app?.name === "cdktn" && library?.name === "cdktf" && !/^0\.2[0-3]\./.test(app.version)) {
    throw new ConfigurationError(stack.node.path, {
      what: `this stack is from cdktn ${app.version}, which cannot synthesize the resources that mesos-constructs creates with cdktf ${library.version}`,
      fix:
        `import from "cdktf", and give the new packages the old names in package.json: "cdktf": "npm:cdktn@^${app.version}" and ` +
        '"@cdktf/provider-aws": "npm:@cdktn/provider-aws@^25.0.0", with the override in docs/upgrading.md#move-to-cdk-terrain',
    });
  }
}
