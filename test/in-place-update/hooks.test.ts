import { program } from "../../lib/bundler/program";
import { updateLibrary } from "../../lib/in-place-update/preamble";
import { renderScript } from "../../lib/in-place-update/render-script";
import { adoptingStack } from "../fakes/adopt/hand-built";
import { OS } from "../fakes/sandbox/changed";
import { SCENARIOS } from "../support/scenarios";
import { machineConfigs } from "../support/stacks/machine-configs";

const [LIBRARY] = updateLibrary(OS);
const HOOKS: string[] = program("update/steps.sh").match(/\w+(?=\(\) \{ :; \})/g) ?? [];
const functionsIn = (text: string): string[] => text.match(/^\w+(?=\(\) [{(])/gm) ?? [];

test("the steps call every hook", () => {
  expect(HOOKS).toContain("before_restart");
  expect(HOOKS.filter((hook) => !new RegExp(`(^ +|then |\\|\\| |\\$\\()${hook}[ ;\n]`, "m").test(LIBRARY))).toEqual([]);
});

test.each([
  ["an adoption", ["update/adopted/hooks.sh", "update/adopted/software.sh"]],
  ["a repair", ["cli/records.sh", "cli/drift/machine.sh"]],
  ["a rotation", ["cli/records.sh", "cli/rotate/rotate.sh"]],
])("%s replaces only hooks, and fills none that an update lacks", (_, files) => {
  const own = functionsIn(program(...files));
  expect(own.filter((name) => functionsIn(LIBRARY).includes(name))).toEqual([]);
  expect(own.filter((name) => /^(before|after)_/.test(name) && !HOOKS.includes(name))).toEqual([]);
});

test("a machine fills only hooks that an update has", () => {
  const machines = [adoptingStack(), SCENARIOS["book-cluster-a"]()].flatMap((stack) => [...machineConfigs(stack).values()]);
  // The hooks follow the last here-document of the configuration.
  const filled = machines.flatMap((machine) => functionsIn(renderScript(machine).split("\nEND\n").at(-1) ?? ""));
  expect(filled).toContain("create_directories");
  expect(filled.filter((name) => !HOOKS.includes(name))).toEqual([]);
});
