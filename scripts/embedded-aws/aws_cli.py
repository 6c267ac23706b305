"""The part of the AWS CLI that the steps of scaling pools and teams use, for `bin/aws`: SERVICE ACTION --OPTION VALUE..."""

import json
import sys
from typing import Any

import jmespath
from botocore.exceptions import ClientError
from botocore.session import Session

service, action, *words = [word for word in sys.argv[1:] if word not in ("--no-paginate", "--latest")]
options = {name[2:]: value for name, value in zip(words[::2], words[1::2], strict=True)}
query, output, region = (options.pop(name, None) for name in ("query", "output", "region"))
for unused in ("max-items", "profile"):
    options.pop(unused, None)

client = Session().create_client(service, region)
members = client.meta.service_model.operation_model(action.title().replace("-", "")).input_shape.members
PARSERS = {"string": str, "integer": int, "list": str.split, "structure": json.loads}
named = {name.title().replace("-", ""): value for name, value in options.items()}
try:
    answer = getattr(client, action.replace("-", "_"))(**{name: PARSERS[members[name].type_name](value) for name, value in named.items()})
except ClientError as error:
    sys.exit(str(error))


def as_text(value: Any) -> str:
    """A single value, or a line for each row of a table."""
    return "".join("\t".join(map(str, row)) + "\n" for row in value) if isinstance(value, list) else f"{value}\n"


if query is not None:
    found = jmespath.search(query, answer)
    sys.stdout.write(json.dumps(found) if output == "json" else as_text(found))
