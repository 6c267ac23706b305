import { TerraformOutput } from "../core/terraform";

/** An output whose value can be an object. cdktf would check it with `util.isArray()`, and Node.js 22 would print a deprecation warning. */
export class ObjectOutput extends TerraformOutput {}

// The method is private, so the class cannot override it.
Object.assign(ObjectOutput.prototype, {
  isITerraformAddressable: (value: unknown) => typeof value === "object" && value !== null && "fqn" in value,
});
