import { spawnSync } from "child_process";
import { bundle } from "../../lib/bundler/python-bundle";
import { parseModule } from "../../lib/bundler/python-module";
import { pythonPath, PYTHONS } from "../support/programs/pythons";

const START = 'if __name__ == "__main__":\n    main()\n';

const bundled = (sources: Record<string, string>) => bundle("main", (name) => parseModule(name, sources[name]));

const WORDS = `"""Words."""

import json
import shutil
from typing import List

from programs.only_types import Words

Marks = List[str]

# A comment with "a quote.
MARKS = [
    "# no comment",
    'a """ b',
]
BLOCK = """first

def inside():
    # stays
"""


class Empty(Exception):
    """Only a docstring."""


def twice(function):
    return lambda: function() * 2


@twice
def words():
    # type: () -> Words
    """Has a docstring.

In two paragraphs.
    """
    try:
        raise Empty()
    except Empty:
        pass
    return MARKS + [BLOCK]


def unused():
    return json, shutil


${START}`;

const MAIN = `"""Prints words."""

from __future__ import print_function

import json

from programs.shared.words import (
    words,
)


def main():
    print(json.dumps(words()), end="")


${START}`;

describe("the bundler of Python programs", () => {
  const script = bundled({ main: MAIN, "shared.words": WORDS });

  test.each(PYTHONS)("joins modules into a script that %s runs, and keeps strings as they are", (python) => {
    const { stdout, stderr } = spawnSync(pythonPath(python), ["-"], { input: script, encoding: "utf8" });
    const words = ["# no comment", 'a """ b', "first\n\ndef inside():\n    # stays\n"];

    expect(stderr).toBe("");
    expect(JSON.parse(stdout)).toEqual([...words, ...words]);
  });

  test("omits what a machine does not need", () => {
    expect(script).not.toMatch(/unused|shutil|docstring|A comment|typing|type:|Marks|programs/);
    expect(script.match(/import json|__main__/g)).toEqual(["import json", "__main__"]);
  });

  test.each([
    [
      "two definitions of a name",
      "from programs.a import f\ndef main():\n    f()\n",
      "def f():\n    main()\ndef main():\n    pass\n",
      "programs.a and programs.main both define main",
    ],
    [
      "a definition that hides an import",
      "from programs.a import f\ndef quote():\n    f()\nmain = quote\n",
      "from shlex import quote\nf = quote\n",
      "the standard library and programs.main both define quote",
    ],
    ["an import under a different name", "from programs.a import f as g\n", "", "must import at its top level"],
    ["an import in a function", "def main():\n    from programs.a import f\n", "", "must import at its top level"],
    ["a cycle", "from programs.a import f\nf()\n", "from programs.main import g\ng()\n", "import each other: main, a, main"],
  ])("rejects %s", (_, main, a, message) => {
    expect(() => bundled({ main: main + START, a })).toThrow(message);
  });

  test("rejects a module that starts nothing", () => {
    expect(() => bundled({ main: "def main():\n    pass\n" })).toThrow("is not an entry point");
  });
});
