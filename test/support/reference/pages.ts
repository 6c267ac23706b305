import { readFileSync } from "fs";
import { join } from "path";
import { TerraformStack } from "cdktf";
import { SynthesizedCluster } from "../../../lib";
import { Synthesized } from "../cluster";
import { EXAMPLES } from "../scenarios/examples";
import { stackOf } from "../snippets/run";
import { filledIn } from "../snippets/snippets";
import { Api, ApiType, isConstruct, prose, table } from "./api";

const ROOT = join(__dirname, "../../..");

const page = (...blocks: string[]) =>
  `${["<!-- Generated from the docstrings by npm run generate. -->", ...blocks].filter(Boolean).join("\n\n")}\n`;
const code = (language: string, text: string) => `\`\`\`${language}\n${text.trimEnd()}\n\`\`\``;
const section = (title: string, content: string) => content && `## ${title}\n\n${content}`;

/** The generated pages, by their paths in docs. */
export function referencePages(): Record<string, string> {
  const api = new Api(JSON.parse(readFileSync(join(ROOT, ".jsii"), "utf8")).types);
  const constructs = Object.values(api.types).filter(isConstruct);
  const others = Object.values(api.types).filter(
    (type) => !constructs.some((each) => each === type || api.propsOf(each) === type),
  );
  return {
    "examples.md": examplesPage(),
    "reference/README.md": page(
      "# Reference",
      table(
        ["construct", "what it is"],
        constructs.map(({ name, docs }) => [`[${name}](${name}.md)`, docs?.summary ?? ""]),
      ),
      "[Types](types.md) describes the values of their properties, such as flags, packages, and secrets.",
    ),
    "reference/types.md": page(
      "# Types",
      ...others.flatMap((type) => [`## ${type.name}`, prose(type), type.datatype ? api.options(type) : api.members(type)]),
    ),
    ...Object.fromEntries(constructs.map((type) => [`reference/${type.name}.md`, constructPage(api, type)])),
  };
}

function constructPage(api: Api, type: ApiType): string {
  const { name, docs: { example } = {} } = type;
  if (example === undefined) {
    throw new Error(`the docstring of ${name} needs an @example`);
  }
  const snippet = { name, code: filledIn(example) };
  const [before, after] = [contentsOf(stackOf(snippet, "")), contentsOf(stackOf(snippet))];
  const added = Object.entries(after).flatMap(([kind, items]) => {
    const lines = [...new Set(items)].sort().flatMap((item) => {
      const [count, old] = [items, before[kind]].map((all) => all.filter((each) => each === item).length);
      return count > old ? `${kind === RESOURCES ? `${count - old} × ` : ""}\`${item}\`` : [];
    });
    return lines.length === 0 ? [] : [[kind, lines.join("<br>")]];
  });
  return page(
    `# ${name}`,
    prose(type),
    code("ts", example),
    section("What the example creates", table(["kind", "items"], added)),
    section("Properties", api.options(api.propsOf(type))),
    section("Attributes and methods", api.members(type)),
  );
}

const RESOURCES = "Terraform resources";

function contentsOf(stack: TerraformStack): Record<string, string[]> {
  const { resource = {} } = Synthesized.of(stack).json;
  const hasMachines = "aws_instance" in resource || "null_resource" in resource;
  const { machines = [], edges = [] } = hasMachines ? SynthesizedCluster.fromStack(stack) : {};
  const blocks = Object.entries(resource).flatMap(([type, byName]) =>
    Object.values(byName).map((block) => `${type}${"for_each" in block ? " (for_each)" : ""}`),
  );
  return {
    [RESOURCES]: blocks,
    machines: machines.map(({ name }) => name),
    connections: edges,
    packages: machines.flatMap(({ packages }) => packages),
    downloads: machines.flatMap(({ downloads }) => downloads.map((line) => line.split(":")[0])),
    services: machines.flatMap(({ services }) => Object.entries(services).map((entry) => entry.join(": "))),
    files: machines.flatMap(({ files }) => files.map(({ path }) => path)),
  };
}

function examplesPage(): string {
  const sections = Object.entries(EXAMPLES).flatMap(([name, create]) => {
    const source = readFileSync(join(ROOT, "examples", name, "stack.ts"), "utf8");
    const docstring = source.slice(0, source.indexOf("*/\nexport class")).split("/**").at(-1) ?? "";
    return [
      `## ${name}`,
      docstring
        .replace(/^ \* ?/gm, "")
        .trim()
        .split("\n\n")[0],
      `Source: [examples/${name}](../examples/${name}/stack.ts)`,
      code("mermaid", SynthesizedCluster.fromStack(create()).diagram),
    ];
  });
  return page(
    "# Examples",
    "To deploy an example, run `npx cdktn deploy` in its folder; for the small cluster, at the top of the clone.",
    "Each diagram shows the machines of an example and the open ports between them. [`SynthesizedCluster.diagram`](testing.md) draws your own stack.",
    ...sections,
  );
}
