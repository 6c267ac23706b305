import { spawnSync } from "child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "fs";
import { tmpdir } from "os";
import { join } from "path";
import { bundle } from "../../lib/bundler/python-bundle";
import { parseModule } from "../../lib/bundler/python-module";
import { instrumentPython } from "../../scripts/mutation/python/instrumenter";
import { pythonMutants } from "../../scripts/mutation/python/mutants";
import { ACTIVE, HITS } from "../../scripts/mutation/switches";
import { pythonPath, PYTHONS } from "../support/programs/pythons";

const sourcesWith = (content: string) => [{ name: "programs/votes.py", content }];

test.each([
  ["a < b", ["a <= b"]],
  ["a and not b", ["a or not b", "a", "not b", "b"]],
  ["[a for a in b if a]", ["True", "False"]],
  ["max(a, 3)", ["min", "4"]],
  ['a.get("name")', ['"XXnameXX"']],
  ['("a" "b")', ['("XXaXX" "b")', '("a" "XXbXX")']],
  ["copy.deepcopy(a)", ["copy.copy"]],
  ['a["name"]', []],
  ["a % b", []],
  ["[a] + b", []],
])("the mutants of %s are %j", async (expression, replacements) => {
  const mutants = await pythonMutants(sourcesWith(`value = ${expression}\n`));

  expect(mutants.map(({ replacement }) => replacement)).toEqual(replacements);
});

test("docstrings, type comments, and the test for the entry point have no mutants", async () => {
  const content = `"""Counts 1 + 1."""

def count(votes):
    # type: (Tuple[int, "Vote"]) -> int
    """Returns "a" or "b"."""

if __name__ == "__main__":
    count(votes)
`;

  expect(await pythonMutants(sourcesWith(content))).toMatchObject([{ line: 8, original: "count(votes)", replacement: "None" }]);
});

describe("a bundled program with switches", () => {
  const sources = sourcesWith(`"""Counts votes."""

from __future__ import print_function

STEP = 2


def count(limit):
    # type: (int) -> int
    votes = 1
    while votes < limit:
        votes += STEP
    return min(
        votes + 10,  # A comment inside of brackets.
        100,
    )


def unused():
    return 7


if __name__ == "__main__":
    print(count(5))
`);
  const project = mkdtempSync(join(tmpdir(), "mesos-constructs-"));
  let mutants: Awaited<ReturnType<typeof pythonMutants>>;

  beforeAll(async () => {
    mutants = await pythonMutants(sources);
    const files = new Map(instrumentPython(sources, mutants, project).map(({ name, content }) => [name, content]));
    const program = bundle("votes", (name) => parseModule(name, files.get(`programs/${name}.py`) ?? ""));

    mkdirSync(join(project, ".work"));
    writeFileSync(join(project, "votes.py"), program.replace("MUTANT_CPU_SECONDS = 10", "MUTANT_CPU_SECONDS = 1"));
  });
  afterAll(() => rmSync(project, { recursive: true }));

  function run(python: string, replacement?: string) {
    const activeMutant = mutants.find((mutant) => mutant.replacement === replacement)?.key;
    writeFileSync(join(project, ACTIVE), JSON.stringify({ activeMutant }));
    writeFileSync(join(project, HITS), "");

    return spawnSync(pythonPath(python), [join(project, "votes.py")], { encoding: "utf8" });
  }

  describe.each(PYTHONS)("in %s", (python) => {
    test.each([
      [undefined, "15\n"],
      ["3", "17\n"],
      ["votes <= limit", "17\n"],
      ["votes - 10", "-5\n"],
      ["11", "16\n"],
      ["max", "100\n"],
      ["None", ""],
    ])("the mutant %s prints %j", (replacement, stdout) => {
      expect(run(python, replacement)).toMatchObject({ stdout, stderr: "", status: 0 });
    });
  });

  test.each(["votes = STEP", "votes -= STEP"])("the endless loop of %s is killed", (replacement) => {
    expect(run("python3", replacement).signal).toBe("SIGKILL");
  });

  test("records the switches that it reaches", () => {
    run("python3");

    const hits = readFileSync(join(project, HITS), "utf8");
    expect(mutants.filter(({ key }) => !hits.includes(`{"${key}": 1}\n`))).toMatchObject([{ original: "7" }]);
  });
});
