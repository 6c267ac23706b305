import { JsonObject } from "../../../lib/workloads/definitions/definition-catalogue";
import { DefinitionEditor, TaskKind } from "../../../lib/workloads/needs/definition-editor";

const OWN = { key: "user", value: "shop" };
const ADDED = [
  { key: "log-driver", value: "awslogs" },
  { key: "log-opt", value: "tag=a" },
];

function edited(kind: TaskKind, definition: JsonObject, edit: (editor: DefinitionEditor) => void): JsonObject {
  edit(new DefinitionEditor(kind, definition));
  return definition;
}

test.each<[TaskKind, JsonObject, object]>([
  [
    "application",
    { env: { A: "1" }, container: { docker: { image: "shop:1" } }, fetch: [{ uri: "file:///a" }] },
    { variableNames: ["A"], variables: [["A", "1"]], images: ["shop:1"], fetchedUris: ["file:///a"] },
  ],
  [
    "job",
    { run: { env: { A: "1" }, docker: { image: "report:1" }, artifacts: [{ uri: "file:///a" }] } },
    { variableNames: ["A"], variables: [["A", "1"]], images: ["report:1"], fetchedUris: ["file:///a"] },
  ],
  [
    "job",
    { run: { ucr: { image: { id: "report:1" } } } },
    { variableNames: [], variables: [], images: ["report:1"], fetchedUris: [] },
  ],
  [
    "pod",
    { environment: { A: "1" }, containers: [{ environment: { B: "2" } }, { image: { id: "proxy:1" } }] },
    { variableNames: ["A"], variables: Object.entries({ A: "1", B: "2" }), images: ["proxy:1"] },
  ],
])("finds the variables, images, and files of the %s %j", (kind, definition, expected) => {
  expect(new DefinitionEditor(kind, definition)).toMatchObject(expected);
});

test.each<[TaskKind, JsonObject]>([
  ["application", { env: { A: "1" }, constraints: [["rack", "LIKE", "a"]] }],
  ["job", { run: { env: { A: "1" }, placement: { constraints: [{ attribute: "rack", operator: "LIKE", value: "a" }] } } }],
  [
    "pod",
    {
      environment: { A: "1" },
      scheduling: { placement: { constraints: [{ fieldName: "rack", operator: "LIKE", value: "a" }] } },
    },
  ],
])("adds a variable and a constraint in the format of the kind %s", (kind, expected) => {
  const definition = edited(kind, {}, (editor) => {
    editor.setVariable("A", "1");
    editor.addConstraint("rack", "LIKE", "a");
  });
  expect(definition).toEqual(expected);
});

test("leaves an object unchanged that the user can share between definitions", () => {
  const env = { A: "1" };
  expect(edited("application", { env }, (editor) => editor.setVariable("B", "2"))).toEqual({ env: { A: "1", B: "2" } });
  expect(env).toEqual({ A: "1" });
});

describe("Docker parameters", () => {
  const addParameters = (editor: DefinitionEditor) => ADDED.forEach(({ key, value }) => editor.addDockerParameter(key, value));

  test("keep their order, and precede the user's parameters", () => {
    expect(edited("application", { container: { docker: { parameters: [OWN] } } }, addParameters)).toEqual({
      container: { docker: { parameters: [...ADDED, OWN] } },
    });
  });

  test("are added to a job that has none", () => {
    expect(edited("job", { run: { docker: {} } }, addParameters)).toEqual({ run: { docker: { parameters: ADDED } } });
  });

  test.each<TaskKind>(["application", "pod"])("are refused for the kind %s without the Docker engine", (kind) => {
    expect(() => edited(kind, { container: { type: "MESOS" } }, addParameters)).toThrow(
      "the Docker parameter log-driver requires a container of the Docker engine",
    );
  });
});
