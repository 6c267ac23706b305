"""Evaluates the trust policy of a role. The caller's own policies are not read."""

from collections.abc import Callable
from fnmatch import fnmatchcase

from project import ACCOUNT, Json, Refusal


def is_like(value: str, pattern: str) -> bool:
    """IAM has the wildcards * and ?, but no brackets."""
    return fnmatchcase(value, pattern.replace("[", "[[]"))


OPERATORS: dict[str, Callable[[str, str], bool]] = {
    "StringEquals": str.__eq__,
    "StringLike": is_like,
    "ArnEquals": is_like,
    "ArnLike": is_like,
}


def allows(policy: Json, caller: str, parameters: dict[str, str]) -> bool:
    """Takes the ARN of the caller's role, and the parameters of AssumeRole. Raises a Refusal if it cannot decide."""
    context = {
        "aws:principalarn": caller,
        "aws:principalaccount": ACCOUNT,
        "sts:externalid": parameters.get("ExternalId"),
        "sts:rolesessionname": parameters.get("RoleSessionName"),
    }
    statements = [each for each in list_of(policy.get("Statement", [])) if concerns(each, caller)]
    return {each["Effect"] for each in statements if holds(each.get("Condition", {}), context)} == {"Allow"}


def concerns(statement: Json, caller: str) -> bool:
    if "Principal" not in statement or "Action" not in statement:
        raise Refusal("the emulated AWS evaluates only statements with Principal and Action")

    principals = ["*"] if statement["Principal"] == "*" else list_of(statement["Principal"].get("AWS", []))
    names_caller = any(each in ("*", ACCOUNT, f"arn:aws:iam::{ACCOUNT}:root", caller) for each in principals)
    return names_caller and any(is_like("sts:assumerole", action.lower()) for action in list_of(statement["Action"]))


def holds(condition: Json, context: dict[str, str | None]) -> bool:
    for operator, tests in condition.items():
        for key, accepted in tests.items():
            if operator not in OPERATORS or key.lower() not in context:
                raise Refusal(f"the emulated AWS cannot evaluate the condition {operator} on {key}")
            value = context[key.lower()]
            if value is None or not any(OPERATORS[operator](value, each) for each in list_of(accepted)):
                return False
    return True


def list_of(value: Json) -> list[Json]:
    return value if isinstance(value, list) else [value]
