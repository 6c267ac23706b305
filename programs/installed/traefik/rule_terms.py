"""Reads a rule of Traefik 2 as alternatives, each with the conditions that a request must meet.

lib/traefik/isolation/rule-terms.ts does the same during synthesis.
"""

import hashlib
import re
from typing import List, Optional, Tuple

# A lowercase matcher and its argument.
Condition = Tuple[str, str]
Term = Tuple[Condition, ...]

RULE_STRING = r'`[^`]*`|"(?:[^"\\]|\\.)*"'
RULE_TOKEN = r"&&|\|\||\w+\s*\((?:\s*(?:%s)\s*,?)+\s*\)|\S" % RULE_STRING
ANY_PATH = r"/\{\w+:(\(\?:)?\.[*+]\??\)?\}\Z"
ANY_SEGMENT = r"/\{\w+\}\Z"
MAX_TERMS = 10000


def terms_of(rule):
    # type: (str) -> Optional[List[Term]]
    """None if the rule is unreadable."""
    tokens = re.findall(RULE_TOKEN, rule)[::-1]
    try:
        terms = read_alternatives(tokens)
    except (IndexError, RuntimeError, ValueError):
        return None
    return None if tokens else terms


def read_alternatives(tokens):
    # type: (List[str]) -> List[Term]
    terms = []  # type: List[Term]
    product = read_operand(tokens)
    while tokens and tokens[-1] in ("&&", "||"):
        operator, operand = tokens.pop(), read_operand(tokens)
        if len(terms) + len(product) * len(operand) > MAX_TERMS:
            raise ValueError
        if operator == "&&":
            product = [left + right for left in product for right in operand]
        else:
            terms, product = terms + product, operand
    return terms + product


def read_operand(tokens):
    # type: (List[str]) -> List[Term]
    token = tokens.pop()
    if token == "!":
        # The text itself would double its escapes at each level.
        return [(("not", hashlib.sha256(repr(read_operand(tokens)).encode("utf-8")).hexdigest()),)]
    if token == "(":
        terms = read_alternatives(tokens)
        if tokens.pop() != ")":
            raise ValueError
        return terms

    name, arguments = token.split("(", 1)
    matcher = name.strip().lower()
    values = [each[1:-1] for each in re.findall(RULE_STRING, arguments)]
    everything = {"path": [ANY_PATH], "pathprefix": [ANY_PATH, ANY_SEGMENT]}.get(matcher, [])
    if any(re.match(pattern, value) for pattern in everything for value in values):
        return [(("pathprefix", "/"),)]
    # Escapes, patterns, and wildcards are compared only as text.
    if any(re.search(r"[\\{]|^\*$", value) for value in values):
        return [(("pattern", matcher + arguments),)]
    if matcher in ("host", "hostheader", "hostsni"):
        return [(("host", value.lower().rstrip(".")),) for value in values]
    if matcher in ("path", "pathprefix"):
        return [((matcher, value),) for value in values]
    return [((matcher, ",".join(values)),)]


def host_of(term):
    # type: (Term) -> str
    """Empty if the term is not limited to one host."""
    return dict(term).get("host", "")


def covers(wide, narrow):
    # type: (Term, Term) -> bool
    """Whether `wide` certainly matches all requests that `narrow` matches."""
    paths = ["/"] + [value for matcher, value in narrow if matcher in ("path", "pathprefix")]
    return all(
        (matcher, value) in narrow or matcher == "pathprefix" and any(path.startswith(value) for path in paths)
        for matcher, value in wide
    )
