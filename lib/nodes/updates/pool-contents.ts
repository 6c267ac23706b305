import { Construct } from "constructs";
import { programName } from "../../bundler/program";
import { programChecksum } from "../../contracts/stack/program-checksum";
import { Lazy, TerraformResource } from "../../core/terraform";
import { machineFiles } from "../../machine/machine-contents";
import { terraformAddress } from "../../terraform/dependencies";
import { escapeTemplate } from "../../terraform/template-text";
import { SharedTexts } from "../../terraform/texts/shared-texts";
import { MachineBuilder } from "../machine-builder";

/** The functions are called during synthesis. */
interface PoolContents {
  readonly builder: MachineBuilder;
  readonly descriptionTrigger: Record<string, string>;
  /** The files, packages, and services of each machine. */
  readonly machine: () => Record<string, string>;
  readonly impact: () => Record<string, string>;
}

/** Shows the differences of a pool's contents in plans, records their description, and returns a reference to their digest. */
export function recordContents(pool: Construct, { builder, descriptionTrigger, machine, impact }: PoolContents): string {
  // cdktf's own class for terraform_data runs `terraform version` for each one, and does not synthesize without Terraform.
  const record = (id: string) => new TerraformResource(pool, id, { terraformResourceType: "terraform_data" });
  const [contents, configuration] = [record("contents"), record("configuration")];

  const shown = () => {
    const triggers = machine();
    const checksums = programsIn(triggers, builder).map(({ path, content }) => [path, programChecksum(content)]);
    return { ...impact(), machine: { ...triggers, ...Object.fromEntries(checksums) } };
  };
  // After any change of an `input`, a plan prints all of it as the old `output`.
  contents.addOverride("triggers_replace", Lazy.anyValue({ produce: shown }));

  configuration.addOverride("input", `\${sha256(jsonencode(${terraformAddress(contents)}.triggers_replace.machine))}`);
  configuration.addOverride("triggers_replace", descriptionTrigger);

  SharedTexts.of(pool).addArguments(contents, "triggers_replace");
  return configuration.getStringAttribute("input");
}

/** The library's programs that have one trigger each. A script that starts with settings is not among them, so plans show those. */
function programsIn(triggers: Record<string, string>, { config }: MachineBuilder): ReturnType<typeof machineFiles> {
  return machineFiles(config).filter(
    ({ path, content }) =>
      programName(content.replace(/^#!.*\n/, "")) !== undefined && triggers[path] === escapeTemplate(content),
  );
}
