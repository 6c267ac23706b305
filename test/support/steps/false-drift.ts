import { isDeepStrictEqual } from "util";
import { TerraformStack } from "cdktf";
import { definitionsFor, rulesOf } from "../../../cli/commands/drift/definitions";
import { comparisonInput } from "../../../cli/commands/drift/settings";
import { parseReport } from "../../../cli/health/reports";
import { withoutEscapes } from "../../../cli/stacks/manifests";
import { pythonProgram } from "../../../lib/bundler/program";
import type { ManifestLocal } from "../../../lib/contracts/manifests/nodes";
import type { FrameworkManifest } from "../../../lib/contracts/manifests/operations";
import { DESCRIPTION_KEY } from "../../../lib/contracts/stack/description-key";
import { inOrderOfIds } from "../../../lib/marathon/applications/definition-input";
import { FakeMarathon } from "../../fakes/marathon/fake-marathon";
import { FakeMetronome } from "../../fakes/metronome/fake-metronome";
import { Synthesized } from "../cluster";
import { runEach } from "../programs/run-each";
import { unmarked } from "./descriptions";
import { Step } from "./steps";

/**
 * Sends the definitions of a stack with one framework to its fake, which adds defaults as the real one does. Returns their number, the
 * fields in which `drift` rebuilds the input of a deployment wrongly from the state, and the differences that it then finds.
 */
export async function falseDrift(stack: TerraformStack): Promise<{ compared: number; wrong: string[] }> {
  // Whether a definition suits the agents does not matter here.
  jest.spyOn(stack, "runAllValidations").mockReturnValue();
  const synthesized = Synthesized.of(stack);
  const framework = Object.values(synthesized.json.locals as Record<string, Partial<ManifestLocal>>)
    .flatMap((local) => local?.mesosConstructsNodes?.operations.services ?? [])
    .find(({ kind }) => kind === "marathon" || kind === "metronome") as FrameworkManifest;
  const rules = rulesOf(framework);
  const settings = { features: ["external_volumes", "gpu_resources", "secrets"], role: "slave_public" };
  const [marathon, metronome] = [new FakeMarathon(framework.version, undefined, settings), new FakeMetronome(framework.version)];
  const wrong: string[] = [];
  const steps = Object.entries(synthesized.resources("null_resource")).filter(([path]) => path.endsWith("/values/Resource"));
  const definitions = steps.flatMap(([, step]) => {
    const { triggers, provisioner } = withoutEscapes(unmarked(step)) as unknown as Step;
    const input = JSON.parse(provisioner.at(-1)?.["remote-exec"].inline[0].trimEnd().split("\n").at(-2) ?? "");
    const { kind, id, definition, job, schedule } = input;
    const rebuilt = definitionsFor(framework)(input, JSON.parse(triggers[DESCRIPTION_KEY]).input);
    const query = new URLSearchParams("force=true");
    const [status] =
      job === undefined
        ? marathon.reply({ method: "PUT", path: `/v2/${kind}${id}`, query, body: definition })
        : metronome.reply("POST", "/v0/scheduled-jobs", query, { ...job, schedules: schedule === undefined ? [] : [schedule] });
    if (status >= 300) {
      return [];
    }
    const sent = JSON.parse(JSON.stringify(rebuilt[0].input));
    const deployed = kind === "groups" ? { ...input, definition: JSON.parse(JSON.stringify(inOrderOfIds(definition))) } : input;
    const fields = ["definition", "decided", "comparison", "merges", "job", "schedule"];
    wrong.push(...fields.flatMap((field) => (isDeepStrictEqual(sent[field], deployed[field]) ? [] : `${id}: ${field}`)));
    return rebuilt;
  });
  const urls = { marathon: `http://127.0.0.1:${await marathon.listen()}`, metronome: await metronome.listen() };
  const input = JSON.stringify({ endpoints: [urls[framework.kind]], ...comparisonInput(rules, definitions, []) });
  const [{ stdout, stderr }] = await runEach("python3", pythonProgram(`cli.drift.${framework.kind}`), [{ input }]).finally(() =>
    Promise.all([marathon.close(), metronome.close()]),
  );
  expect(stderr).toBe("");
  const { changes, errors } = parseReport<Record<string, object>>(stdout);
  const found = Object.entries({ ...changes, ...errors }).map(([index, lines]) => `${definitions[Number(index)].name}: ${lines}`);
  return { compared: definitions.length, wrong: [...wrong, ...found] };
}
