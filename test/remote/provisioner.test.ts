import { App, TerraformResource } from "cdktf";
import { MachineAccess, OperatingSystem } from "../../lib";
import { provisioners } from "../../lib/remote/provisioner";
import { newStack, Synthesized } from "../support/cluster";

test.each([
  { form: "one variable", canGrow: false },
  { form: "parts", canGrow: true },
])("a step that sends its script in $form can refer to a different stack", ({ canGrow }) => {
  const source = newStack("source");
  const [id, greeting] = ["instance", "greeting"].map((name) =>
    new TerraformResource(source, name, { terraformResourceType: "terraform_data" }).getStringAttribute("id"),
  );
  const stack = newStack("steps", App.of(source));
  new TerraformResource(stack, "Step", {
    terraformResourceType: "terraform_data",
    provisioners: provisioners({
      access: MachineAccess.systemsManager(),
      target: { host: "10.0.0.1", operatingSystem: OperatingSystem.DEBIAN_12, instance: { id, region: "eu-west-1" } },
      credentials: () => ({}),
      script: () => ({ text: `echo ${greeting}`, canGrow }),
    }),
  });

  [source, stack].forEach((each) => each.prepareStack());

  const outputs = Object.keys(Synthesized.of(source).json.output);
  const step = JSON.stringify(Synthesized.of(stack).resource("terraform_data", "Step"));
  expect(outputs.filter((name) => step.includes(`.outputs.${name}`))).toHaveLength(2);
  expect(step.includes("for index, part in")).toBe(canGrow);
});
