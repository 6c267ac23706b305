import { checkScripts } from "../../../cli/commands/adopt/preview/check-scripts";
import { CHECK_MODE } from "../../../lib/in-place-update/preamble";
import { renderTemplate } from "../../../lib/terraform/template";

test("a preview gets shared and inline texts back unchanged without Terraform, even if synthesis has split them", async () => {
  const text = 'echo "${HOME}"\n'.repeat(10_000);
  const template = renderTemplate(text);
  expect(template).toContain('${""}');
  const step = {
    provisioner: [{ "remote-exec": { inline: [`${renderTemplate(CHECK_MODE)}\${(local.mesos_texts).long}${template}`] } }],
  };
  const json = { locals: { mesos_texts: { long: template } }, resource: { null_resource: { setup: step } } };
  const host = { resource: "null_resource.setup" } as never;
  const scriptOf = await checkScripts({ json } as never, {} as never, [host]);
  expect(scriptOf(host)).toBe(CHECK_MODE + text + text);
});
