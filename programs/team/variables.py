"""The variables and the secrets that a team can give its tasks."""

from typing import Any

from programs.api.aliases import Json
from programs.team.rules import Rule, any_text, is_whole_match, map_of, object_with, require

# A name cannot have the part `..`, a version, or a label.
PARAMETER_NAME = r"(/(?!\.\.?(/|\Z))[A-Za-z0-9_.-]+)+"
SECRET_ARN = r"arn:aws[a-z-]*:secretsmanager:[a-z0-9-]+:[0-9]{12}:secret:[A-Za-z0-9_/+=.@!-]+"


def secret_rule(pattern, prefixes):
    # type: (str, Any) -> Rule
    expectation = "must be one of the team's secrets (%s); ask the platform to add it to `secrets`" % (
        ", ".join(prefix + "*" for prefix in prefixes) or "none"
    )
    return lambda value, place: require(is_whole_match(pattern, value) and value.startswith(tuple(prefixes)), place, expectation)


def variables_rule(share):
    # type: (Json) -> Rule
    reference = object_with(
        {
            "fromParameter": secret_rule(PARAMETER_NAME, share["parameterPrefixes"]),
            "fromSecretsManager": secret_rule(SECRET_ARN, share["secretArnPrefixes"]),
            "unsafePlainText": any_text,
            "jsonField": any_text,
        }
    )

    def check_name(name, place):
        # type: (Any, str) -> None
        require(is_whole_match("[A-Za-z_][A-Za-z0-9_.-]*", name), place, "must have a name of letters, digits, and _.-")
        is_reserved = is_whole_match(share["reservedVariables"], name.upper())
        require(not is_reserved, place, "is reserved, because programs on the agent read it; set it in the image")

    def check_value(value, place):
        # type: (Any, str) -> None
        if isinstance(value, dict):
            reference(value, place)
            require(len(set(value) - {"jsonField"}) == 1, place, "must name exactly one secret")
        else:
            any_text(value, place)

    return map_of(check_name, check_value)
