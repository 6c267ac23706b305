"""The faults to plant in Python. Each operator gets a node and its parent, and yields replacements for the node.

mutmut's own runner does not fit, because it needs pytest, and its switches do not run in Python 2.7 or in a bundle.
"""

from collections.abc import Iterator

import libcst as cst
import libcst.matchers as m
from mutmut.mutation.mutators import mutation_operators

# The others mostly crash at once, such as None for an argument, or repeat `string.wrap` in a different letter case.
MUTMUT_OPERATORS = {
    "argument.keyword",
    "assignment.augmented",
    "keyword",
    "lambda",
    "name",
    "number",
    "operator",
    "operator.unary",
    "string.method.swap",
    "string.wrap",
}

OPPOSITE_FUNCTIONS = {"min": "max", "max": "min", "any": "all", "all": "any"}

TEXT = m.SimpleString() | m.ConcatenatedString()
SEQUENCE = TEXT | m.List() | m.ListComp() | m.BinaryOperation(left=TEXT)
# Arithmetic with a string or a list is a TypeError.
NO_ARITHMETIC = (
    m.BinaryOperation(operator=m.Modulo())
    | m.BinaryOperation(left=SEQUENCE)
    | m.BinaryOperation(right=SEQUENCE)
    | m.AugAssign(value=SEQUENCE)
)


def from_mutmut(node: cst.CSTNode, parent: cst.CSTNode) -> Iterator[cst.CSTNode]:
    # A misspelled key in brackets is a KeyError. In `get()`, it is silent.
    if isinstance(node, cst.SimpleString) and isinstance(parent, cst.Index):
        return

    for node_type, name, operator in mutation_operators:
        if name in MUTMUT_OPERATORS and isinstance(node, node_type):
            if name != "operator" or not m.matches(node, NO_ARITHMETIC):
                yield from operator(node)


def fixed_condition(node: cst.CSTNode, parent: cst.CSTNode) -> Iterator[cst.CSTNode]:
    if isinstance(parent, cst.If | cst.IfExp | cst.CompIf) and node is parent.test:
        yield cst.Name("True")
        yield cst.Name("False")


def forgotten_operand(node: cst.CSTNode, _parent: cst.CSTNode) -> Iterator[cst.CSTNode]:
    if isinstance(node, cst.BooleanOperation):
        yield node.left
        yield node.right


def forgotten_call(node: cst.CSTNode, parent: cst.CSTNode) -> Iterator[cst.CSTNode]:
    if isinstance(node, cst.Call) and isinstance(parent, cst.Expr):
        yield cst.Name("None")


def opposite_function(node: cst.CSTNode, parent: cst.CSTNode) -> Iterator[cst.CSTNode]:
    if isinstance(node, cst.Name) and isinstance(parent, cst.Call) and node.value in OPPOSITE_FUNCTIONS:
        yield cst.Name(OPPOSITE_FUNCTIONS[node.value])


OPERATORS = [from_mutmut, fixed_condition, forgotten_operand, forgotten_call, opposite_function]
