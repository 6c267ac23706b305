import { TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import { FormerPaths } from "../../lib";
import { RECORD_NAME } from "../../lib/contracts/stack/record-name";
import { withoutTextLocals } from "../../lib/contracts/stack/text-locals";
import { SCENARIOS } from "../support/scenarios";
import { stacksOf } from "../support/scenarios/examples";
import { ClosedAndOpen } from "../support/stacks/closed-and-open";

/** Changes the arguments with which a program creates a construct of the library. */
// eslint-disable-next-line no-var -- the imports above already call the library
var mockRefactor: ((name: string, args: unknown[]) => unknown[]) | undefined;

jest.mock("../../lib", () => {
  const intercepted = (name: string, target: () => unknown): unknown =>
    new Proxy(target, {
      construct: (_, args) => Reflect.construct(target, mockRefactor?.(name, args) ?? args),
      apply: (_, self, args) => Reflect.apply(target, self, mockRefactor?.(name, args) ?? args),
      get: (_, key) =>
        /^(all)?from/i.test(String(key)) ? intercepted(name, Reflect.get(target, key)) : Reflect.get(target, key),
    });
  const members = Object.entries<() => unknown>(jest.requireActual("../../lib"));
  return Object.fromEntries(
    members.map(([name, value]) => [name, typeof value === "function" ? intercepted(name, value) : value]),
  );
});

/** These apply to their scope, so a wrapper would change what they do. */
const FOR_THEIR_SCOPE = ["MachineDefaults", "SoftwareMirror"];

function refactored(program: () => TerraformStack): TerraformStack {
  let count = 0;
  mockRefactor = (name, args) => {
    const [scope, id, ...rest] = args;
    if (!Construct.isConstruct(scope) || typeof id !== "string" || FOR_THEIR_SCOPE.includes(name)) {
      return args;
    }
    const wrapper = new Construct(scope, `Wrapper${count++}`);
    FormerPaths.of(scope).add(`${wrapper.node.path}/Renamed`, `${scope.node.path.replace(/^renamed-/, "")}/${id}`);
    return [wrapper, "Renamed", ...rest];
  };
  try {
    return program();
  } finally {
    mockRefactor = undefined;
    expect(count).toBeGreaterThan(0);
  }
}

/** These have the current paths, and Terraform stores none of them. */
const ONLY_FOR_PEOPLE = new RegExp(
  `^(//|backend|error_message|provisioner|mesosConstructs(Nodes|Build)|.*_generated-secrets_\\w+|${RECORD_NAME}_program)$`,
);

/** Each value that can reach the state, with its place in the stacks. */
function deployedValues(stack: TerraformStack): Set<string> {
  const linesOf = (value: unknown, place: string): string[] =>
    typeof value === "object" && value !== null
      ? Object.entries(value).flatMap(([key, inner]) => (ONLY_FOR_PEOPLE.test(key) ? [] : linesOf(inner, `${place}.${key}`)))
      : [`${place} = ${String(value)}`];
  const stacks = stacksOf(stack);
  stacks.forEach((each) => each.prepareStack());
  stacks.forEach((each) => each.runAllValidations());
  return new Set(stacks.flatMap((each) => linesOf(withoutTextLocals(each.toTerraform()), "")));
}

function differences(before: TerraformStack, after: TerraformStack): string[] {
  const [old, current] = [before, after].map(deployedValues);
  const changed = [...old, ...current].filter((line) => !old.has(line) || !current.has(line));
  return changed
    .sort()
    .slice(0, 10)
    .map((line) => line.slice(0, 300));
}

test.each(Object.keys(SCENARIOS))("%s deploys the same if every construct is renamed and wrapped", (name) => {
  expect(differences(SCENARIOS[name](), refactored(SCENARIOS[name]))).toEqual([]);
});

test("two clusters deploy the same if their stack is renamed too", () => {
  const renamed = refactored(() => new ClosedAndOpen(Testing.app(), "renamed-platform"));
  expect(differences(new ClosedAndOpen(Testing.app(), "platform"), renamed)).toEqual([]);
});
