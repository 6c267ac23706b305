"""Turns a command for one of the account's own documents into one for AWS-RunShellScript."""

import re

from moto.ssm.exceptions import InvalidDocument
from moto.ssm.models import ssm_backends
from project import ACCOUNT, Json


class SsmError(Exception):
    """Its arguments are the type and the message."""


def shell_parameters(call: Json, region: str) -> Json:
    name, given = call["DocumentName"], call.get("Parameters", {})
    if name == "AWS-RunShellScript":
        return given
    try:
        content = ssm_backends[ACCOUNT][region]._get_documents(name).find(call.get("DocumentVersion")).content_json
    except InvalidDocument:
        raise SsmError("InvalidDocument", f"The emulated AWS has no document {name}") from None

    steps = content.get("mainSteps", [])
    if [step["action"] for step in steps] != ["aws:runShellScript"]:
        raise SsmError("InvalidDocument", "The emulated AWS runs only documents with one step of aws:runShellScript")
    values, inputs = checked_values(content.get("parameters", {}), given), steps[0]["inputs"]

    def filled(text: object) -> str:
        return re.sub(r"\{\{ *(\w+) *\}\}", lambda found: values.get(found[1], found[0]), str(text))

    return {"commands": list(map(filled, inputs["runCommand"])), "executionTimeout": [filled(inputs.get("timeoutSeconds", 3600))]}


def checked_values(declared: Json, given: Json) -> dict[str, str]:
    lists = {name: [rules["default"]] for name, rules in declared.items() if "default" in rules} | given
    if set(lists) != set(declared) or any(len(each) != 1 for each in lists.values()):
        raise SsmError("InvalidParameters", f"The document takes one value for each of: {', '.join(declared)}")

    values = {name: str(each[0]) for name, each in lists.items()}
    for name, value in values.items():
        rules = declared[name]
        if len(value) > rules.get("maxChars", len(value)) or not re.fullmatch(rules.get("allowedPattern", "(?s).*"), value):
            raise SsmError("InvalidParameters", f"The value of {name} violates its maxChars or its allowedPattern")
    return values
