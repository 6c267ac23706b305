"""Reads a JSON list of sources, and prints their mutants in the format of Stryker's instrumenter."""

import json
import sys
from collections.abc import Iterator

import libcst as cst
import libcst.matchers as m
from libcst.metadata import CodePosition, MetadataWrapper, PositionProvider
from operators import OPERATORS

# The bundler finds the start of a program by this text.
ENTRY_TEST = m.Comparison(left=m.Name("__name__"))


def paths_below(path: list[cst.CSTNode]) -> Iterator[list[cst.CSTNode]]:
    """Each descendant of the path's first node, followed by its ancestors."""
    for child in path[0].children:
        if not (isinstance(child, cst.Comparison) and m.matches(child, ENTRY_TEST)):
            yield [child, *path]
            yield from paths_below([child, *path])


def can_have_switch(node: cst.CSTNode, parent: cst.CSTNode) -> bool:
    is_part = isinstance(parent, cst.ConcatenatedString) or (isinstance(parent, cst.Attribute) and node is parent.attr)
    return isinstance(node, cst.BaseExpression | cst.BaseSmallStatement) and not is_part


def position(place: CodePosition) -> dict[str, int]:
    return {"line": place.line - 1, "column": place.column}


def mutants_in(name: str, content: str) -> Iterator[dict[str, object]]:
    module = cst.parse_module(content)
    ranges = MetadataWrapper(module, unsafe_skip_copy=True).resolve(PositionProvider)

    for path in paths_below([module]):
        node, parent = path[:2]
        for replacement in (each for operator in OPERATORS for each in operator(node, parent)):
            switched = next(each for each, above in zip(path, path[1:], strict=False) if can_have_switch(each, above))
            yield {
                "fileName": name,
                "location": {"start": position(ranges[switched].start), "end": position(ranges[switched].end)},
                "replacement": module.code_for_node(switched.deep_replace(node, replacement)),
                "isStatement": isinstance(switched, cst.BaseSmallStatement),
            }


if __name__ == "__main__":
    json.dump([mutant for source in json.load(sys.stdin) for mutant in mutants_in(**source)], sys.stdout)
