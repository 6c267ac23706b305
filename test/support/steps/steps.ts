import { TerraformStack } from "cdktf";
import { Synthesized } from "../cluster";

/** A step that Terraform runs on a running machine. */
export interface Step {
  readonly depends_on?: string[];
  readonly for_each?: string;
  readonly triggers: Record<string, string>;
  readonly provisioner: Array<{
    readonly "remote-exec": { readonly connection: { readonly host: string }; readonly inline: string[] };
  }>;
}

/** A stack's steps, keyed by path. `before` has the paths of the steps that each depends on. */
export function steps(stack: TerraformStack): Record<string, Step & { readonly before: string[] }> {
  const json = Synthesized.of(stack);
  const names = Object.fromEntries(
    Object.entries(json.json.resource.null_resource).map(([name, { "//": meta }]) => [
      `null_resource.${name}`,
      meta.metadata.path.split("/").slice(1, -1).join("/"),
    ]),
  );
  const named = Object.entries(json.resources("null_resource") as unknown as Record<string, Step>).map(([path, step]) => [
    path.replace(/\/Resource$/, ""),
    { ...step, before: (step.depends_on ?? []).flatMap((address) => names[address] ?? []).sort() },
  ]);
  return Object.fromEntries(named);
}
