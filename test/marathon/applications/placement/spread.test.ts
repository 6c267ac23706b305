import { readdirSync, readFileSync } from "fs";
import { join } from "path";

const ROOT = join(__dirname, "../../../..");

const filesIn = (folder: string, pattern: RegExp) =>
  readdirSync(join(ROOT, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => pattern.test(name))
    .map((name) => join(folder, name));

// Without a constraint, Marathon can put all instances on one agent, and each drain of that agent is an outage.
test("the manual and the examples spread the instances of an application over agents", () => {
  const files = ["README.md", ...filesIn("docs", /^[^/]+\.md$/), ...filesIn("examples", /^[^/]+\/stack\.ts$/)];
  const replicated = files.flatMap((file) =>
    readFileSync(join(ROOT, file), "utf8")
      .split("new MarathonApplication(")
      .slice(1)
      .map((rest) => ({ file, properties: rest.slice(0, rest.search(/\}\);$/m)) }))
      .filter(({ properties }) => /\binstances: ([2-9]|\d\d)/.test(properties)),
  );
  expect(replicated.map(({ file }) => file)).toContain("examples/applications/stack.ts");
  expect(replicated.filter(({ properties }) => !/MarathonConstraint\.(unique|groupBy|maxPer)\(/.test(properties))).toEqual([]);
});
