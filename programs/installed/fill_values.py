"""fill_values FILE VALUES: replaces the placeholders in a file with their values from a JSON object."""

import io
import json
import re
import sys

# The characters of lib/machine/placeholders.ts, in UTF-8.
PLACEHOLDER = b"\xee\x80\x80([a-z0-9_:.-]+)\xee\x80\x81"


def main():
    # type: () -> None
    path, values_path = sys.argv[1:]
    with io.open(values_path, encoding="utf-8") as source:
        values = json.load(source)
    with open(path, "rb") as template:
        text = re.sub(PLACEHOLDER, lambda match: values[match.group(1).decode()].encode("utf-8"), template.read())
    with open(path, "wb") as target:
        target.write(text)


if __name__ == "__main__":
    main()
